#include "storage/encoding/journal_codec.hpp"

#include <algorithm>
#include <array>
#include <cassert>
#include <chrono>
#include <string>
#include <utility>

#include "storage/encoding/bit_stream.hpp"
#include "storage/encoding/byte_stream.hpp"
#include "storage/encoding/crc32c.hpp"
#include "storage/encoding/detail_column.hpp"
#include "storage/encoding/outcome_dictionary.hpp"
#include "storage/encoding/rice.hpp"

// Layout of a journal entry, version 2. The body is bits; gamma(n) is Elias' code (bit_stream.hpp)
// and rice(k) is Rice's (rice.hpp).
//
// clang-format off
//   entry      := version(4) flags(4) checksum(32) [details(detail_column.cpp)] body pad text
//   version    := 2
//   flags      := 1 with details, else 0
//   checksum   := CRC32C of all other bytes, little-endian
//   body       := gamma(heartbeats) base dictionary(outcome_dictionary.cpp) parameters heartbeat*
//   base       := the slot in the middle: 0(1), ms since 2020(40); or 1(1), Unix ms(48)
//   parameters := rice(zigzag(k - the usual k)) of numbers, slots, response times, start delays
//                 [and outcomes], each with a parameter of 0
//   heartbeat  := rice(number - previous heartbeat's number (before the first: 0))
//                 rice(zigzag(slot - base)) rice(response time in ms) rice(start delay in ms)
//                 [rice(index of the outcome)]              nothing where there is one outcome
//   pad        := zeros up to the end of the byte
//   text       := of the dictionary's messages
// clang-format on
//
// What nearly always repeats within an entry (who checked, what came out) is in the dictionary.
// Heartbeats are sorted by number; those of one monitor keep their order. Of a few heartbeats the
// head takes most: about 24 bytes beside 4 to 5 for each heartbeat. Slots are told from the one in
// the middle because a check that ran into its time-out is recorded among others that were due much
// later.
//
// In every version it is the higher half of the first byte and the checksum follows that byte, so
// that an entry of a newer build is told from a damaged one. The checksum covers all bits of the
// entry but its own: damage of up to 3 bits is found for certain; other damage is missed once in
// 2^32.

namespace statushive::storage {
namespace {

constexpr uint8_t entry_version = 2;
constexpr uint8_t no_flags = 0;
constexpr unsigned flags_width = 4;
constexpr uint8_t flags_mask = (1 << flags_width) - 1;
constexpr size_t checksum_at = 1;
constexpr size_t checksum_bytes = 4;
constexpr size_t body_at = checksum_at + checksum_bytes;

constexpr unsigned usual_base_width = 40;
constexpr unsigned base_width = 48;
constexpr int64_t usual_base_ms = 1'577'836'800'000;  // 2020-01-01

enum column : size_t { numbers, slots, response_times, start_delays, outcomes };
constexpr size_t column_count = 5;
/// The parameters of an entry with the heartbeats of a second: told from these, most take a bit or
/// two.
constexpr std::array<unsigned, column_count> usual_parameters{11, 9, 7, 2, 1};
/// All columns but the outcomes.
constexpr unsigned heartbeat_width_min = 4;

uint32_t checksum_of(std::string_view entry) {
  return crc32c(entry.substr(body_at), crc32c(entry.substr(0, checksum_at)));
}

/// Where the heartbeats are, by their numbers; those of one monitor keep their order.
std::vector<std::pair<monitor_number, uint32_t>> sorted_by_number(
    std::span<const heartbeat> heartbeats) {
  std::vector<std::pair<monitor_number, uint32_t>> sorted;
  sorted.reserve(heartbeats.size());
  for (uint32_t i = 0; i < heartbeats.size(); ++i)
    sorted.emplace_back(heartbeats[i].monitor, i);
  std::ranges::sort(sorted);
  return sorted;
}

/// The numbers of an entry, one column after the other.
class column_table {
 public:
  explicit column_table(size_t rows) : rows_(rows), values_(rows * column_count) {}

  uint64_t& at(column which, size_t row) { return values_[which * rows_ + row]; }
  [[nodiscard]] std::span<const uint64_t> values(column which) const {
    return std::span(values_).subspan(which * rows_, rows_);
  }
  [[nodiscard]] size_t rows() const { return rows_; }

 private:
  size_t rows_;
  std::vector<uint64_t> values_;
};

int64_t middle_slot(const column_table& table) {
  const auto all = table.values(slots);
  std::vector<uint64_t> sorted(all.begin(), all.end());
  const auto middle = sorted.begin() + static_cast<ptrdiff_t>(sorted.size() / 2);
  std::ranges::nth_element(sorted, middle);
  return static_cast<int64_t>(*middle);
}

void put_base(bit_writer& out, int64_t base) {
  const auto usual = base - usual_base_ms;
  const bool is_usual = usual >= 0 && usual < int64_t{1} << usual_base_width;
  out.put(is_usual ? 0 : 1, 1);
  out.put(static_cast<uint64_t>(is_usual ? usual : base), is_usual ? usual_base_width : base_width);
}

int64_t take_base(bit_reader& in) {
  if (in.take(1) != 0) return static_cast<int64_t>(in.take(base_width));
  return usual_base_ms + static_cast<int64_t>(in.take(usual_base_width));
}

/// Of the entry's columns; there is none of outcomes where there is one outcome.
size_t columns_for(size_t outcome_count) {
  return outcome_count > 1 ? column_count : column_count - 1;
}

void put_columns(bit_writer& out, const column_table& table, size_t count) {
  std::array<unsigned, column_count> parameters{};
  for (size_t c = 0; c < count; ++c) {
    parameters[c] = best_rice_parameter(table.values(column(c)));
    put_rice(out, zigzag(int64_t{parameters[c]} - usual_parameters[c]), 0);
  }
  for (size_t row = 0; row < table.rows(); ++row) {
    for (size_t c = 0; c < count; ++c)
      put_rice(out, table.values(column(c))[row], parameters[c]);
  }
}

/// Reads a body; the reader that it is given must be good at the end.
class body_reader {
 public:
  body_reader(bit_reader& in, const std::function<void(const heartbeat&)>& visit)
      : in_(in), visit_(visit) {}

  void read(const detail_reader& details) {
    const auto count = in_.take_count(journal_entry_heartbeats_max, heartbeat_width_min);
    base_ = take_base(in_);
    for (const auto& outcome : take_outcomes(in_, outcome_epochs::left_out, count))
      outcomes_.push_back(heartbeat_with(outcome));
    columns_ = columns_for(outcomes_.size());
    read_parameters();
    if (!in_.is_good()) return;
    for (size_t i = 0; i < count; ++i) {
      auto* beat = read_heartbeat();
      if (beat == nullptr) return;
      details.fill(i, *beat);
      visit_(*beat);
    }
    if (!in_.is_at_end()) in_.fail();
  }

 private:
  void read_parameters() {
    for (size_t c = 0; c < columns_; ++c) {
      const auto k = unzigzag(take_rice(in_, 0)) + usual_parameters[c];
      if (k < 0 || k > rice_parameter_max) return in_.fail();
      parameters_[c] = static_cast<unsigned>(k);
    }
  }

  /// Good until the next call; null when the bits are none.
  heartbeat* read_heartbeat() {
    rice_reader in(in_);
    const auto gap = in.take(parameters_[numbers]);
    // As unsigned numbers, so that a sum that is wrong wraps around to a slot below 0.
    const auto slot =
        static_cast<int64_t>(static_cast<uint64_t>(base_) +
                             static_cast<uint64_t>(unzigzag(in.take(parameters_[slots]))));
    const auto response_time = in.take(parameters_[response_times]);
    const auto start_delay = in.take(parameters_[start_delays]);
    const auto index = columns_ > outcomes ? in.take(parameters_[outcomes]) : 0;
    if (gap > UINT32_MAX - number_ || slot < 0 || slot > recordable_slot_ms_max ||
        response_time > recordable_duration_ms_max || start_delay > recordable_duration_ms_max ||
        index >= outcomes_.size()) {
      in_.fail();
    }
    number_ += gap;
    if (!in_.is_good() || number_ == 0) {
      in_.fail();
      return nullptr;
    }
    auto& beat = outcomes_[index];
    beat.monitor = monitor_number(static_cast<uint32_t>(number_));
    beat.slot = from_ms(slot);
    beat.start_delay = std::chrono::milliseconds(start_delay);
    beat.response_time = std::chrono::milliseconds(response_time);
    return &beat;
  }

  bit_reader& in_;
  const std::function<void(const heartbeat&)>& visit_;
  int64_t base_ = 0;
  uint64_t number_ = 0;  ///< Of the heartbeat before.
  std::vector<heartbeat> outcomes_;
  size_t columns_ = 0;
  std::array<unsigned, column_count> parameters_{};
};

error damaged(std::string_view what) {
  return {errc::corruption, "corrupt", "a journal entry " + std::string(what)};
}

error newer(unsigned version, unsigned flags) {
  return {errc::failed_precondition, "heartbeat_database_newer",
          "a journal entry was written by a newer build: it has version " +
              std::to_string(version) + " and flags " + std::to_string(flags)};
}

bool is_duration_recordable(std::chrono::milliseconds duration) {
  return duration.count() >= 0 && duration.count() <= recordable_duration_ms_max;
}

}  // namespace

bool is_recordable(const heartbeat& beat) {
  const auto slot = to_ms(beat.slot);
  return beat.monitor.value() != 0 && slot >= 0 && slot <= recordable_slot_ms_max &&
         is_duration_recordable(beat.start_delay) && is_duration_recordable(beat.response_time) &&
         beat.attempt >= 1 && is_known(beat.result) && is_known(beat.reason) &&
         beat.message.size() <= heartbeat_message_bytes_max &&
         (!beat.certificate || beat.certificate->issuer.size() <= issuer_bytes_max);
}

void cut_to_recordable(heartbeat& beat) {
  constexpr std::chrono::milliseconds longest(recordable_duration_ms_max);
  beat.start_delay = std::clamp(beat.start_delay, std::chrono::milliseconds::zero(), longest);
  beat.response_time = std::clamp(beat.response_time, std::chrono::milliseconds::zero(), longest);
  if (beat.message.size() <= heartbeat_message_bytes_max) return;
  auto size = heartbeat_message_bytes_max;
  const auto is_continuation = [&](size_t at) { return (beat.message[at] & 0xc0) == 0x80; };
  // A UTF-8 character has at most three continuation bytes; other bytes are cut where they are.
  for (int steps = 0; steps < 3 && is_continuation(size); ++steps)
    --size;
  beat.message.resize(size);
}

std::string encode_journal_entry(std::span<const heartbeat> heartbeats) {
  assert(!heartbeats.empty() && heartbeats.size() <= journal_entry_heartbeats_max);
  assert(std::ranges::all_of(heartbeats, is_recordable));
  const auto sorted = sorted_by_number(heartbeats);
  outcome_dictionary words;
  column_table table(sorted.size());
  detail_writer details;
  uint32_t previous = 0;
  for (size_t row = 0; row < sorted.size(); ++row) {
    const auto& beat = heartbeats[sorted[row].second];
    table.at(numbers, row) = beat.monitor.value() - previous;
    table.at(slots, row) = static_cast<uint64_t>(to_ms(beat.slot));
    table.at(response_times, row) = static_cast<uint64_t>(beat.response_time.count());
    table.at(start_delays, row) = static_cast<uint64_t>(beat.start_delay.count());
    table.at(outcomes, row) = words.index_of(outcome_of(beat, epoch()));
    details.put(static_cast<uint32_t>(row), beat);
    previous = beat.monitor.value();
  }

  const auto base = middle_slot(table);
  for (size_t row = 0; row < sorted.size(); ++row)
    table.at(slots, row) = zigzag(static_cast<int64_t>(table.at(slots, row)) - base);

  bit_writer body;
  body.put_gamma(sorted.size());
  put_base(body, base);
  words.put(body, outcome_epochs::left_out);
  put_columns(body, table, columns_for(words.size()));

  const auto flags = std::ranges::any_of(heartbeats, has_details) ? details_flag : no_flags;
  std::string entry(1, static_cast<char>(entry_version << flags_width | flags));
  entry.append(checksum_bytes, '\0');
  if (flags == details_flag) details.append_to(entry);
  body.append_to(entry);
  words.append_text(entry);
  std::string checksum;
  put_little_endian(checksum, checksum_of(entry), checksum_bytes);
  entry.replace(checksum_at, checksum_bytes, checksum);
  return entry;
}

result<void> visit_journal_entry(std::string_view bytes,
                                 const std::function<void(const heartbeat&)>& visit) {
  if (bytes.size() <= body_at) return damaged("is too short");
  byte_reader checksum(bytes.substr(checksum_at, checksum_bytes));
  // All versions have it: what comes of a later build is not damaged.
  if (checksum.little_endian(checksum_bytes) != checksum_of(bytes))
    return damaged("has a wrong checksum");
  const auto first = static_cast<uint8_t>(bytes.front());
  const unsigned version = first >> flags_width;
  const unsigned flags = first & flags_mask;
  if (version < entry_version) return damaged("has no version");
  if (version > entry_version || flags > details_flag) return newer(version, flags);
  bytes.remove_prefix(body_at);
  detail_reader details;
  if (flags == details_flag && !details.take_from(bytes)) return damaged("does not decode");
  bit_reader in(bytes);
  body_reader(in, visit).read(details);
  if (!in.is_good()) return damaged("does not decode");
  return {};
}

result<std::vector<heartbeat>> decode_journal_entry(std::string_view bytes) {
  std::vector<heartbeat> heartbeats;
  auto done = visit_journal_entry(bytes, [&](const heartbeat& b) { heartbeats.push_back(b); });
  if (!done) return done.failure();
  return heartbeats;
}

}  // namespace statushive::storage
