#include "actors/zones/wall_clock.hpp"

#include <exception>

#include <date/tz.h>

namespace statushive {
namespace {

/// Null where there is none. The library throws for unknown names, and at a zone's first use for
/// unreadable files: that use is here.
const date::time_zone* find_zone(const std::string& iana_name) {
  try {
    const auto* zone = date::locate_zone(iana_name);
    static_cast<void>(zone->get_info(date::sys_seconds()));
    return zone;
  } catch (const std::exception&) {
    return nullptr;
  }
}

/// Zones without a name of their own have an offset in its place, such as `+03`.
std::string shown_name(const std::string& abbreviation) {
  const bool is_offset =
      !abbreviation.empty() && (abbreviation[0] == '+' || abbreviation[0] == '-');
  return is_offset ? "UTC" + abbreviation : abbreviation;
}

}  // namespace

wall_clock::wall_clock(const std::string& iana_name) : zone_(find_zone(iana_name)) {}

wall_time wall_clock::at(timestamp moment) const {
  using namespace std::chrono;
  seconds offset{0};
  std::string name = "UTC";
  if (zone_ != nullptr) {
    const auto found = zone_->get_info(floor<seconds>(moment));
    offset = found.offset;
    name = shown_name(found.abbrev);
  }
  const local_time<milliseconds> local(moment.time_since_epoch() + offset);
  const auto day = floor<days>(local);
  return {day, floor<minutes>(local - day), std::move(name)};
}

timestamp wall_clock::moment_of(std::chrono::local_days day, std::chrono::minutes of_day) const {
  const auto local = day.time_since_epoch() + of_day;
  if (zone_ == nullptr) return timestamp(local);
  return zone_->to_sys(date::local_seconds(local), date::choose::latest);
}

std::vector<zone_offset> wall_clock::offsets(timestamp moment) const {
  using namespace std::chrono;
  std::vector<zone_offset> all;
  const sys_seconds first = sys_days(year_month_day(floor<days>(moment)).year() / January / 1);
  for (auto from = first; zone_ != nullptr && from < first + years(10);) {
    const auto found = zone_->get_info(from);
    all.push_back({from, floor<minutes>(found.offset).count()});
    from = found.end;
  }
  return all;
}

}  // namespace statushive
