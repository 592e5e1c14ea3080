#include "storage/encoding/chunk_codec.hpp"

#include <algorithm>
#include <cassert>
#include <chrono>
#include <iterator>
#include <utility>

// Layout of a chunk, version 1, in bits; gamma(n) is Elias' code (bit_stream.hpp).
//
// clang-format off
//   chunk      := version(4) flags(4) [details(detail_column.cpp)] head pad column pad text
//   pad        := zeros up to the end of the byte
//   head       := first slot(22) heartbeats - 1 (13) step runs
//                 dictionary(outcome_dictionary.cpp) outcome runs
//   version    := 1
//   flags      := 1 with details, else 0
//   first slot := ms from the hour's start
//   step run   := is in ms(1) [step in s(12) | step in ms(22)] length
//   outcome run:= index of the outcome (as many bits as the highest needs) length
//   length     := is the last run(1), or gamma(length)
//   column     := heartbeats times: start delay in ms, response time in ms (adaptive_rice.hpp)
//   text       := of the dictionary's messages
// clang-format on
//
// Step runs cover the heartbeats but the first, outcome runs all of them.
//
// An ordinary hour, one period and one outcome, has a head of 17 bytes. It is the same in every
// hour of a monitor, up to the count, and stands at the same place, so that hours that lie side by
// side compress to little more than their columns. A column takes about 9.5 bits a heartbeat.
//
// There is no checksum: blocks of the database have one, and so has what leaves it. A damaged chunk
// may decode to something else, but never to heartbeats that cannot be, outside the hour or out of
// order.

namespace statushive::storage {
namespace {

constexpr uint8_t chunk_version = 1;
constexpr uint8_t no_flags = 0;
constexpr unsigned flags_width = 4;
constexpr unsigned slot_width = 22;
constexpr unsigned count_width = 13;
constexpr unsigned seconds_width = 12;
/// A start delay and a response time.
constexpr unsigned heartbeat_width_min = 2;

constexpr uint32_t hour_ms = 3'600'000;
constexpr uint32_t second_ms = 1000;
static_assert(hour_ms <= 1u << slot_width && hour_ms / second_ms <= 1u << seconds_width);
static_assert(chunk_heartbeats_max <= 1u << count_width);

int64_t start_ms_of(uint32_t hour) {
  return int64_t{hour} * hour_ms;
}

void put_step(bit_writer& out, uint32_t step) {
  const bool is_in_ms = step % second_ms != 0;
  out.put(is_in_ms ? 1 : 0, 1);
  out.put(is_in_ms ? step : step / second_ms, is_in_ms ? slot_width : seconds_width);
}

uint32_t take_step(bit_reader& in) {
  if (in.take(1) != 0) return static_cast<uint32_t>(in.take(slot_width));
  return static_cast<uint32_t>(in.take(seconds_width)) * second_ms;
}

template <class PutValue>
void put_runs(bit_writer& out, const std::vector<chunk_run>& earlier, uint32_t current,
              PutValue put_value) {
  for (const auto& run : earlier) {
    put_value(run.value);
    out.put(0, 1);
    out.put_gamma(run.length);
  }
  put_value(current);
  out.put(1, 1);
}

/// The last run first. Their lengths have the sum `total`, when the reader is good.
template <class TakeValue>
std::vector<chunk_run> take_runs(bit_reader& in, size_t total, TakeValue take_value) {
  std::vector<chunk_run> runs;
  for (auto left = total; left > 0 && in.is_good();) {
    chunk_run run{take_value(), static_cast<uint32_t>(left)};
    if (in.take(1) == 0) {
      const auto length = in.take_gamma();
      if (length >= left) {
        in.fail();
        break;
      }
      run.length = static_cast<uint32_t>(length);
    }
    left -= run.length;
    runs.push_back(run);
  }
  std::ranges::reverse(runs);
  return runs;
}

/// Goes one heartbeat on in runs whose last one is current. REQUIRES: there is one.
uint32_t consume(std::vector<chunk_run>& runs) {
  auto& run = runs.back();
  const auto value = run.value;
  if (--run.length == 0) runs.pop_back();
  return value;
}

std::vector<owned_heartbeat> merged_two(std::vector<owned_heartbeat> earlier,
                                        std::vector<owned_heartbeat> later) {
  std::vector<owned_heartbeat> all;
  all.reserve(earlier.size() + later.size());
  auto next = earlier.begin();
  for (auto& beat : later) {
    for (; next != earlier.end() && next->beat.slot < beat.beat.slot; ++next)
      all.push_back(std::move(*next));
    const bool is_in_both = next != earlier.end() && next->beat.slot == beat.beat.slot;
    all.push_back(std::move(is_in_both && next->owner > beat.owner ? *next : beat));
    if (is_in_both) ++next;
  }
  all.insert(all.end(), std::move_iterator(next), std::move_iterator(earlier.end()));
  return all;
}

}  // namespace

chunk_encoder::chunk_encoder(uint32_t hour) : hour_(hour) {}

void chunk_encoder::append(const heartbeat& beat, epoch owner) {
  assert(is_recordable(beat) && size_ < chunk_heartbeats_max);
  const auto offset = to_ms(beat.slot) - start_ms_of(hour_);
  assert(offset >= 0 && offset < hour_ms && (size_ == 0 || offset > last_slot_));
  add_slot(static_cast<uint32_t>(offset));
  add_outcome(outcome_of(beat, owner));
  column_.put(column_bits_, beat.result,
              {.start_delay_ms = static_cast<uint32_t>(beat.start_delay.count()),
               .response_ms = static_cast<uint32_t>(beat.response_time.count())});
  if (!details_ && has_details(beat)) details_.emplace();
  if (details_) details_->put(size_, beat);
  ++size_;
}

void chunk_encoder::add_slot(uint32_t offset) {
  if (size_ == 0) {
    first_slot_ = offset;
  } else if (const auto step = offset - last_slot_; step == step_.value) {
    ++step_.length;
  } else {
    if (step_.length > 0) varied().step_runs.push_back(step_);
    step_ = {step, 1};
  }
  last_slot_ = offset;
}

void chunk_encoder::add_outcome(check_outcome outcome) {
  const auto message = std::exchange(outcome.message, {});
  const bool is_same_message = variety_ ? message == variety_->message : message.empty();
  if (size_ > 0 && is_same_message && outcome == current_) {
    ++outcome_length_;
    return;
  }
  if (size_ > 0 || !message.empty()) {
    auto& all = varied();
    if (size_ > 0) all.outcome_runs.push_back({all.index, outcome_length_});
    all.message = message;
    outcome.message = message;
    all.index = static_cast<uint32_t>(all.outcomes.index_of(outcome));
    outcome.message = {};
  }
  current_ = outcome;
  outcome_length_ = 1;
}

chunk_encoder::variety& chunk_encoder::varied() {
  if (!variety_) {
    variety_.emplace();
    if (size_ > 0) variety_->index = static_cast<uint32_t>(variety_->outcomes.index_of(current_));
  }
  return *variety_;
}

uint32_t chunk_encoder::hour() const {
  return hour_;
}

size_t chunk_encoder::size() const {
  return size_;
}

timestamp chunk_encoder::last_slot() const {
  assert(size_ > 0);
  return from_ms(start_ms_of(hour_) + last_slot_);
}

void chunk_encoder::put_head(bit_writer& out) const {
  variety uniform;
  if (!variety_) static_cast<void>(uniform.outcomes.index_of(current_));
  const auto& all = variety_ ? *variety_ : uniform;

  out.put(first_slot_, slot_width);
  out.put(size_ - 1u, count_width);
  if (size_ > 1)
    put_runs(out, all.step_runs, step_.value, [&](uint32_t step) { put_step(out, step); });
  all.outcomes.put(out, outcome_epochs::stored);
  const auto width = index_width(all.outcomes.size());
  put_runs(out, all.outcome_runs, all.index, [&](uint32_t index) { out.put(index, width); });
}

std::string chunk_encoder::bytes() const {
  assert(size_ > 0);
  bit_writer head;
  put_head(head);
  std::string out;
  out.reserve(head.memory_bytes() + column_bits_.memory_bytes() + 2 * sizeof(uint64_t));
  out += static_cast<char>(chunk_version << flags_width | (details_ ? details_flag : no_flags));
  if (details_) details_->append_to(out);
  head.append_to(out);
  column_bits_.append_to(out);
  if (variety_) variety_->outcomes.append_text(out);
  return out;
}

size_t chunk_encoder::memory_bytes() const {
  auto bytes =
      sizeof *this + column_bits_.memory_bytes() + (details_ ? details_->memory_bytes() : 0);
  if (variety_) {
    bytes +=
        sizeof(variety) + variety_->outcomes.memory_bytes() + variety_->message.capacity() +
        (variety_->outcome_runs.capacity() + variety_->step_runs.capacity()) * sizeof(chunk_run);
  }
  return bytes;
}

chunk_reader::chunk_reader(uint32_t hour, std::string_view bytes)
    : hour_start_(from_ms(start_ms_of(hour))), in_(bytes) {
  version_and_flags_ = static_cast<uint8_t>(in_.take(2 * flags_width));
  if (!in_.is_good() || version_and_flags_ >> flags_width == 0) {
    fault_ = fault::damaged;
  } else if ((version_and_flags_ & ~details_flag) != chunk_version << flags_width) {
    fault_ = fault::newer;
  } else {
    bytes.remove_prefix(1);
    const bool is_sound = (version_and_flags_ & details_flag) == 0 || details_.take_from(bytes);
    in_ = bit_reader(is_sound ? bytes : std::string_view());
    read_head();
  }
}

void chunk_reader::read_head() {
  slot_ = static_cast<uint32_t>(in_.take(slot_width));
  size_ = static_cast<size_t>(in_.take(count_width)) + 1;
  if (in_.remaining() < size_ * heartbeat_width_min) in_.fail();
  read_steps();
  outcomes_ = take_outcomes(in_, outcome_epochs::stored, size_);
  read_outcome_runs();
  in_.align();
  if (in_.is_good()) return;
  size_ = 0;
  fault_ = fault::damaged;
}

void chunk_reader::read_steps() {
  step_runs_ = take_runs(in_, size_ - 1, [&] { return take_step(in_); });
  uint64_t last_slot = slot_;
  for (const auto& run : step_runs_) {
    if (run.value == 0) in_.fail();
    last_slot += uint64_t{run.value} * run.length;
  }
  if (last_slot >= hour_ms) in_.fail();
}

void chunk_reader::read_outcome_runs() {
  if (!in_.is_good()) return;
  const auto width = index_width(outcomes_.size());
  outcome_runs_ = take_runs(in_, size_, [&] { return static_cast<uint32_t>(in_.take(width)); });
  const auto is_unknown = [&](const chunk_run& run) { return run.value >= outcomes_.size(); };
  if (std::ranges::any_of(outcome_runs_, is_unknown)) in_.fail();
}

bool chunk_reader::next(row& out) {
  if (given_ == size_ || fault_ != fault::none) return false;
  if (given_ > 0) slot_ += consume(step_runs_);
  ++given_;
  const auto& what = outcomes_[consume(outcome_runs_)];
  const auto times = column_.take(in_, what.result);
  const bool is_sound = given_ < size_ ? in_.is_good() : in_.is_at_end();
  if (!is_sound) {
    fault_ = fault::damaged;
    return false;
  }
  out = {.slot = hour_start_ + std::chrono::milliseconds(slot_),
         .start_delay_ms = times.start_delay_ms,
         .response_ms = times.response_ms,
         .what = &what};
  return true;
}

size_t chunk_reader::size() const {
  return size_;
}

std::optional<error> chunk_reader::failure() const {
  switch (fault_) {
    case fault::none: return {};
    case fault::damaged: break;
    case fault::newer:
      return error(errc::failed_precondition, "heartbeat_database_newer",
                   "a chunk was written by a newer build: it has version " +
                       std::to_string(version_and_flags_ >> flags_width) + " and flags " +
                       std::to_string(version_and_flags_ & ((1u << flags_width) - 1)));
  }
  return error(errc::corruption, "corrupt", "a chunk does not decode");
}

heartbeat heartbeat_of(monitor_number monitor, const chunk_reader::row& from) {
  auto beat = heartbeat_with(*from.what);
  beat.monitor = monitor;
  beat.slot = from.slot;
  beat.start_delay = std::chrono::milliseconds(from.start_delay_ms);
  beat.response_time = std::chrono::milliseconds(from.response_ms);
  return beat;
}

result<std::vector<owned_heartbeat>> decode_chunk(monitor_number monitor, uint32_t hour,
                                                  std::string_view bytes) {
  chunk_reader reader(hour, bytes);
  std::vector<owned_heartbeat> heartbeats;
  heartbeats.reserve(reader.size());
  for (chunk_reader::row row; reader.next(row);) {
    heartbeats.push_back({heartbeat_of(monitor, row), row.what->owner});
    reader.details().fill(heartbeats.size() - 1, heartbeats.back().beat);
  }
  if (auto failure = reader.failure()) return *std::move(failure);
  return heartbeats;
}

std::string encode_chunk(uint32_t hour, const std::vector<owned_heartbeat>& heartbeats) {
  chunk_encoder encoder(hour);
  for (const auto& [beat, owner] : heartbeats)
    encoder.append(beat, owner);
  return encoder.bytes();
}

std::vector<owned_heartbeat> merged(std::vector<std::vector<owned_heartbeat>> generations) {
  std::vector<owned_heartbeat> all;
  for (auto& generation : generations) {
    const auto is_after_all =
        all.empty() || generation.empty() || generation.front().beat.slot > all.back().beat.slot;
    if (is_after_all) {
      all.insert(all.end(), std::move_iterator(generation.begin()),
                 std::move_iterator(generation.end()));
    } else {
      all = merged_two(std::move(all), std::move(generation));
    }
  }
  return all;
}

}  // namespace statushive::storage
