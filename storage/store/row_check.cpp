#include "storage/store/row_check.hpp"

#include <algorithm>
#include <array>

#include "proto/model/account.hpp"
#include "proto/model/api_key.hpp"
#include "proto/model/command.hpp"
#include "proto/model/event.hpp"
#include "proto/model/incident.hpp"
#include "proto/model/member.hpp"
#include "proto/model/monitor.hpp"
#include "proto/model/notifications/alert.hpp"
#include "proto/model/settings.hpp"
#include "proto/model/shard.hpp"
#include "proto/model/status_page.hpp"
#include "proto/model/transition.hpp"
#include "proto/model/user.hpp"
#include "storage/store/incidents/outage_rows.hpp"

namespace statushive::storage {
namespace {

using check = bool (*)(std::string_view key, std::string_view value);

constexpr size_t id_bytes = 16;
constexpr size_t time_bytes = 8;

/// A record whose key is its own id.
template <class Value>
bool names(std::string_view key, const result<Value>& decoded) {
  return decoded && key == decoded->id.raw();
}

bool is_meta(std::string_view key, std::string_view value) {
  if (key.empty()) return false;
  switch (static_cast<meta_row>(key.front())) {
    case meta_row::cluster_id: return key.size() == 1 && value.size() == id_bytes;
    case meta_row::settings: return key.size() == 1 && decode<settings>(value);
    case meta_row::token_key: return key.size() == 2 && !value.empty();
    case meta_row::next_monitor_number: return key.size() == 1 && value.size() == sizeof(uint32_t);
    case meta_row::user_counts: return key.size() == 1 && value.size() == 2 * sizeof(uint32_t);
    case meta_row::index_layout: return key.size() == 1 && value.size() == 1;
    case meta_row::feature_level: return key.size() == 1 && value.size() == sizeof(uint32_t);
    case meta_row::authority: return key.size() == 1 && decode<cluster_authority>(value);
    case meta_row::session_mark:
    case meta_row::event_mark:
    case meta_row::audit_mark:
    case meta_row::request_mark:
    case meta_row::review_mark:
    case meta_row::notification_mark:
    case meta_row::idempotency_mark: return key.size() == 1 && value.size() >= sizeof(uint64_t);
  }
  return false;
}

/// A record whose key is its own id, as a table's check.
template <class Value>
bool is_own(std::string_view key, std::string_view value) {
  return names(key, decode<Value>(value));
}

/// A name that ends with a zero, and an id.
bool ends_with_name_and_id(std::string_view rest) {
  return rest.size() > id_bytes && rest[rest.size() - id_bytes - 1] == '\0';
}

/// An account, a name and an id.
bool is_by_name(std::string_view key, std::string_view value) {
  return value.empty() && key.size() > id_bytes && ends_with_name_and_id(key.substr(id_bytes));
}

template <size_t KeyBytes, size_t ValueBytes>
bool is_sized(std::string_view key, std::string_view value) {
  return key.size() == KeyBytes && value.size() == ValueBytes;
}

template <size_t KeyBytes, class Value>
bool is_record_under(std::string_view key, std::string_view value) {
  return key.size() == KeyBytes && decode<Value>(value);
}

struct checked_table {
  table rows;
  std::string_view words;
  check holds;
};

constexpr std::array own_tables{
    checked_table{table::meta, "records of the cluster", is_meta},
    checked_table{table::accounts, "accounts", is_own<account>},
    checked_table{table::users, "users", is_own<user>},
    checked_table{table::users_by_email, "e-mail addresses of users",
                  [](std::string_view key, std::string_view value) {
                    return !key.empty() && value.size() == id_bytes;
                  }},
    checked_table{table::sessions, "sessions", is_own<session>},
    checked_table{table::sessions_by_user, "sessions of users",
                  is_sized<2 * id_bytes + time_bytes, 0>},
    checked_table{table::sessions_by_expiry, "sessions by their end",
                  is_sized<time_bytes + id_bytes, 0>},
    checked_table{table::users_by_account, "users of accounts", is_sized<2 * id_bytes, 0>},
    checked_table{table::api_keys, "API keys", is_own<api_key>},
    checked_table{table::api_keys_by_user, "API keys of users", is_sized<2 * id_bytes, 0>},
    checked_table{table::accounts_to_sweep, "accounts that are being changed",
                  is_sized<id_bytes, 2 * sizeof(uint32_t)>},
    checked_table{table::monitors, "monitors", is_own<monitor>},
    checked_table{table::monitors_by_name, "monitors by name", is_by_name},
    checked_table{table::monitors_by_activity, "monitors by activity",
                  [](std::string_view key, std::string_view value) {
                    return value.empty() && key.size() > id_bytes + 1 &&
                           ends_with_name_and_id(key.substr(id_bytes + 1));
                  }},
    checked_table{table::monitors_by_tag, "monitors by tag",
                  [](std::string_view key, std::string_view value) {
                    const auto end = key.find('\0', id_bytes);
                    return value.size() == 1 && end != std::string_view::npos &&
                           ends_with_name_and_id(key.substr(end + 1));
                  }},
    checked_table{table::pushes, "pushes", is_record_under<id_bytes, push_state>},
    checked_table{table::monitor_counts, "counts of monitors",
                  is_sized<id_bytes, 2 * sizeof(uint32_t)>},
    checked_table{table::transitions, "transitions of monitors",
                  [](std::string_view key, std::string_view value) {
                    return key.size() == sizeof(uint32_t) + sizeof(uint64_t) &&
                           decode<transition_record>(value);
                  }},
    checked_table{table::late_outages, "late outages of monitors",
                  [](std::string_view key, std::string_view value) {
                    const auto decoded = decode<late_outage>(value);
                    return decoded &&
                           key == late_outage_key(decoded->first.monitor, decoded->first.slot);
                  }},
    checked_table{table::monitors_by_number, "monitors by age",
                  is_sized<id_bytes + sizeof(uint32_t), id_bytes>},
    checked_table{table::shards, "shards",
                  [](std::string_view key, std::string_view value) {
                    const auto decoded = decode<shard>(value);
                    return decoded && key == shard_key(decoded->number);
                  }},
    checked_table{table::members, "members",
                  [](std::string_view key, std::string_view value) {
                    const auto decoded = decode<member>(value);
                    return decoded && key == member_key(decoded->id);
                  }},
    checked_table{table::join_tokens, "join tokens",
                  [](std::string_view key, std::string_view value) {
                    return value.size() > sizeof(uint64_t) &&
                           names(key, decode<join_token>(value.substr(sizeof(uint64_t))));
                  }},
    checked_table{table::removed_members, "removed members", is_sized<sizeof(uint64_t), 0>},
    checked_table{table::events, "events",
                  [](std::string_view key, std::string_view value) {
                    return key.size() == sizeof(uint64_t) + sizeof(uint32_t) &&
                           decode<event>(value);
                  }},
    checked_table{table::audit, "audit records",
                  [](std::string_view key, std::string_view value) {
                    return key.size() == sizeof(uint64_t) && decode<audit_record>(value);
                  }},
    checked_table{table::requests, "answers to requests",
                  [](std::string_view key, std::string_view value) {
                    return key.size() == id_bytes && decode_command_result(value);
                  }},
    checked_table{table::requests_by_expiry, "answers by their end",
                  is_sized<time_bytes + id_bytes, 0>},
    checked_table{table::idempotency_keys, "idempotency keys",
                  [](std::string_view key, std::string_view value) {
                    return key.size() > id_bytes && decode<idempotency_record>(value);
                  }},
    checked_table{table::idempotency_by_expiry, "idempotency keys by their end",
                  [](std::string_view key, std::string_view value) {
                    return key.size() > time_bytes + id_bytes && value.empty();
                  }},
    checked_table{table::idempotency_counts, "counts of idempotency keys",
                  is_sized<id_bytes, sizeof(uint32_t)>},
    checked_table{table::incidents, "incidents", is_own<incident>},
    checked_table{table::incident_updates, "updates of incidents",
                  [](std::string_view key, std::string_view value) {
                    const auto decoded = decode<incident_update>(value);
                    return decoded && key.size() == id_bytes + sizeof(uint64_t) &&
                           key.starts_with(decoded->incident.raw());
                  }},
    checked_table{table::incidents_by_age, "incidents by age",
                  is_sized<2 * id_bytes + time_bytes, 0>},
    checked_table{table::incidents_by_status, "incidents by status",
                  is_sized<2 * id_bytes + 1 + time_bytes, 0>},
    checked_table{table::incidents_by_end, "incidents by their end",
                  is_sized<2 * id_bytes + time_bytes, 0>},
    checked_table{table::incidents_by_monitor, "incidents of monitors",
                  is_sized<2 * id_bytes + time_bytes, 1>},
    checked_table{table::incidents_by_page, "incidents of status pages", is_sized<2 * id_bytes, 0>},
    checked_table{table::incident_counts, "counts of incidents",
                  is_sized<id_bytes, 4 * sizeof(uint32_t)>},
    checked_table{table::outages, "outages",
                  [](std::string_view key, std::string_view value) {
                    return key.size() == id_bytes && decode_outage(value);
                  }},
    checked_table{table::automatic_incidents, "automatic incidents",
                  is_sized<1 + id_bytes, id_bytes>},
    checked_table{table::status_pages, "status pages", is_own<status_page>},
    checked_table{table::status_pages_by_name, "status pages by name", is_by_name},
    checked_table{table::status_pages_by_slug, "slugs of status pages",
                  [](std::string_view key, std::string_view value) {
                    return is_slug(key) && value.size() == id_bytes;
                  }},
    checked_table{table::status_pages_by_domain, "domains of status pages",
                  [](std::string_view key, std::string_view value) {
                    return !key.empty() && value.size() == id_bytes;
                  }},
    checked_table{table::status_pages_by_monitor, "status pages of monitors",
                  is_sized<2 * id_bytes, 0>},
    checked_table{table::status_page_counts, "counts of status pages",
                  is_sized<id_bytes, sizeof(uint32_t)>},
    checked_table{table::loose_ends, "deletions under way", is_sized<2 * id_bytes + 1, 0>},
    checked_table{table::channel_counts, "channel counts", is_sized<id_bytes, sizeof(uint32_t)>},
    checked_table{table::channel_states, "channel states",
                  is_record_under<id_bytes, channel_state>},
    checked_table{table::alerts, "alerts", is_record_under<2 * id_bytes, alert>},
    checked_table{table::reviews, "reviews",
                  [](std::string_view key, std::string_view value) {
                    return key.size() > time_bytes + id_bytes && value.empty();
                  }},
    checked_table{table::notifications, "notifications", is_own<notification>},
    checked_table{table::notifications_by_account, "notifications by account",
                  is_sized<2 * id_bytes, 2 * id_bytes + 1>},
    checked_table{table::notifications_by_expiry, "notifications by expiry",
                  is_sized<time_bytes + 2 * id_bytes, 0>},
    checked_table{table::outbox, "outbox", is_record_under<2 * id_bytes + 1, outbox_entry>},
    checked_table{table::subscribers, "subscribers", is_record_under<2 * id_bytes, subscriber>},
};

template <owned_spec Spec>
constexpr concatenated_name words_of_tables[] = {{Spec::kind.noun, "s"},
                                                 {Spec::kind.noun, "s by name"}};

constexpr auto tables = owned_specs::extend(own_tables, []<class Spec>() {
  using resource = owned_resource<Spec>;
  return std::array{
      checked_table{table_of<Spec>, words_of_tables<Spec>[0].view(), is_own<resource>},
      checked_table{table_by_name_of<Spec>, words_of_tables<Spec>[1].view(), is_by_name}};
});
static_assert(std::ranges::all_of(tables,
                                  [](const auto& one) {
                                    return std::ranges::count(tables, one.rows,
                                                              &checked_table::rows) == 1;
                                  }),
              "two tables have one number");

const checked_table* find(table rows) {
  const auto* found = std::ranges::find(tables, rows, &checked_table::rows);
  return found == tables.end() ? nullptr : found;
}

}  // namespace

result<void> check_row(std::string_view key, std::string_view value) {
  if (key.empty()) return corrupt("key of a row");
  const auto* known = find(static_cast<table>(key.front()));
  if (known == nullptr) {
    return error(errc::failed_precondition, "unknown_table",
                 "the state has a table " + std::to_string(static_cast<uint8_t>(key.front())) +
                     " that this build does not know");
  }
  if (known->holds(key.substr(1), value)) return {};
  return corrupt("a row of the " + std::string(known->words));
}

std::optional<std::string_view> words_of(table rows) {
  const auto* known = find(rows);
  if (known == nullptr) return std::nullopt;
  return known->words;
}

}  // namespace statushive::storage
