#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "proto/model/heartbeat.hpp"
#include "storage/encoding/bit_stream.hpp"

namespace statushive::storage {

// Timings and certificates of a row of heartbeats, in chunks and journal entries. Only changes take
// room; layout in the .cpp.

/// In the flags of both: the details stand before all else.
inline constexpr uint8_t details_flag = 1;

[[nodiscard]] inline bool has_details(const heartbeat& beat) {
  return beat.timings || beat.certificate;
}

/// A value. Heartbeats before the first that it is given have no details.
class detail_writer {
 public:
  /// REQUIRES: indices rise; the heartbeat is recordable.
  void put(uint32_t index, const heartbeat& beat);
  void append_to(std::string& out) const;
  /// Of the heap and the object.
  [[nodiscard]] size_t memory_bytes() const;

 private:
  void put_timings(const std::optional<check_timings>& next);
  void put_certificate(const std::optional<certificate_facts>& next);

  bit_writer timing_changes_;
  std::string certificate_changes_;
  // Behind the latest change of each.
  uint32_t timings_from_ = 0;
  uint32_t certificate_from_ = 0;
  std::optional<check_timings> timings_;
  std::optional<check_timings> timings_before_;
  std::optional<certificate_facts> certificate_;
};

class detail_reader {
 public:
  /// Takes them from the front of the bytes, whatever these are; false if there are none. Memory is
  /// in proportion to them.
  [[nodiscard]] bool take_from(std::string_view& bytes);
  /// Gives the heartbeat those of that index.
  void fill(size_t index, heartbeat& beat) const;

 private:
  [[nodiscard]] bool read_timings(std::string_view bytes);
  [[nodiscard]] bool read_certificates(std::string_view bytes);

  // Each from its index on.
  std::vector<std::pair<uint64_t, std::optional<check_timings>>> timings_;
  std::vector<std::pair<uint64_t, std::optional<certificate_facts>>> certificates_;
};

}  // namespace statushive::storage
