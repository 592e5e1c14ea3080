#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "proto/model/heartbeat.hpp"
#include "proto/vocabulary/result.hpp"
#include "storage/heartbeat/heartbeat_history.hpp"

namespace statushive::cluster {

// Questions about heartbeats between nodes, and their answers (proto/v1/reading.proto).

/// One call of heartbeat_history.
struct history_question {
  enum class kind : uint8_t { newest = 1, oldest, counts, summary, responses, days, series };
  kind what = kind::newest;
  monitor_number monitor;
  timestamp now;
  storage::slot_range slots;
  bool include_no_data = false;
  storage::hour_range hours;  ///< Of days for kind::days.
  timestamp since;
  uint32_t limit = 0;
  std::chrono::seconds step{0};
};

/// What came of it; only the members that the question is about say something.
struct history_answer {
  std::vector<heartbeat> heartbeats;
  std::vector<storage::rollup> rollups;
  std::vector<timestamp> starts;
  storage::response_sketch responses;
  std::vector<uint32_t> percentiles = {};  ///< Three for each start, or none at all.
  std::map<size_t, check_timings> timings = {};  ///< By the places of the starts.
};

/// What one answer holds: it must fit a message between nodes.
inline constexpr uint32_t heartbeats_per_answer_max = 2000;
inline constexpr size_t monitors_per_question_max = 1000;

[[nodiscard]] std::string encode(const history_question& asked);
[[nodiscard]] std::string encode(const history_answer& found);
/// Errors of all: corruption, for whatever a call could not be made with.
[[nodiscard]] result<history_question> decode_history_question(std::string_view bytes);
[[nodiscard]] result<history_answer> decode_history_answer(std::string_view bytes);

struct latest_question {
  std::vector<monitor_number> monitors;
  uint32_t earlier =
      0;  ///< Heartbeats before the latest; for all of them at most heartbeats_per_answer_max.
  friend bool operator==(const latest_question&, const latest_question&) = default;
};
/// Up to so many with a result before that one, newest first; none where they cannot be read.
[[nodiscard]] std::vector<heartbeat> heartbeats_before(const storage::heartbeat_history& from,
                                                       const heartbeat& latest, uint32_t count);

[[nodiscard]] std::string encode_latest_question(const latest_question& asked);
[[nodiscard]] result<latest_question> decode_latest_question(std::string_view bytes);
/// The answer to it: heartbeats as a journal entry holds them; nothing for none.
[[nodiscard]] std::string encode_heartbeats(const std::vector<heartbeat>& beats);
[[nodiscard]] result<std::vector<heartbeat>> decode_heartbeats(std::string_view bytes);

/// Makes the call. Reads the disk. Errors: also those of heartbeat_history.
[[nodiscard]] result<history_answer> answer(const storage::heartbeat_history& from,
                                            const history_question& asked);
/// The same from bytes to bytes.
[[nodiscard]] result<std::string> answer_history_question(const storage::heartbeat_history& from,
                                                          std::string_view asked);
[[nodiscard]] result<std::string> answer_latest_question(const storage::heartbeat_history& from,
                                                         std::string_view asked);

}  // namespace statushive::cluster
