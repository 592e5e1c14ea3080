#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "proto/fields/changes.hpp"
#include "proto/model/checks/check_choices.hpp"
#include "proto/model/heartbeat.hpp"
#include "proto/model/incident_severity.hpp"
#include "proto/model/plan.hpp"
#include "proto/vocabulary/ids.hpp"
#include "proto/vocabulary/network.hpp"
#include "proto/vocabulary/result.hpp"
#include "proto/vocabulary/time.hpp"

namespace statushive {

/// A monitor's committed state. Stored; never renumber.
enum class monitor_state : uint8_t {
  pending = 1,  ///< Not yet checked since it was created or resumed.
  up = 2,
  degraded = 3,
  down = 4,
  maintenance = 5,
  paused = 6,   ///< Not checked, because it is not active.
  unknown = 7,  ///< We cannot tell: our own trouble, or parents that are down.
};
template <>
inline constexpr auto names_of_enum<monitor_state> =
    names_table<monitor_state>({{monitor_state::pending, "pending"},
                                {monitor_state::up, "up"},
                                {monitor_state::degraded, "degraded"},
                                {monitor_state::down, "down"},
                                {monitor_state::maintenance, "maintenance"},
                                {monitor_state::paused, "paused"},
                                {monitor_state::unknown, "unknown"}});

inline constexpr size_t name_characters_max = 200;
inline constexpr std::chrono::seconds interval_max{86400};
inline constexpr std::chrono::seconds default_interval{60};
inline constexpr std::chrono::milliseconds timeout_min{1000};
inline constexpr std::chrono::milliseconds timeout_max{60000};
inline constexpr uint8_t retries_max = 10;
inline constexpr uint8_t confirmations_max = 4;
inline constexpr size_t exchange_characters_max = 1024;
inline constexpr size_t tags_max = 20;
inline constexpr size_t tag_characters_max = 50;

/// What a monitor's owner may choose.
struct monitor_spec {
  std::string name;
  monitor_type type = monitor_type::http;
  std::string url;
  http_method method = http_method::get;
  std::chrono::seconds interval = default_interval;
  std::chrono::milliseconds timeout{10000};
  /// The older way to choose one status; 200 stands for default_accepted_statuses. Where
  /// accepted_statuses has any, its first.
  uint16_t expected_status = 200;
  std::string accepted_statuses;  ///< As accepted_statuses.hpp has them; empty: see above.
  bool active = true;
  /// Failed checks that are repeated before the monitor is down. <= retries_max
  uint8_t retries = 0;
  /// Between a failed check and its repetition; zero: see retry_interval_of.
  std::chrono::seconds retry_interval{0};
  /// Whether an outage opens an incident by itself, and how severe that is.
  bool opens_incidents = true;
  statushive::incident_severity incident_severity = incident_severity::major;
  /// Other nodes that must see it down, too, before the monitor is; fewer where the cluster has
  /// fewer. <= confirmations_max
  uint8_t confirmations = 1;
  std::vector<std::string> tags;  ///< To find it by; each once.
  std::string send;               ///< By a tcp check, once it is connected.
  std::string expect;             ///< In what a tcp check receives; empty: it waits for nothing.
  uint8_t recover_after = 1;      ///< Successes in a row that end an outage.
  std::string description;        ///< Plain text for people, such as a link to a runbook.

  // checks/check_rows.hpp says what these mean. Secrets are sealed, except in the check engine.
  bool keywords_are_regex = false;
  uint8_t redirects_max = 10;
  bool http2 = false;
  bool starttls = false;
  bool ignore_tls_errors = false;
  ip_family family = ip_family::any;
  uint8_t packets = 3;
  uint8_t loss_percent_max = 50;
  dns_record record_type = dns_record::a;
  uint16_t certificate_days_min = 0;
  uint32_t body_bytes_max = 1 << 20;
  std::chrono::milliseconds degraded_over{};
  std::chrono::seconds period{};
  std::chrono::seconds grace{60};
  std::string headers;
  std::string secret_headers;
  std::string body;
  std::string username;
  std::string password;
  std::string bearer_token;
  std::string client_certificate;
  std::string keyword;
  std::string forbidden_keyword;
  std::string json_condition;
  std::string proxy;
  std::string proxy_login;
  std::string resolver;
  std::string cron;
  std::string time_zone;

  static const record& rows();
  friend bool operator==(const monitor_spec&, const monitor_spec&) = default;
};

/// The members that are stored sealed, in base64url, and their names.
inline constexpr std::pair<std::string monitor_spec::*, const char*> monitor_secrets[] = {
    {&monitor_spec::secret_headers, "secret_headers"},
    {&monitor_spec::password, "password"},
    {&monitor_spec::bearer_token, "bearer_token"},
    {&monitor_spec::client_certificate, "client_certificate"},
    {&monitor_spec::proxy_login, "proxy_login"}};

/// The default interval under a plan: 60 s, or the plan's shortest if that is longer.
[[nodiscard]] std::chrono::seconds default_interval_of(plan p);

/// From a failed check's start to its repetition: the chosen time or, where none is, so long that
/// all repetitions come before the next slot, but a second at least and a minute at most.
[[nodiscard]] std::chrono::seconds retry_interval_of(const monitor_spec& spec);

/// Whether the spec makes sense by itself: lengths and ranges, and a URL that parses.
/// Errors: invalid_argument with the field as the API names it.
[[nodiscard]] result<void> validate(const monitor_spec& spec);

using monitor_patch = changes<monitor_spec>;

/// The spec with these changes, in which both fields about statuses agree.
[[nodiscard]] monitor_spec changed(monitor_spec spec, const monitor_patch& by);

/// Which statuses of an answer are a success: `200-299,301`.
[[nodiscard]] std::string accepted_statuses_of(const monitor_spec& spec);

/// Whether the URL's literal address, if it has one, may be reached. Names are judged when they are
/// resolved. Errors: invalid_argument at `url`.
[[nodiscard]] result<void> validate_target(const monitor_spec& spec, const address_policy& policy);

/// Whether the plan admits the interval. Errors: permission_denied `plan_limit`.
[[nodiscard]] result<void> validate_interval(const monitor_spec& spec, plan p);

/// Where a monitor's state machine stands. `version` grows by one with each change of `state`, from
/// 1; a transition commits only if it names the current one.
struct monitor_standing {
  monitor_state state = monitor_state::pending;
  uint64_t version = 1;
  timestamp since;
  failure_reason reason = failure_reason::none;  ///< Why it is down; none otherwise.

  static const record& rows();
  friend bool operator==(const monitor_standing&, const monitor_standing&) = default;
};

/// A monitor as the replicated state holds it.
struct monitor {
  monitor_id id;
  account_id account;
  monitor_number number;
  monitor_spec spec;
  monitor_standing standing;
  timestamp created_at;
  timestamp updated_at;
  uint64_t revision = 0;  ///< Log index of the last change of the configuration.
  /// The interval that the owner chose, where the plan asks for the longer one in `spec`.
  std::optional<std::chrono::seconds> wanted_interval;
  /// Not active because the account has more monitors than its plan allows; a larger plan resumes
  /// it. Implies !spec.active.
  bool is_paused_by_plan = false;

  static const record& rows();
  friend bool operator==(const monitor&, const monitor&) = default;
};

/// Whether `from` may become `to`: the one table of legal transitions.
[[nodiscard]] bool is_legal_transition(monitor_state from, monitor_state to);

/// The state that a heartbeat's result asks for, or nothing if `state` already agrees or the result
/// says nothing about the target (no_data), or the monitor is paused or in maintenance.
[[nodiscard]] std::optional<monitor_state> next_state(monitor_state state, check_result result);

}  // namespace statushive
