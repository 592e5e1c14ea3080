#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "proto/fields/record.hpp"
#include "proto/model/incident_severity.hpp"
#include "proto/vocabulary/ids.hpp"
#include "proto/vocabulary/result.hpp"
#include "proto/vocabulary/time.hpp"

namespace statushive {

/// How far the work on an incident is. Any may follow any other. Stored; never renumber.
enum class incident_status : uint8_t {
  investigating = 1,
  identified = 2,
  monitoring = 3,
  resolved = 4
};
template <>
inline constexpr auto names_of_enum<incident_status> =
    names_table<incident_status>({{incident_status::investigating, "investigating"},
                                  {incident_status::identified, "identified"},
                                  {incident_status::monitoring, "monitoring"},
                                  {incident_status::resolved, "resolved"}});
/// Who opened an incident. Stored; never renumber.
enum class incident_source : uint8_t { person = 1, monitor = 2 };
template <>
inline constexpr auto names_of_enum<incident_source> = names_table<incident_source>(
    {{incident_source::person, "manual"}, {incident_source::monitor, "monitor"}});

inline constexpr size_t incident_title_characters_max = 300;
inline constexpr size_t incident_message_characters_max = 10'000;
inline constexpr size_t postmortem_characters_max = 50'000;
inline constexpr size_t incident_monitors_max = 1000;
/// Below feature level 6.
inline constexpr size_t incident_monitors_of_older_max = 200;
/// Further updates are refused; the ones that monitors write then replace the latest of theirs.
inline constexpr uint32_t updates_per_incident_max = 1000;
/// One more takes the place of the oldest resolved one; where none is resolved, it is refused.
inline constexpr uint32_t incidents_per_account_max = 10'000;

/// What people say about an incident.
struct incident_spec {
  std::string title;
  statushive::incident_severity severity = incident_severity::minor;
  status_page_id page;               ///< On which it is shown in any case; nil: none.
  std::vector<monitor_id> monitors;  ///< That it affects, each once; the first is `monitor_id`.
  std::string postmortem;            ///< What was learned; empty: nothing yet.

  static const record& rows();
  friend bool operator==(const incident_spec&, const incident_spec&) = default;
};

/// Lengths and counts. Errors: invalid_argument at the field as the API names it.
[[nodiscard]] result<void> validate(const incident_spec& spec);
/// An update's text: UTF-8 of 1 to incident_message_characters_max characters, in which lines may
/// break. Errors: invalid_argument at `message`.
[[nodiscard]] result<void> validate_incident_message(std::string_view message);

/// A change to some fields; absent ones stay as they are.
struct incident_patch {
  std::optional<std::string> title;
  std::optional<statushive::incident_severity> severity;
  std::optional<incident_status> status;
  std::optional<status_page_id> page;
  std::optional<std::vector<monitor_id>> monitors;
  std::optional<std::string> postmortem;
  /// True: by who asks, now, unless somebody did before. False: by nobody any more.
  std::optional<bool> acknowledged;

  [[nodiscard]] incident_spec applied_to(incident_spec spec) const;

  static const record& rows();
  friend bool operator==(const incident_patch&, const incident_patch&) = default;
};

/// Somebody has seen an incident and works on it.
struct acknowledgement {
  user_id by;
  timestamp at;

  static const record& rows();
  friend bool operator==(const acknowledgement&, const acknowledgement&) = default;
};

/// An incident as the replicated state holds it.
struct incident {
  incident_id id;
  account_id account;
  incident_spec spec;
  incident_status status = incident_status::investigating;
  incident_source source = incident_source::person;
  std::optional<acknowledgement> acknowledged;
  timestamp created_at;
  timestamp started_at;  ///< Of the outage; for people's incidents created_at.
  timestamp updated_at;
  std::optional<timestamp> resolved_at;  ///< Present exactly while the status is resolved.
  uint32_t updates = 0;                  ///< How many it has.
  uint64_t revision = 0;                 ///< Log index of the last change.
  /// Others went into it: while it is open it stands for the outages of all its monitors.
  bool is_merged = false;

  static const record& rows();
  friend bool operator==(const incident&, const incident&) = default;
};

/// The incident after a change of its status at `now`: the one place that decides `resolved_at`.
/// Where one is opened again, nobody works on it yet.
[[nodiscard]] incident moved_to(incident from, incident_status to, timestamp now);

/// What was said about an incident at one time, with the status that it then got.
struct incident_update {
  incident_update_id id;
  incident_id incident;
  incident_status status = incident_status::investigating;
  std::string message;
  timestamp created_at;
  user_id author;  ///< Nil: a monitor.

  static const record& rows();
  friend bool operator==(const incident_update&, const incident_update&) = default;
};

/// An incident with updates, oldest first: all, or those that an answer is about.
struct incident_report {
  statushive::incident incident;
  std::vector<incident_update> updates;

  static const record& rows();
  friend bool operator==(const incident_report&, const incident_report&) = default;
};

}  // namespace statushive
