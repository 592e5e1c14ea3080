#include "actors/checks/dns_client.hpp"

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <mutex>
#include <optional>

#include <netinet/in.h>
#include <sys/socket.h>
#include <sys/stat.h>

namespace statushive::checks {
namespace {

constexpr std::chrono::seconds hosts_file_ttl{5};

struct addrinfo_deleter {
  void operator()(ares_addrinfo* found) const { ares_freeaddrinfo(found); }
};

void add_addresses(const ares_addrinfo* found, family_answer& answer) {
  for (const auto* node = found->nodes; node != nullptr; node = node->ai_next) {
    ip_address address;
    if (node->ai_family == AF_INET) {
      const auto* const v4 = reinterpret_cast<const sockaddr_in*>(node->ai_addr);
      std::memcpy(address.bytes.data(), &v4->sin_addr, sizeof v4->sin_addr);
    } else if (node->ai_family == AF_INET6) {
      const auto* const v6 = reinterpret_cast<const sockaddr_in6*>(node->ai_addr);
      address.kind = ip_address::family::v6;
      std::memcpy(address.bytes.data(), &v6->sin6_addr, sizeof v6->sin6_addr);
    } else {
      continue;
    }
    const std::chrono::seconds ttl(std::max(node->ai_ttl, 0));
    answer.ttl = answer.addresses.empty() ? ttl : std::min(answer.ttl, ttl);
    answer.addresses.push_back(address);
  }
}

bool is_worth_another_server(lookup_error error) {
  return error == lookup_error::servfail || error == lookup_error::refused ||
         error == lookup_error::failed;
}

bool may_be_the_sockets_fault(lookup_error error) {
  return error == lookup_error::no_network || error == lookup_error::failed ||
         error == lookup_error::timeout;
}

bool is_localhost(std::string_view host) {
  return host == "localhost" || host.ends_with(".localhost");
}

/// Tells one content of a file from another without reading it.
std::string stamp_of(const std::string& path) {
  struct stat found {};
  if (stat(path.c_str(), &found) != 0) return "absent";
  return std::to_string(found.st_ino) + '/' + std::to_string(found.st_size) + '/' +
         std::to_string(found.st_mtim.tv_sec) + '.' + std::to_string(found.st_mtim.tv_nsec);
}

}  // namespace

struct dns_client::question {
  dns_client* client = nullptr;
  std::shared_ptr<dns_servers> group;
  size_t server = 0;
  std::string host;
  ip_address::family kind{};
  family_answer first_failure;
  /// A timeout before this moment came too early. Reset when the question is asked again for that.
  std::optional<std::chrono::steady_clock::time_point> patient_until;
  handler done;
};

dns_client::dns_client(event_loop& loop, options settings)
    : loop_(loop), settings_(std::move(settings)) {
  static std::once_flag initialized;  // c-ares does not lock its own initialization.
  std::call_once(initialized, [] { ares_library_init(ARES_LIB_INIT_ALL); });
  ares_options wanted{};
  char lookups[] = "f";
  wanted.lookups = lookups;
  if (ares_init_options(&hosts_file_, &wanted, ARES_OPT_LOOKUPS) != ARES_SUCCESS)
    hosts_file_ = nullptr;
  renew(stamp_of(settings_.resolv_conf));
}

dns_client::~dns_client() {
  is_closing_ = true;  // Destroying a channel ends its questions; those answers interest nobody.
  for (auto& group : retired_)
    group->channels.clear();
  if (group_) group_->channels.clear();
  if (hosts_file_ != nullptr) ares_destroy(hosts_file_);
}

void dns_client::renew_if_due() {
  const auto now = std::chrono::steady_clock::now();
  if (now < next_reload_check_) return;
  next_reload_check_ = now + settings_.reload_check_interval;
  std::erase_if(retired_, [](const auto& group) { return group->questions == 0; });
  auto stamp = stamp_of(settings_.resolv_conf);
  const bool is_due = !group_ || is_doubted_ || now >= renewal_due_;
  if (is_due || stamp != configuration_stamp_) renew(std::move(stamp));
}

void dns_client::renew(std::string stamp) {
  auto fresh = dns_servers::open(loop_, settings_);
  if (!fresh) return;
  if (group_) retired_.push_back(std::move(group_));
  group_ = std::move(fresh);
  configuration_stamp_ = std::move(stamp);
  is_doubted_ = false;
  const auto now = std::chrono::steady_clock::now();
  next_reload_check_ = now + settings_.reload_check_interval;
  renewal_due_ = now + settings_.renewal_interval;
}

std::vector<std::string> dns_client::full_names(const std::string& host) {
  renew_if_due();
  std::vector<std::string> names;
  if (group_ && std::ranges::count(host, '.') < group_->search.dots_min) {
    for (const auto& domain : group_->search.domains)
      names.push_back(host + '.' + domain);
  }
  names.push_back(host);
  return names;
}

family_answer dns_client::find_in_hosts_file(const std::string& host) {
  family_answer answer;
  if (hosts_file_ == nullptr) return answer;
  ares_addrinfo_hints hints{};
  hints.ai_family = AF_UNSPEC;
  hints.ai_flags = ARES_AI_NOSORT;
  ares_getaddrinfo(
      hosts_file_, host.c_str(), nullptr, &hints,
      [](void* into, int status, int /*timeouts*/, ares_addrinfo* found) {
        const std::unique_ptr<ares_addrinfo, addrinfo_deleter> owned(found);
        if (status == ARES_SUCCESS) add_addresses(found, *static_cast<family_answer*>(into));
      },
      &answer);
  if (answer.addresses.empty() && is_localhost(host)) {
    answer.addresses = {*ip_address::parse("::1"), *ip_address::parse("127.0.0.1")};
  }
  answer.ttl = hosts_file_ttl;
  return answer;
}

void dns_client::query(const std::string& host, ip_address::family kind, handler done) {
  renew_if_due();
  if (!group_) {
    return done({{}, {}, lookup_error::overloaded, "the DNS client could not start"});
  }
  auto asked = std::make_unique<question>();
  asked->client = this;
  asked->group = group_;
  asked->host = host;
  asked->kind = kind;
  asked->patient_until = std::chrono::steady_clock::now() +
                         settings_.first_timeout * (dns_options::first_timeouts_in_total - 1);
  asked->done = std::move(done);
  ++questions_;
  ++group_->questions;
  ask(std::move(asked));
}

void dns_client::ask(std::unique_ptr<question> asked) {
  ares_addrinfo_hints hints{};
  hints.ai_family = asked->kind == ip_address::family::v4 ? AF_INET : AF_INET6;
  hints.ai_flags = ARES_AI_NOSORT;
  const auto handle = asked->group->channels[asked->server]->handle();
  const auto host = asked->host;  // The question may be gone before c-ares has read its name.
  ares_getaddrinfo(
      handle, host.c_str(), nullptr, &hints,
      [](void* argument, int status, int /*timeouts*/, ares_addrinfo* found) {
        const std::unique_ptr<ares_addrinfo, addrinfo_deleter> owned(found);
        std::unique_ptr<question> answered(static_cast<question*>(argument));
        auto* const client = answered->client;
        client->answer(std::move(answered), status, found);
      },
      asked.release());
}

void dns_client::answer(std::unique_ptr<question> asked, int status, const ares_addrinfo* found) {
  if (is_closing_) return;
  family_answer answer;
  if (status == ARES_SUCCESS) {
    add_addresses(found, answer);
    if (answer.addresses.empty()) answer.error = lookup_error::nodata;
  } else {
    answer.error = asked->group->channels[asked->server]->error_of(status);
    answer.detail = answer.error == lookup_error::failed && status == ARES_ETIMEOUT
                        ? "no DNS server could be contacted"
                        : ares_strerror(status);
  }
  // c-ares 1.34 gives a server that is usually quick less than half the time that we set
  // (src/lib/ares_metrics.c). A caching server is quick, except for a name that it has to look up.
  if (answer.error == lookup_error::timeout && asked->patient_until &&
      std::chrono::steady_clock::now() < *asked->patient_until) {
    asked->patient_until.reset();
    return ask(std::move(asked));
  }
  if (asked->group == group_ && may_be_the_sockets_fault(answer.error)) is_doubted_ = true;
  if (is_worth_another_server(answer.error)) {
    if (asked->server == 0) asked->first_failure = answer;
    if (++asked->server < asked->group->channels.size()) return ask(std::move(asked));
    answer = asked->first_failure;
  }
  --questions_;
  --asked->group->questions;
  asked->done(std::move(answer));
}

void dns_client::tick() {
  // A channel's callbacks may replace group_ or retire groups, so both are held.
  const auto current = group_;
  const auto retired = retired_;
  const auto tick_group = [](const dns_servers& group) {
    for (const auto& each : group.channels) {
      ares_process_fd(each->handle(), ARES_SOCKET_BAD, ARES_SOCKET_BAD);
    }
  };
  if (current) tick_group(*current);
  for (const auto& group : retired)
    tick_group(*group);
}

}  // namespace statushive::checks
