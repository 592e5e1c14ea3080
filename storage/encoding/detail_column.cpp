#include "storage/encoding/detail_column.hpp"

#include <algorithm>
#include <utility>

#include "storage/encoding/byte_stream.hpp"

namespace statushive::storage {

// clang-format off
//   details     := varint(bytes) timings* pad  varint(bytes) certificate*
//   timings     := gamma(heartbeats that are as before + 1)
//                  1                                        those before the current ones again
//                | 0 1 gamma(zigzag(change in ms) + 1) x 4
//                | 0 0                                      none
//   certificate := varint(heartbeats that are as before) varint(kind) [varint(zigzag(expiry in Unix s)) issuer]
//   kind        := 0 none | 1 of the same issuer | 2 + bytes of the issuer
// clang-format on
//
// Certificates stand on whole bytes and next to a chunk's head: both repeat from hour to hour, and
// compress together.

namespace {

enum certificate_kind : uint8_t { no_certificate, same_issuer, other_issuer };

template <class Changes>
auto current_at(const Changes& changes, size_t index) {
  using change = typename Changes::value_type;
  const auto next = std::ranges::upper_bound(changes, index, {}, &change::first);
  return next == changes.begin() ? std::nullopt : std::prev(next)->second;
}

}  // namespace

void detail_writer::put(uint32_t index, const heartbeat& beat) {
  if (beat.timings != timings_) {
    timing_changes_.put_gamma(index + 1 - std::exchange(timings_from_, index + 1));
    put_timings(beat.timings);
    timings_before_ = std::exchange(timings_, beat.timings);
  }
  if (beat.certificate != certificate_) {
    put_varint(certificate_changes_, index - std::exchange(certificate_from_, index + 1));
    put_certificate(beat.certificate);
    certificate_ = beat.certificate;
  }
}

void detail_writer::put_timings(const std::optional<check_timings>& next) {
  if (next == timings_before_) return timing_changes_.put(1, 1);
  timing_changes_.put(next ? 1 : 0, 2);
  if (!next) return;
  for (const auto part : timed_parts)
    timing_changes_.put_gamma(zigzag(*next.*part - timings_.value_or(check_timings()).*part) + 1);
}

void detail_writer::put_certificate(const std::optional<certificate_facts>& next) {
  if (!next) return put_varint(certificate_changes_, no_certificate);
  const bool is_same = certificate_ && certificate_->issuer == next->issuer;
  put_varint(certificate_changes_,
             is_same ? size_t{same_issuer} : other_issuer + next->issuer.size());
  put_varint(certificate_changes_, zigzag(to_ms(next->expires_at) / 1000));
  if (!is_same) certificate_changes_ += next->issuer;
}

void detail_writer::append_to(std::string& out) const {
  std::string timings;
  timing_changes_.append_to(timings);
  put_varint(out, timings.size());
  out += timings;
  put_varint(out, certificate_changes_.size());
  out += certificate_changes_;
}

size_t detail_writer::memory_bytes() const {
  return sizeof *this + timing_changes_.memory_bytes() + certificate_changes_.capacity();
}

bool detail_reader::take_from(std::string_view& bytes) {
  byte_reader in(bytes);
  const auto timings = in.text(in.varint(bytes.size()));
  const auto certificates = in.text(in.varint(bytes.size()));
  bytes.remove_prefix(bytes.size() - in.remaining());
  return in.is_good() && read_timings(timings) && read_certificates(certificates);
}

bool detail_reader::read_timings(std::string_view bytes) {
  bit_reader in(bytes);
  std::optional<check_timings> current;
  std::optional<check_timings> before;
  for (uint64_t end = 0; in.is_good() && !in.is_at_end();) {
    end += in.take_gamma();
    if (end > UINT32_MAX) return false;
    std::swap(current, before);
    const bool is_new = in.take(1) == 0;
    if (is_new) current.reset();
    if (is_new && in.take(1) != 0) {
      current = before.value_or(check_timings());
      for (const auto part : timed_parts)
        *current.*part =
            static_cast<uint16_t>(*current.*part + unzigzag((in.take_gamma() - 1) & UINT32_MAX));
    }
    timings_.emplace_back(end - 1, current);
  }
  return in.is_good();
}

bool detail_reader::read_certificates(std::string_view bytes) {
  constexpr uint64_t beyond_year_9999 = uint64_t{1} << 39;
  byte_reader in(bytes);
  std::string issuer;
  for (uint64_t end = 0; in.is_good() && in.remaining() > 0;) {
    end += in.varint(UINT32_MAX) + 1;
    auto& next = certificates_.emplace_back(end - 1, std::nullopt).second;
    const auto kind = in.varint(other_issuer + issuer_bytes_max);
    if (kind == no_certificate) continue;
    const auto expires_at = from_ms(unzigzag(in.varint(beyond_year_9999)) * 1000);
    if (kind != same_issuer) issuer = in.text(kind - other_issuer);
    next = {expires_at, issuer};
  }
  return in.is_good();
}

void detail_reader::fill(size_t index, heartbeat& beat) const {
  beat.timings = current_at(timings_, index);
  beat.certificate = current_at(certificates_, index);
}

}  // namespace statushive::storage
