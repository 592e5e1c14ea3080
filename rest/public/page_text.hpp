#pragma once

#include <chrono>
#include <cstdint>
#include <string>

#include "actors/zones/wall_clock.hpp"
#include "proto/model/status_page.hpp"
#include "rest/public/phrases.hpp"

namespace statushive::rest {

/// How one page says numbers, times and lengths of time: in its language and time zone. Plain text,
/// not HTML.
class page_text {
 public:
  explicit page_text(const status_page_spec& page)
      : language_(page.language), words_(&phrases_of(page.language)), zone_(page.time_zone) {}

  [[nodiscard]] const phrases& words() const { return *words_; }
  [[nodiscard]] const wall_clock& zone() const { return zone_; }

  /// `1,440`
  [[nodiscard]] std::string number(uint64_t value) const;
  /// The phrase for so many, with the number in it.
  [[nodiscard]] std::string counted(const counted_phrase& phrase, uint64_t count) const;
  /// Two decimals, rounded down; none for all: `99.95%`, `100%`.
  [[nodiscard]] std::string percent(uint32_t basis_points) const;
  /// `230 ms`; `<1 ms` for 0, because nothing takes no time.
  [[nodiscard]] std::string milliseconds(uint32_t value) const;
  /// In its two largest units: `2 h 5 min`. Less than a minute in seconds.
  [[nodiscard]] std::string length(std::chrono::seconds of) const;

  /// `3 December 2026`
  [[nodiscard]] std::string date(std::chrono::year_month_day day) const;
  /// `3 Dec`
  [[nodiscard]] std::string short_date(std::chrono::year_month_day day) const;
  /// `3 December 2026, 14:05 CET`
  [[nodiscard]] std::string moment(timestamp at) const;
  /// `3 Dec, 14:05`
  [[nodiscard]] std::string short_moment(timestamp at) const;
  /// `14:05`
  [[nodiscard]] std::string clock(timestamp at) const;

 private:
  [[nodiscard]] bool is_french() const { return language_ == page_language::french; }
  [[nodiscard]] std::string day_number(std::chrono::day day) const;

  page_language language_;
  const phrases* words_;
  wall_clock zone_;
};

}  // namespace statushive::rest
