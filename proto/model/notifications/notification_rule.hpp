#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <vector>

#include "proto/model/incident_severity.hpp"
#include "proto/model/notifications/channel.hpp"

namespace statushive {

/// Who else is told when nobody has acknowledged.
struct escalation_step {
  std::chrono::seconds after{0};  ///< The outage's beginning.
  std::vector<channel_id> channels;

  static const record& rows();
  friend bool operator==(const escalation_step&, const escalation_step&) = default;
};

/// From a moment on, a zone's clocks are so far ahead of UTC.
struct zone_offset {
  timestamp from;
  int64_t minutes = 0;

  static const record& rows();
  friend bool operator==(const zone_offset&, const zone_offset&) = default;
};

/// Which outages go to which channels, and when. Every rule that matches counts.
struct notification_rule_spec {
  std::string name;
  std::vector<monitor_id> monitors;
  std::vector<std::string> tags;
  std::vector<incident_severity> severities;
  std::vector<channel_id> channels;
  std::chrono::seconds wait{0};
  std::chrono::seconds repeat{0};
  uint16_t repeat_at_most = 4;
  std::vector<escalation_step> steps;
  std::string quiet_hours;  ///< `22:00-07:00`; empty: none.
  std::string time_zone = "UTC";
  /// Of the zone, oldest first: nodes differ in their tzdata, so `apply` looks up no zone.
  std::vector<zone_offset> offsets;
  bool is_fallback = false;  ///< It matches only what no other kind of rule matches.

  static const record& rows();
  friend bool operator==(const notification_rule_spec&, const notification_rule_spec&) = default;

  static constexpr owned_kind kind{
      .stored = {.table = 0x74, .command = 55, .since_level = 5},
      .noun = "rule",
      .collection = "/api/notification-rules",
      .one = "notification_rule",
      .many = "notification_rules",
      .full = "too_many_notification_rules",
      .per_account_max = 100,
      .example = R"({"name":"Shop","tags":["shop"],"repeat_seconds":3600})",
      .columns = "name fallback tags severities wait_seconds repeat_seconds quiet_hours",
      .group = {"Notification rules", "Règles de notification"},
      .lists = {"Lists the account's rules, by name.", "Énumère les règles du compte, par nom."},
      .creates = {"Creates a rule. Once there are rules, only outages that match one send alerts.",
                  "Crée une règle : dès qu'il y en a, seules les pannes qui correspondent à l'une "
                  "d'elles sont signalées."},
      .shows = {"Shows a rule.", "Affiche une règle."},
      .updates = {"Changes a rule, also for outages that go on.",
                  "Modifie une règle, aussi pour les pannes en cours."},
      .deletes = {"Deletes a rule.", "Supprime une règle."}};
};

/// Errors: invalid_argument at the field as the API names it.
[[nodiscard]] result<void> validate(const notification_rule_spec& spec);

/// Nothing outside of the rule's quiet hours; else their end, or a change of the clocks before it.
[[nodiscard]] std::optional<timestamp> quiet_until(const notification_rule_spec& rule,
                                                   timestamp now);

/// Those that the rule or one of its steps names.
[[nodiscard]] std::vector<channel_id> channels_of(const notification_rule_spec& rule);

using notification_rule = owned_resource<notification_rule_spec>;

}  // namespace statushive
