#include "proto/model/node_config.hpp"

#include <algorithm>
#include <array>
#include <charconv>

#include "proto/model/checks/check_types.hpp"
#include "proto/model/settings.hpp"
#include "proto/model/user.hpp"
#include "proto/vocabulary/enum_names.hpp"
#include "proto/vocabulary/text.hpp"

namespace statushive {
namespace {

using texts = std::span<const std::string>;

constexpr auto level_names = names_table<log_level>({{log_level::trace, "trace"},
                                                     {log_level::debug, "debug"},
                                                     {log_level::info, "info"},
                                                     {log_level::warn, "warn"},
                                                     {log_level::error, "error"}});
constexpr auto format_names =
    names_table<log_format>({{log_format::text, "text"}, {log_format::json, "json"}});

error not_one_of(std::string_view given, std::string_view accepted) {
  return {errc::invalid_argument, "invalid_option",
          "'" + std::string(given) + "' is not one of " + std::string(accepted)};
}

template <std::string node_config::*Member>
result<void> assign_text(node_config& config, texts values) {
  config.*Member = values.back();
  return {};
}

using shown = std::optional<std::vector<std::string>>;

template <std::string node_config::*Member>
shown text_of(const node_config& config) {
  return std::vector{config.*Member};
}

template <std::vector<std::string> node_config::*Member>
result<void> assign_list(node_config& config, texts values) {
  (config.*Member).assign(values.begin(), values.end());
  return {};
}

template <std::vector<std::string> node_config::*Member>
shown list_of(const node_config& config) {
  return (config.*Member).empty() ? shown() : config.*Member;
}

template <unsigned node_config::*Member, unsigned Most>
result<void> assign_number(node_config& config, texts values) {
  const auto& text = values.back();
  const auto [end, status] =
      std::from_chars(text.data(), text.data() + text.size(), config.*Member);
  if (status == std::errc() && end == text.data() + text.size() && config.*Member <= Most)
    return {};
  return not_one_of(text, "0 to " + std::to_string(Most));
}

template <unsigned node_config::*Member>
shown number_of(const node_config& config) {
  return std::vector{std::to_string(config.*Member)};
}

template <std::string provider_options::*Member>
result<void> assign_oidc(node_config& config, texts values) {
  config.oidc.*Member = values.back();
  return {};
}

template <std::string provider_options::*Member>
shown oidc_of(const node_config& config) {
  return config.oidc.issuer.empty() ? shown() : std::vector{config.oidc.*Member};
}

result<void> assign_oidc_roles(node_config& config, texts values) {
  config.oidc.roles.clear();
  for (const std::string_view one : values) {
    const auto equals = one.rfind('=');
    const auto given = enum_named<role>(folded_name(trimmed(one.substr(equals + 1))));
    if (equals == std::string_view::npos || !given)
      return not_one_of(one, "VALUE=viewer, VALUE=editor, VALUE=admin");
    config.oidc.roles.emplace_back(trimmed(one.substr(0, equals)), *given);
  }
  return {};
}

shown oidc_roles_of(const node_config& config) {
  std::vector<std::string> values;
  for (const auto& [value, given] : config.oidc.roles)
    values.push_back(value + '=' + std::string(name_of(given)));
  return values.empty() ? shown() : values;
}

result<void> assign_acme_domains(node_config& config, texts values) {
  config.acme_domain.clear();
  for (const auto& typed : values) {
    const auto target = parse_url(browser_url("https://" + typed));
    if (!target || target->literal || typed.find_first_of(":/*") != std::string::npos) {
      return error(errc::invalid_argument, "invalid_option",
                   "'" + typed + "' is no host name without scheme, port or wildcard");
    }
    config.acme_domain.push_back(target->host);
  }
  return {};
}

template <std::optional<endpoint> node_config::*Member>
result<void> assign_endpoint(node_config& config, texts values) {
  auto parsed = endpoint::parse(values.back());
  if (!parsed) return parsed.failure();
  config.*Member = *std::move(parsed);
  return {};
}

template <std::optional<endpoint> node_config::*Member>
shown endpoint_of(const node_config& config) {
  if (!(config.*Member)) return {};
  return std::vector{(config.*Member)->str()};
}

result<void> assign_peers(node_config& config, texts values) {
  constexpr size_t host_bytes_max = 253;  // RFC 1035, 2.3.4
  const auto wrong = [](std::string what) {
    return error(errc::invalid_argument, "invalid_option", std::move(what));
  };
  if (values.size() > peers_max) {
    return wrong("has " + std::to_string(values.size()) + " entries, at most " +
                 std::to_string(peers_max) + " are allowed");
  }
  config.peers.clear();
  for (const auto& typed : values) {
    auto peer = endpoint::parse(ascii_lower(typed));
    if (!peer) return peer.failure();
    const auto address = ip_address::parse(peer->host);
    const bool is_any = address && address->bytes == decltype(address->bytes){};
    if (is_any || peer->port == 0 || peer->host.size() > host_bytes_max ||
        has_control_characters(typed) || !is_utf8(typed)) {
      return wrong("'" + typed + "' is no address and port that other nodes can connect to");
    }
    if (std::ranges::find(config.peers, *peer) != config.peers.end())
      return wrong("has '" + typed + "' twice");
    config.peers.push_back(*std::move(peer));
  }
  return {};
}

shown peers_of(const node_config& config) {
  std::vector<std::string> values;
  for (const auto& peer : config.peers)
    values.push_back(peer.str());
  return values.empty() ? shown() : values;
}

result<void> assign_http(node_config& config, texts values) {
  auto parsed = endpoint::parse(values.back());
  if (!parsed) return parsed.failure();
  config.http = *parsed;
  return {};
}

result<std::vector<cidr>> parse_ranges(texts values) {
  std::vector<cidr> ranges;
  for (const auto& text : values) {
    auto range = cidr::parse(text);
    if (!range) return range.failure();
    ranges.push_back(*range);
  }
  return ranges;
}

std::vector<std::string> texts_of(const std::vector<cidr>& ranges) {
  std::vector<std::string> values;
  for (const auto& range : ranges)
    values.push_back(range.str());
  return values;
}

result<void> assign_allow_target(node_config& config, texts values) {
  auto ranges = parse_ranges(values);
  if (!ranges) return ranges.failure();
  config.allow_target = *std::move(ranges);
  return {};
}

result<void> assign_trusted_proxy(node_config& config, texts values) {
  auto ranges = parse_ranges(values);
  if (!ranges) return ranges.failure();
  config.trusted_proxy = *std::move(ranges);
  return {};
}

result<void> assign_public_url(node_config& config, texts values) {
  std::string_view url = values.back();
  while (url.ends_with('/'))
    url.remove_suffix(1);
  // It goes into links as it stands.
  if (!url.empty() &&
      (!parse_url(url) || url.find_first_of("?#@&<>\"' ") != std::string_view::npos)) {
    return error(errc::invalid_argument, "invalid_option",
                 "'" + values.back() + "' is no http or https URL without query");
  }
  config.public_url = url;
  return {};
}

result<void> assign_watchdog_url(node_config& config, texts values) {
  config.watchdog_url = browser_url(values.back());
  if (config.watchdog_url.empty() || parse_url(config.watchdog_url)) return {};
  return error(errc::invalid_argument, "invalid_option", "is no http or https URL");
}

result<void> assign_reference_target(node_config& config, texts values) {
  config.reference_target.clear();
  for (const auto& typed : values) {
    const auto& url = config.reference_target.emplace_back(browser_url(typed));
    if (const auto type = type_of_url(url); !is_contacted(type) || !target_of(type, url))
      return error(
          errc::invalid_argument, "invalid_option",
          "is '" + url +
              "', an address such as https://example.com/ or tcp://example.com:443 is allowed");
  }
  return {};
}

shown allow_target_of(const node_config& config) {
  if (!config.allow_target) return {};
  return texts_of(*config.allow_target);
}

result<void> assign_default_plan(node_config& config, texts values) {
  const auto found = enum_named<plan>(folded_name(values.back()));
  if (!found) return not_one_of(values.back(), "free, pro, pro_plus, unlimited");
  config.default_plan = *found;
  return {};
}

result<void> assign_log_level(node_config& config, texts values) {
  const auto found = level_names.find(folded_name(values.back()));
  if (!found) return not_one_of(values.back(), "trace, debug, info, warn, error");
  config.log_level = *found;
  return {};
}

result<void> assign_log_format(node_config& config, texts values) {
  const auto found = format_names.find(folded_name(values.back()));
  if (!found) return not_one_of(values.back(), "text, json");
  config.log_format = *found;
  return {};
}

constexpr std::array options = {
    config_option{"data-dir", "DIR", "where this node keeps its data; belongs to one node",
                  "/var/lib/statushive", false, assign_text<&node_config::data_dir>,
                  text_of<&node_config::data_dir>},
    config_option{"http", "HOST:PORT",
                  "listen address of the API and pages; port 0 takes any free one",
                  "127.0.0.1:8080", false, assign_http,
                  [](const node_config& c) -> shown { return std::vector{c.http.str()}; }},
    config_option{"tls-cert", "FILE",
                  "HTTPS on that port, with this chain in PEM; repeatable, for several names",
                  "/etc/statushive/status.pem", true, assign_list<&node_config::tls_cert>,
                  list_of<&node_config::tls_cert>},
    config_option{"tls-key", "FILE", "the key of each --tls-cert, in the same order",
                  "/etc/statushive/status.key", true, assign_list<&node_config::tls_key>,
                  list_of<&node_config::tls_key>},
    config_option{"acme-domain", "NAME",
                  "HTTPS with a certificate that the node gets itself, by the terms of its "
                  "authority; repeatable",
                  "status.example.com", true, assign_acme_domains,
                  list_of<&node_config::acme_domain>},
    config_option{"acme-directory", "URL", "that authority; Let's Encrypt when absent",
                  "https://acme-staging-v02.api.letsencrypt.org/directory", false,
                  assign_text<&node_config::acme_directory>, text_of<&node_config::acme_directory>},
    config_option{"redirect-http", "HOST:PORT",
                  "a second listen address, which leads to HTTPS and answers that authority",
                  "0.0.0.0:80", false, assign_endpoint<&node_config::redirect_http>,
                  endpoint_of<&node_config::redirect_http>},
    config_option{"hsts-days", "DAYS", "for how long browsers are to refuse plain HTTP", "365",
                  false, assign_number<&node_config::hsts_days, 730>,
                  number_of<&node_config::hsts_days>},
    config_option{"connections-per-address", "N",
                  "of one client, half of them for live pages; 0 for any number", "1000", false,
                  assign_number<&node_config::connections_per_address, 10'000>,
                  number_of<&node_config::connections_per_address>},
    config_option{"node-name", "NAME", "this node's name; the host's name when absent", "node-a",
                  false, assign_text<&node_config::node_name>, text_of<&node_config::node_name>},
    config_option{"zone", "NAME", "where this node is", "paris-1", false,
                  assign_text<&node_config::zone>, text_of<&node_config::zone>},
    config_option{"cluster", "HOST:PORT",
                  "the address at which other nodes reach this one; without it or --peers nobody "
                  "can join",
                  "10.0.0.1:7400", false, assign_endpoint<&node_config::cluster>,
                  endpoint_of<&node_config::cluster>},
    config_option{"cluster-listen", "ADDRESS:PORT",
                  "listen address for other nodes, if it differs from --cluster, as behind NAT",
                  "0.0.0.0:7400", false, assign_endpoint<&node_config::cluster_listen>,
                  endpoint_of<&node_config::cluster_listen>},
    config_option{"peers", "HOST:PORT,...",
                  "the nodes that form the cluster, the same on each; needs "
                  "STATUSHIVE_CLUSTER_SECRET",
                  "node-a:7400,node-b:7400,node-c:7400", true, assign_peers, peers_of},
    config_option{"join", "HOST:PORT",
                  "a member of the cluster to join; later starts ask it where the others are",
                  "10.0.0.2:7400", false, assign_endpoint<&node_config::join>,
                  endpoint_of<&node_config::join>},
    config_option{"join-token", "TOKEN", "for --join: what statushivectl member add-token prints",
                  "join_...", false, assign_text<&node_config::join_token>,
                  [](const node_config&) -> shown { return {}; }},
    config_option{"allow-target", "CIDR",
                  "address range that checks may reach although it is not public; repeatable",
                  "10.0.0.0/8", true, assign_allow_target, allow_target_of},
    config_option{"default-plan", "NAME", "plan of new accounts: free, pro, pro_plus, unlimited",
                  "unlimited", false, assign_default_plan,
                  [](const node_config& c) -> shown {
                    if (!c.default_plan) return {};
                    return std::vector{std::string(name_of(*c.default_plan))};
                  }},
    config_option{"trusted-proxy", "CIDR",
                  "address range of proxies whose X-Forwarded-For, -Host and -Prefix count; "
                  "repeatable",
                  "127.0.0.0/8", true, assign_trusted_proxy,
                  [](const node_config& c) -> shown { return texts_of(c.trusted_proxy); }},
    config_option{"public-url", "URL",
                  "where others reach the API and pages; without it each request says it",
                  "https://example.com/uptime", false, assign_public_url,
                  text_of<&node_config::public_url>},
    config_option{"channel-types", "DIR", "where *.toml declare more channel types",
                  "/etc/statushive/channels.d", false, assign_text<&node_config::channel_types>,
                  text_of<&node_config::channel_types>},
    config_option{"watchdog-url", "URL",
                  "fetched every 30 s while notifications can leave, for somebody who misses it",
                  "https://watchdog.example/ping/abc", false, assign_watchdog_url,
                  [](const node_config&) -> shown { return {}; }},
    config_option{"reference-target", "URL",
                  "is always up: if it fails with a monitor, the trouble is this node's",
                  "https://example.com/", true, assign_reference_target,
                  list_of<&node_config::reference_target>},
    config_option{"oidc-issuer", "URL", "people may sign in through this OpenID Connect provider",
                  "https://id.example.com", false, assign_oidc<&provider_options::issuer>,
                  oidc_of<&provider_options::issuer>},
    config_option{"oidc-client-id", "ID", "under which the provider knows this cluster",
                  "statushive", false, assign_oidc<&provider_options::client_id>,
                  oidc_of<&provider_options::client_id>},
    config_option{"oidc-client-secret", "TEXT", "its secret there, if it has one", "...", false,
                  assign_oidc<&provider_options::client_secret>,
                  [](const node_config&) -> shown { return {}; }},
    config_option{"oidc-scopes", "WORDS", "what to ask the provider for",
                  "openid email profile groups", false, assign_oidc<&provider_options::scopes>,
                  oidc_of<&provider_options::scopes>},
    config_option{"oidc-roles-claim", "NAME", "the claim that says who may do what; else groups",
                  "realm_access.roles", false, assign_oidc<&provider_options::roles_claim>,
                  oidc_of<&provider_options::roles_claim>},
    config_option{"oidc-role", "VALUE=ROLE",
                  "who has that value in the claim gets in, with that role; repeatable",
                  "operators=admin", true, assign_oidc_roles, oidc_roles_of},
    config_option{"log-level", "LEVEL", "trace, debug, info, warn, error", "info", false,
                  assign_log_level,
                  [](const node_config& c) -> shown {
                    return std::vector{std::string(level_names.of(c.log_level))};
                  }},
    config_option{"log-format", "FORMAT", "text or json", "text", false, assign_log_format,
                  [](const node_config& c) -> shown {
                    return std::vector{std::string(format_names.of(c.log_format))};
                  }},
};

void check_label(std::vector<error>& errors, std::string_view option, std::string_view value) {
  const bool is_plain = !has_control_characters(value) && value.find(' ') == std::string_view::npos;
  if (value.size() <= 100 && is_plain && is_utf8(value)) return;
  errors.push_back(
      error(errc::invalid_argument, "invalid_option",
            "'" + std::string(value) + "' must be UTF-8 of at most 100 bytes without spaces")
          .at(std::string(option)));
}

void check_count(std::vector<error>& errors, std::string_view option, size_t given, size_t most) {
  if (given <= most) return;
  errors.push_back(error(errc::invalid_argument, "invalid_option",
                         "has " + std::to_string(given) + " address ranges, 0 to " +
                             std::to_string(most) + " are allowed")
                       .at(std::string(option)));
}

/// Others get the address as it is written: it must lead them here.
void check_cluster_address(std::vector<error>& errors, const endpoint& given) {
  const auto address = ip_address::parse(given.host);
  const bool is_any = address && address->bytes == decltype(address->bytes){};
  if (!is_any && given.port != 0) return;
  errors.push_back(error(errc::invalid_argument, "invalid_option",
                         "'" + given.str() +
                             "' is also what other nodes connect to: it needs an address or a name "
                             "of this machine and a port, for example 10.0.0.1:7400; "
                             "--cluster-listen sets another address to listen on")
                       .at("cluster"));
}

void check_join(std::vector<error>& errors, const node_config& config) {
  const auto wrong = [&](std::string option, std::string what) {
    errors.push_back(
        error(errc::invalid_argument, "invalid_option", std::move(what)).at(std::move(option)));
  };
  if (!config.join) {
    if (!config.join_token.empty()) wrong("join", "is required with --join-token");
    return;
  }
  if (!config.cluster) {
    wrong("cluster", "is required with --join, for example --cluster 10.0.0.1:7400");
  }
  if (config.join->port == 0) wrong("join", "needs the port of a member, for example 7400");
  if (config.join == config.cluster) wrong("join", "is this node's own address");
}

void check_peers(std::vector<error>& errors, const node_config& config) {
  const auto wrong = [&](std::string option, std::string what) {
    errors.push_back(
        error(errc::invalid_argument, "invalid_option", std::move(what)).at(std::move(option)));
  };
  if (!config.peers.empty() && config.cluster_secret.empty()) {
    wrong("STATUSHIVE_CLUSTER_SECRET",
          "is required with --peers, the same on each node; `statushived --write-cluster-secret "
          "FILE` makes one for STATUSHIVE_CLUSTER_SECRET_FILE");
  }
  if (!config.cluster_listen) return;
  if (!config.cluster && config.peers.empty())
    wrong("cluster", "is required with --cluster-listen, for example --cluster 192.0.2.10:7400");
  if (config.cluster_listen->port == 0) wrong("cluster-listen", "needs a port, for example 7400");
}

/// Secrets go there, so only by TLS or within this machine.
void check_private_url(std::vector<error>& errors, std::string option, const std::string& url) {
  if (const auto target = parse_url(url); target && (target->is_tls || is_loopback(*target)))
    return;
  errors.push_back(error(errc::invalid_argument, "invalid_option", "'" + url + "' is no https URL")
                       .at(std::move(option)));
}

void check_edge(std::vector<error>& errors, const node_config& config) {
  const auto require = [&](bool holds, std::string option, std::string what) {
    if (holds) return;
    errors.push_back(
        error(errc::invalid_argument, "invalid_option", std::move(what)).at(std::move(option)));
  };
  require(config.tls_cert.size() == config.tls_key.size(), "tls-key",
          "is given " + std::to_string(config.tls_key.size()) + " times, and --tls-cert " +
              std::to_string(config.tls_cert.size()) + ": each needs the other");
  require(config.acme_domain.empty() || config.redirect_http, "redirect-http",
          "is required with --acme-domain, where port 80 of these names leads: 0.0.0.0:80");
  require(config.has_https() || !config.redirect_http, "redirect-http",
          "needs --tls-cert or --acme-domain");
  require(config.has_https() || config.hsts_days == 0, "hsts-days",
          "needs --tls-cert or --acme-domain");
  check_private_url(errors, "acme-directory", config.acme_directory);
  require(config.oidc.issuer.empty() == config.oidc.client_id.empty(), "oidc-client-id",
          "and --oidc-issuer need each other");
  if (!config.oidc.issuer.empty()) check_private_url(errors, "oidc-issuer", config.oidc.issuer);
}

}  // namespace

result<endpoint> endpoint::parse(std::string_view text) {
  const error bad(errc::invalid_argument, "invalid_option",
                  "'" + std::string(text) + "' is not HOST:PORT with a port from 0 to 65535");
  const auto colon = text.rfind(':');
  if (colon == std::string_view::npos || colon == 0) return bad;
  auto host = text.substr(0, colon);
  const auto digits = text.substr(colon + 1);
  if (host.front() == '[' && host.back() == ']') {
    host = host.substr(1, host.size() - 2);
    const auto address = ip_address::parse(host);
    if (!address || address->kind != ip_address::family::v6) return bad;
  } else if (host.find_first_of(":[] ") != std::string_view::npos) {
    return bad;
  }
  endpoint parsed{std::string(host), 0};
  const auto [end, status] =
      std::from_chars(digits.data(), digits.data() + digits.size(), parsed.port);
  if (status != std::errc() || end != digits.data() + digits.size()) return bad;
  return parsed;
}

std::string endpoint::str() const {
  const bool is_v6 = host.find(':') != std::string::npos;
  return (is_v6 ? '[' + host + ']' : host) + ':' + std::to_string(port);
}

std::span<const config_option> config_options() {
  return options;
}

std::string environment_name(const config_option& option) {
  std::string name = "STATUSHIVE_";
  for (const char c : option.name)
    name += c == '-' ? '_' : static_cast<char>(c - 32);
  return name;
}

std::string file_key(const config_option& option) {
  std::string key(option.name);
  std::replace(key.begin(), key.end(), '-', '_');
  return key;
}

std::vector<error> validate(const node_config& config) {
  std::vector<error> errors;
  if (config.data_dir.empty()) {
    errors.push_back(error(errc::invalid_argument, "invalid_option",
                           "is required, for example --data-dir ./data")
                         .at("data-dir"));
  }
  check_label(errors, "node-name", config.node_name);
  check_label(errors, "zone", config.zone);
  if (config.cluster) check_cluster_address(errors, *config.cluster);
  check_join(errors, config);
  check_peers(errors, config);
  check_edge(errors, config);
  if (config.allow_target) {
    check_count(errors, "allow-target", config.allow_target->size(), allow_targets_max);
  }
  check_count(errors, "trusted-proxy", config.trusted_proxy.size(), trusted_proxies_max);
  if (auto email = validate_email(config.admin_email); !email) {
    errors.push_back(error(email.failure()).at("STATUSHIVE_ADMIN_EMAIL"));
  }
  if (!config.admin_password.empty()) {
    if (auto password = validate_password(config.admin_password); !password) {
      errors.push_back(error(password.failure()).at("STATUSHIVE_ADMIN_PASSWORD"));
    }
  }
  return errors;
}

}  // namespace statushive
