#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "proto/model/incident.hpp"
#include "proto/model/owned_resource.hpp"
#include "proto/vocabulary/ids.hpp"
#include "proto/vocabulary/time.hpp"
#include "storage/database/generation.hpp"

namespace statushive::storage {

// clang-format off
// The layout of the replicated state's rows. Stored on disk and part of snapshots: expensive to
// change, never renumber.
//
//   00 00                             -> generation(1)   which one is live; no other key begins so
//   generation(1) | table(1) | key    -> value
//
// An arriving snapshot is staged under another generation and becomes live by one put of the first
// row. Numbers are big-endian, so they sort; times are ms(8) with the sign bit flipped, so they
// sort too. Ids are their 16 raw bytes. A name ends with a zero byte, which no name contains, so
// names sort bytewise and ids break ties. Values are protobuf records, ids or numbers.
//
//   table                      key                                  value
//   01 meta                    meta_row(1) [ | slot(1) ]            see meta_row
//   10 accounts                account                              Account
//   11 users                   user                                 User
//   12 users_by_email          e-mail in normalised form            user
//   13 sessions                session                              Session
//   14 sessions_by_user        user | created_at(8) | session       empty
//   15 sessions_by_expiry      expires_at(8) | session              empty (a bounded_table)
//   16 users_by_account        account | user                       empty
//   17 api_keys                key                                  ApiKey
//   18 api_keys_by_user        user | key                           empty
//   19 accounts_to_sweep       account                              next number(4) | kept(4)
//   20 monitors                monitor                              Monitor
//   21 monitors_by_name        account | name 00 | monitor          empty; the order of lists
//   22 monitors_by_activity    account | active(1) | name 00 | monitor   empty; filtered lists
//   23 monitor_counts          account                              total(4) | active(4)
//   24 transitions             monitor's number(4) | version(8)     TransitionRecord
//   25 monitors_by_number      account | number(4)                  monitor; oldest first
//   26 monitors_by_tag         account | tag 00 | name 00 | monitor   active(1); filtered lists
//   27 pushes                  monitor                              PushState
//   28 late_outages            monitor's number(4) | first slot(8)  LateOutage
//   30 shards                  shard(2)                             Shard
//   31 members                 node(8)                              Member
//   32 join_tokens             token                                admitted node(8), 0 if none yet | JoinToken
//   33 removed_members         node(8)                              empty; never admitted again
//   40 events                  index(8) | n(4)                      Event (a bounded_table)
//   41 audit                   index(8)                             AuditRecord (a bounded_table)
//   42 requests                request                              CommandResult
//   43 requests_by_expiry      expires_at(8) | request              empty (a bounded_table)
//   44 idempotency_keys        account | key                        IdempotencyRecord
//   45 idempotency_by_expiry   expires_at(8) | account | key        empty (a bounded_table)
//   46 idempotency_counts      account                              keys(4)
//   50 incidents               incident                             Incident
//   51 incident_updates        incident | index(8)                  IncidentUpdate; oldest first
//   52 incidents_by_age        account | created_at(8) | incident   empty; the order of lists
//   53 incidents_by_status     account | status(1) | created_at(8) | incident   empty
//   54 incidents_by_end        account | resolved_at(8) | incident  empty; the resolved ones
//   55 incidents_by_monitor    monitor | created_at(8) | incident   status(1)
//   56 incidents_by_page       page | incident                      empty
//   57 incident_counts         account                              number(4) for each status
//   58 outages                 monitor                              version(8) | phase(1) | incident
//   59 automatic_incidents     open(1) | incident                   monitor whose outage names it
//   60 status_pages            page                                 StatusPage
//   61 status_pages_by_name    account | name 00 | page             empty; the order of lists
//   62 status_pages_by_slug    slug                                 page
//   63 status_pages_by_domain  host name                            page
//   64 status_pages_by_monitor monitor | page                       empty
//   65 status_page_counts      account                              pages(4)
//   66 loose_ends              account | kind(1) | monitor or page  empty; deleted, and still named
//   72 channel_counts          account                              channels(4)
//   73 channel_states          channel                              ChannelState
//   76 alerts                  account | subject                    Alert
//   77 reviews                 due(8) | review_kind(1) | id | more  empty (a bounded_table)
//   78 notifications           notification                         Notification
//   79 notifications_by_account account | notification               channel | subject | state(1)
//   7a notifications_by_expiry expires_at(8) | account | notification empty (a bounded_table); the finished ones
//   7b outbox                  channel | rank(1) | notification      OutboxEntry; those that wait
//   7c subscribers             page | subscriber                    Subscriber
//
// Each kind of owned resource names its two tables itself (owned_numbers): 5a and 5b, 70 and 71, 74 and 75.
//   table_of                   resource                             Owned
//   table_by_name_of           account | name 00 | resource         empty; the order of lists
// clang-format on

enum class table : uint8_t {
  meta = 0x01,
  accounts = 0x10,
  users = 0x11,
  users_by_email = 0x12,
  sessions = 0x13,
  sessions_by_user = 0x14,
  sessions_by_expiry = 0x15,
  users_by_account = 0x16,
  api_keys = 0x17,
  api_keys_by_user = 0x18,
  accounts_to_sweep = 0x19,
  monitors = 0x20,
  monitors_by_name = 0x21,
  monitors_by_activity = 0x22,
  monitor_counts = 0x23,
  transitions = 0x24,
  monitors_by_number = 0x25,
  monitors_by_tag = 0x26,
  pushes = 0x27,
  late_outages = 0x28,
  shards = 0x30,
  members = 0x31,
  join_tokens = 0x32,
  removed_members = 0x33,
  events = 0x40,
  audit = 0x41,
  requests = 0x42,
  requests_by_expiry = 0x43,
  idempotency_keys = 0x44,
  idempotency_by_expiry = 0x45,
  idempotency_counts = 0x46,
  incidents = 0x50,
  incident_updates = 0x51,
  incidents_by_age = 0x52,
  incidents_by_status = 0x53,
  incidents_by_end = 0x54,
  incidents_by_monitor = 0x55,
  incidents_by_page = 0x56,
  incident_counts = 0x57,
  outages = 0x58,
  automatic_incidents = 0x59,
  status_pages = 0x60,
  status_pages_by_name = 0x61,
  status_pages_by_slug = 0x62,
  status_pages_by_domain = 0x63,
  status_pages_by_monitor = 0x64,
  status_page_counts = 0x65,
  loose_ends = 0x66,
  channel_counts = 0x72,
  channel_states = 0x73,
  alerts = 0x76,
  reviews = 0x77,
  notifications = 0x78,
  notifications_by_account = 0x79,
  notifications_by_expiry = 0x7a,
  outbox = 0x7b,
  subscribers = 0x7c,
};

template <owned_spec Spec>
inline constexpr auto table_of = static_cast<table>(Spec::kind.stored.table);
template <owned_spec Spec>
inline constexpr auto table_by_name_of = static_cast<table>(Spec::kind.stored.table + 1);

/// Rows of the table `meta`.
enum class meta_row : uint8_t {
  cluster_id = 1,
  settings = 2,             ///< Settings.
  token_key = 3,            ///< | slot(1) -> sealed bytes; slot 0 is the newest key.
  next_monitor_number = 4,  ///< number(4)
  user_counts = 5,          ///< users(4) | administrators(4)
  /// current_layout(1): which index tables the rows have.
  index_layout = 6,
  feature_level = 7,  ///< level(4) that all members support; absent: 1
  authority = 8,      ///< ClusterAuthority; absent until the cluster has one
  // rows(8) | a key that no row of the table precedes: see bounded_table.
  session_mark = 16,
  event_mark = 17,
  audit_mark = 18,
  request_mark = 19,
  idempotency_mark = 20,
  review_mark = 21,
  notification_mark = 22,
};

inline constexpr char current_layout = 1;

[[nodiscard]] std::string table_prefix(generation live, table rows);

// Keys inside their tables; a key that is one id is the id's `raw()`.

[[nodiscard]] std::string meta_key(meta_row row);
[[nodiscard]] std::string token_key_key(uint8_t slot);
[[nodiscard]] std::string session_user_key(const user_id& user, timestamp created_at,
                                           const session_id& id);
[[nodiscard]] std::string session_expiry_key(timestamp expires_at, const session_id& id);
[[nodiscard]] std::string account_user_key(const account_id& account, const user_id& user);
[[nodiscard]] std::string user_api_key_key(const user_id& user, const api_key_id& key);
/// Of what an account lists by name.
template <class Id>
[[nodiscard]] std::string owned_name_key(const account_id& account, std::string_view name,
                                         const Id& id) {
  return std::string(account.raw()).append(name).append(1, '\0').append(id.raw());
}
/// The keys of an account's monitors, or of those with one value of `active`, begin with these.
[[nodiscard]] std::string monitor_name_prefix(const account_id& account);
[[nodiscard]] std::string monitor_activity_prefix(const account_id& account, bool active);
[[nodiscard]] std::string monitor_activity_key(const account_id& account, bool active,
                                               std::string_view name, const monitor_id& id);
/// The keys of an account's monitors with the tag begin with this.
[[nodiscard]] std::string monitor_tag_prefix(const account_id& account, std::string_view tag);
[[nodiscard]] std::string monitor_tag_key(const account_id& account, std::string_view tag,
                                          std::string_view name, const monitor_id& id);
/// The keys of a monitor's transitions begin with this.
[[nodiscard]] std::string transition_prefix(monitor_number monitor);
[[nodiscard]] std::string transition_key(monitor_number monitor, uint64_t version);
/// Begins with transition_prefix, too.
[[nodiscard]] std::string late_outage_key(monitor_number monitor, timestamp first_slot);
[[nodiscard]] std::string shard_key(shard_number number);
[[nodiscard]] std::string member_key(node_id id);
[[nodiscard]] std::string event_key(uint64_t index, uint32_t n);
[[nodiscard]] std::string audit_key(uint64_t index);
[[nodiscard]] std::string request_expiry_key(timestamp expires_at, const request_id& id);
[[nodiscard]] std::string monitor_number_key(const account_id& account, monitor_number number);
[[nodiscard]] std::string idempotency_key_key(const account_id& account, std::string_view key);
[[nodiscard]] std::string idempotency_expiry_key(timestamp expires_at, const account_id& account,
                                                 std::string_view key);

[[nodiscard]] std::string incident_update_key(const incident_id& incident, uint64_t index);
[[nodiscard]] std::string incident_age_key(const account_id& account, timestamp created_at,
                                           const incident_id& id);
/// The keys of an account's incidents with one status begin with this.
[[nodiscard]] std::string incident_status_prefix(const account_id& account, incident_status status);
[[nodiscard]] std::string incident_status_key(const account_id& account, incident_status status,
                                              timestamp created_at, const incident_id& id);
[[nodiscard]] std::string incident_end_key(const account_id& account, timestamp resolved_at,
                                           const incident_id& id);
[[nodiscard]] std::string monitor_incident_key(const monitor_id& monitor, timestamp created_at,
                                               const incident_id& id);
[[nodiscard]] std::string page_incident_key(const status_page_id& page, const incident_id& id);
[[nodiscard]] std::string automatic_incident_key(bool is_open, const incident_id& id);
[[nodiscard]] std::string monitor_page_key(const monitor_id& monitor, const status_page_id& page);

template <class First, class Second>
[[nodiscard]] std::string pair_key(const strong_id<First>& first, const strong_id<Second>& second) {
  return std::string(first.raw()).append(second.raw());
}
/// What expiry_of_key and after_expiry take apart.
[[nodiscard]] std::string expiry_key(timestamp expires_at, std::string_view rest);

/// The id at the end of an index table's key. Errors: corruption.
template <class Id>
[[nodiscard]] result<Id> id_at_end(std::string_view key) {
  if (key.size() < 16) return corrupt("index key");
  return Id::from_raw(key.substr(key.size() - 16));
}
/// The time at the front of the keys of tables `..._by_expiry`. Errors: corruption.
[[nodiscard]] result<timestamp> expiry_of_key(std::string_view key);
/// What follows that time: of `idempotency_by_expiry`, the row's key in `idempotency_keys`.
/// REQUIRES: expiry_of_key reads the time.
[[nodiscard]] std::string_view after_expiry(std::string_view key);

// Values that are numbers. Reading answers corruption for another length.

[[nodiscard]] std::string encode_u32(uint32_t value);
[[nodiscard]] std::string encode_u64(uint64_t value);
[[nodiscard]] result<uint32_t> decode_u32(std::string_view bytes);
[[nodiscard]] result<uint64_t> decode_u64(std::string_view bytes);

}  // namespace statushive::storage
