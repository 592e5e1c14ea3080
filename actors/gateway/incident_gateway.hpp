#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "actors/gateway/reply.hpp"
#include "proto/model/heartbeat.hpp"
#include "proto/model/incident.hpp"

namespace statushive {

/// Bound of a query's `limit`; the smallest is 1.
inline constexpr uint32_t incident_list_limit_max = 100;

struct incident_query {
  std::optional<incident_status> status{};
  std::optional<monitor_id> monitor{};  ///< That they affect.
  uint32_t limit = 20;
  uint32_t offset = 0;
  bool only_open = false;  ///< In place of a status.
};

struct incident_list {
  std::vector<incident> incidents;  ///< Newest first, by creation.
  uint32_t total = 0;
};

/// An incident to open. What it does not say comes from the template, if it names one.
struct incident_draft {
  incident_patch said;
  std::optional<std::string> message;  ///< The first update.
  incident_template_id from;           ///< Nil: no template.
};

/// What people write about an incident as it goes on.
struct incident_note {
  incident_status status = incident_status::investigating;
  std::string message;
};

enum class timeline_type : uint8_t {
  opened = 1,
  transition,
  update,
  acknowledged,
  message,
  resolved
};
template <>
inline constexpr auto names_of_enum<timeline_type> =
    names_table<timeline_type>({{timeline_type::opened, "opened"},
                                {timeline_type::transition, "transition"},
                                {timeline_type::update, "update"},
                                {timeline_type::acknowledged, "acknowledged"},
                                {timeline_type::message, "notification"},
                                {timeline_type::resolved, "resolved"}});

/// Something that a monitor, a person or a channel did about an incident. Texts may be empty.
struct timeline_entry {
  timestamp at;
  timeline_type type = timeline_type::opened;
  std::string subject = {};  ///< The name of the monitor or channel, the address of the person.
  std::string state = {};    ///< By its name: of the monitor, the incident or the message.
  std::string text = {};
  std::optional<monitor_id> monitor = {};
  failure_reason reason = failure_reason::none;
  std::vector<std::string> nodes = {};  ///< That saw a transition.
};

/// Beyond, the oldest of what machines did is left out.
inline constexpr size_t timeline_machine_entries_max = 500;

/// Incidents, for the edge. Errors beside proposal_done's: not_found `not_found`, permission_denied
/// `not_owner` (another account's incident, monitor or page), `role_too_low`, `scope_missing`;
/// resource_exhausted `too_many_incidents`, `too_many_incident_updates`; aborted `if_match_failed`;
/// invalid_argument at the field, also when it names nothing. Thread-safe.
class incident_gateway {
 public:
  virtual ~incident_gateway() = default;

  virtual void list(const caller& who, const incident_query& query,
                    reply<incident_list> answer) = 0;
  /// With all its updates.
  virtual void show(const caller& who, const incident_id& id, reply<incident_report> answer) = 0;
  virtual void create(const caller& who, incident_draft draft, reply<incident> answer) = 0;
  virtual void update(const caller& who, const incident_id& id, incident_patch patch,
                      reply<incident> answer) = 0;
  virtual void remove(const caller& who, const incident_id& id, reply<void> answer) = 0;
  /// Answers with the incident and the one new update.
  virtual void add_update(const caller& who, const incident_id& id, incident_note note,
                          reply<incident_report> answer) = 0;
  /// Oldest first.
  virtual void timeline(const caller& who, const incident_id& id,
                        reply<std::vector<timeline_entry>> answer) = 0;
  /// See storage/store/incidents/merge_store.hpp.
  virtual void merge(const caller& who, const incident_id& id, std::vector<incident_id> others,
                     reply<incident> answer) = 0;
  /// Whether it is on none of the status pages that the account has: who opened it for people to
  /// see it wants to know. False where that cannot be read.
  [[nodiscard]] virtual bool is_hidden(const incident& which) const = 0;
};

}  // namespace statushive
