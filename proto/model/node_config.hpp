#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "proto/model/plan.hpp"
#include "proto/model/provider_options.hpp"
#include "proto/vocabulary/network.hpp"
#include "proto/vocabulary/result.hpp"

namespace statushive {

enum class log_level : uint8_t { trace, debug, info, warn, error };
enum class log_format : uint8_t { text, json };

/// HOST:PORT, with brackets around an IPv6 host.
struct endpoint {
  std::string host;
  uint16_t port = 0;

  [[nodiscard]] static result<endpoint> parse(std::string_view text);
  [[nodiscard]] std::string str() const;
  friend bool operator==(const endpoint&, const endpoint&) = default;
};

inline constexpr size_t trusted_proxies_max = 100;
inline constexpr size_t peers_max = 32;

/// The whole configuration of one node, from flags over environment over file. A value; read-only
/// after start.
struct node_config {
  std::string data_dir;
  endpoint http{"127.0.0.1", 8080};
  std::string node_name;  ///< Empty: the host's name.
  std::string zone;
  /// Where other nodes reach this one. Absent: nobody can join it.
  std::optional<endpoint> cluster;
  std::optional<endpoint> cluster_listen;  ///< Where it listens for them. Absent: at `cluster`.
  /// The nodes that form the cluster: at most peers_max, each once, with hosts in lower case.
  std::vector<endpoint> peers;
  /// A member of the cluster: this node joins it at its first start, and asks it for the others'
  /// addresses at later ones.
  std::optional<endpoint> join;
  std::string join_token;  ///< For joining; never printed.
  std::vector<std::string> reference_target;  ///< URLs that are always up.
  /// Where people and programs outside reach the API and pages, without a slash at its end; empty:
  /// each request says it.
  std::string public_url;
  /// Whose X-Forwarded headers say where a request came from and went to; at most
  /// trusted_proxies_max.
  std::vector<cidr> trusted_proxy;
  unsigned connections_per_address = 1000;  ///< 0: any number.
  std::vector<std::string> tls_cert;        ///< Paths; as many as of the next.
  std::vector<std::string> tls_key;
  std::vector<std::string> acme_domain;
  std::string acme_directory = "https://acme-v02.api.letsencrypt.org/directory";
  std::optional<endpoint> redirect_http;
  unsigned hsts_days = 0;
  provider_options oidc;
  std::string channel_types;  ///< A directory with more of them; may be empty.
  std::string watchdog_url;   ///< Fetched while notifications can leave; never printed.
  // Settings of the cluster: absent leaves the cluster's value as it is.
  std::optional<std::vector<cidr>> allow_target;
  std::optional<plan> default_plan;
  statushive::log_level log_level = statushive::log_level::info;
  statushive::log_format log_format = statushive::log_format::text;
  // Only from the environment, and never printed.
  std::string admin_email = "admin@localhost";
  std::string admin_password;  ///< Empty: one is generated.
  std::string cluster_secret;  ///< Admits nodes without a join token. Empty: none.

  [[nodiscard]] bool has_https() const { return !tls_cert.empty() || !acme_domain.empty(); }
};

/// One option of the daemon. The table of these drives the flags, the environment, the file,
/// `--help`, `--print-config` and the messages about mistakes.
struct config_option {
  std::string_view name;  ///< `--name`, `STATUSHIVE_NAME`, and the file's key with `_` for `-`.
  std::string_view value_name;  ///< `HOST:PORT`
  std::string_view meaning;
  std::string_view example;
  bool is_repeatable = false;
  /// Sets the option from one or, if repeatable, any number of texts. Errors: what is wrong and
  /// what is accepted.
  result<void> (*assign)(node_config&, std::span<const std::string> values) = nullptr;
  /// The current value in the texts that assign takes; nothing for what is not set and has no
  /// default, and for secrets.
  std::optional<std::vector<std::string>> (*values)(const node_config&) = nullptr;
};

[[nodiscard]] std::span<const config_option> config_options();

/// `STATUSHIVE_` and the name in capitals with `_` for `-`.
[[nodiscard]] std::string environment_name(const config_option& option);
/// The key in the TOML file: the name with `_` for `-`.
[[nodiscard]] std::string file_key(const config_option& option);

/// Checks that concern the whole. Each error names the option and gives an example.
[[nodiscard]] std::vector<error> validate(const node_config& config);

}  // namespace statushive
