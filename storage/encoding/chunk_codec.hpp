#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "proto/model/heartbeat.hpp"
#include "proto/vocabulary/result.hpp"
#include "storage/encoding/bit_stream.hpp"
#include "storage/encoding/boxed_optional.hpp"
#include "storage/encoding/chunk_column.hpp"
#include "storage/encoding/detail_column.hpp"
#include "storage/encoding/journal_codec.hpp"
#include "storage/encoding/outcome_dictionary.hpp"

namespace statushive::storage {

/// The sealed form of one monitor's heartbeats of one hour: at most one for each slot, in the order
/// of their slots. Layout and its reasons stand in the .cpp. A chunk does not hold the monitor's
/// number and the hour, which its key has.

/// More than slots of one second give; a chunk holds at most this many heartbeats.
inline constexpr size_t chunk_heartbeats_max = 8192;

/// A stretch of heartbeats that are alike in something.
struct chunk_run {
  uint32_t value = 0;
  uint32_t length = 0;
};

/// Makes a chunk as its heartbeats come, in about 150 bytes and what the chunk itself takes, so
/// that the open hours of 100,000 monitors fit in memory. A value (copying is cheap enough for
/// readers); not thread-safe.
class chunk_encoder {
 public:
  explicit chunk_encoder(uint32_t hour);

  /// REQUIRES: the heartbeat is recordable (journal_codec.hpp), its slot is in the hour and after
  /// last_slot(), and size() < chunk_heartbeats_max.
  void append(const heartbeat& beat, epoch owner);

  [[nodiscard]] uint32_t hour() const;
  [[nodiscard]] size_t size() const;
  /// REQUIRES: size() > 0
  [[nodiscard]] timestamp last_slot() const;
  /// The chunk of what was appended so far; more may follow. REQUIRES: size() > 0
  [[nodiscard]] std::string bytes() const;
  /// Of the heap and the object.
  [[nodiscard]] size_t memory_bytes() const;

 private:
  /// What an hour needs whose slots or outcomes are not all alike.
  struct variety {
    outcome_dictionary outcomes;
    std::string message;  ///< Of current_.
    uint32_t index = 0;   ///< Of current_.
    // All but the current ones.
    std::vector<chunk_run> outcome_runs;
    std::vector<chunk_run> step_runs;
  };

  void add_slot(uint32_t offset);
  void add_outcome(check_outcome outcome);
  variety& varied();
  void put_head(bit_writer& out) const;

  uint32_t hour_;
  // In ms from the hour's start.
  uint32_t first_slot_ = 0;
  uint32_t last_slot_ = 0;
  chunk_run step_;  ///< Between the latest slots; of no length before the second one.
  uint16_t size_ = 0;
  uint16_t outcome_length_ = 0;  ///< Of the run of current_.
  check_outcome current_;        ///< Without its message.
  chunk_column column_;
  bit_writer column_bits_;
  boxed_optional<variety> variety_;
  boxed_optional<detail_writer> details_;
};

/// Reads a chunk from its start, one heartbeat after another, without a copy of the bytes, which
/// must outlive it. What it gave is good only if `failure()` has nothing at the end; it never reads
/// past the bytes, whatever they are, and takes memory in proportion to them.
class chunk_reader {
 public:
  /// Its message is in the bytes.
  using outcome = check_outcome;
  struct row {
    timestamp slot;
    uint32_t start_delay_ms = 0;
    uint32_t response_ms = 0;
    const outcome* what = nullptr;  ///< Of the reader.
  };

  chunk_reader(uint32_t hour, std::string_view bytes);

  /// The next heartbeat; false at the end, and when the bytes are no chunk.
  [[nodiscard]] bool next(row& out);
  /// By the rows' places in the chunk.
  [[nodiscard]] const detail_reader& details() const { return details_; }
  /// Heartbeats of the chunk, as its head says.
  [[nodiscard]] size_t size() const;
  /// Nothing while all is well. corruption: the bytes are no chunk of that hour;
  /// failed_precondition `heartbeat_database_newer`: of a version that this build does not know.
  [[nodiscard]] std::optional<error> failure() const;

 private:
  enum class fault : uint8_t { none, damaged, newer };

  void read_head();
  void read_steps();
  void read_outcome_runs();

  timestamp hour_start_;
  bit_reader in_;
  uint8_t version_and_flags_ = 0;
  fault fault_ = fault::none;
  size_t size_ = 0;
  size_t given_ = 0;
  uint32_t slot_ = 0;  ///< In ms from the hour's start.
  std::vector<outcome> outcomes_;
  // Consumed from the back: what is left of the last one is current.
  std::vector<chunk_run> step_runs_;
  std::vector<chunk_run> outcome_runs_;
  chunk_column column_;
  detail_reader details_;
};

/// Without its details.
[[nodiscard]] heartbeat heartbeat_of(monitor_number monitor, const chunk_reader::row& from);

/// The whole chunk. Errors: as chunk_reader::failure.
[[nodiscard]] result<std::vector<owned_heartbeat>> decode_chunk(monitor_number monitor,
                                                                uint32_t hour,
                                                                std::string_view bytes);
/// REQUIRES: 1 to chunk_heartbeats_max heartbeats of the hour, recordable, with slots that rise.
[[nodiscard]] std::string encode_chunk(uint32_t hour,
                                       const std::vector<owned_heartbeat>& heartbeats);

/// Merges what several chunks and memory have of an hour or a day: a slot belongs to the highest
/// epoch, and within it to the one that comes later in `generations`. Each has a slot once and is
/// in the order of its slots, and so is the answer.
[[nodiscard]] std::vector<owned_heartbeat> merged(
    std::vector<std::vector<owned_heartbeat>> generations);

}  // namespace statushive::storage
