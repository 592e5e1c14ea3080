#include <algorithm>
#include <array>

#include <arpa/nameser.h>
#include <resolv.h>

#include "actors/checks/check_options.hpp"
#include "actors/checks/dns_servers.hpp"
#include "actors/checks/types/types.hpp"
#include "proto/vocabulary/text.hpp"

namespace statushive::checks {
namespace {

/// What people compare of a record: the address, the name in it, or the text (RFC 1035, 3.3; RFC
/// 2782; RFC 8659, 4.1).
std::string value_of(const ns_msg& message, const ns_rr& record, dns_record type) {
  using enum dns_record;
  std::string_view data(reinterpret_cast<const char*>(record.rdata), record.rdlength);
  if (type == a || type == aaaa) {
    ip_address address{type == a ? ip_address::family::v4 : ip_address::family::v6};
    std::copy_n(record.rdata, std::min(data.size(), address.bytes.size()), address.bytes.begin());
    return address.str();
  }
  const auto take_counted = [&] {
    const auto part = data.substr(1, static_cast<uint8_t>(data[0]));
    data.remove_prefix(1 + part.size());
    return part;
  };
  if (type == txt) {
    std::string text;
    while (!data.empty())
      text += take_counted();
    return text;
  }
  const size_t numbers = type == mx ? 2 : type == srv ? 6 : type == caa ? 1 : 0;
  if (data.size() <= numbers) return {};
  data.remove_prefix(numbers);
  if (type == caa) {
    take_counted();
    return ascii_lower(data);
  }
  std::array<char, NS_MAXDNAME> name{};
  if (dn_expand(ns_msg_base(message), ns_msg_end(message), record.rdata + numbers, name.data(),
                name.size()) < 0)
    return {};
  return ascii_lower(name.data());
}

std::vector<std::string> values_in(const unsigned char* bytes, int size, dns_record type) {
  std::vector<std::string> values;
  ns_msg message{};
  ns_rr record{};
  if (ns_initparse(bytes, size, &message) != 0) return values;
  for (int i = 0; ns_parserr(&message, ns_s_an, i, &record) == 0; ++i) {
    if (record.type == static_cast<uint16_t>(type))
      values.push_back(value_of(message, record, type));
  }
  return values;
}

/// As value_of writes it.
std::string meant_value(std::string_view typed, dns_record type) {
  if (type == dns_record::txt) return std::string(typed);
  typed = trimmed(typed);
  if (typed.ends_with('.')) typed.remove_suffix(1);
  const auto address = ip_address::parse(typed);
  return address ? address->str() : ascii_lower(typed);
}

/// Up is a name that has a record of the type, and among them the expected one. Nothing is cached
/// here.
class dns_check final : public running_check {
 public:
  using running_check::running_check;

 private:
  void begin() override {
    name_ = target().host;
    if (request().resolver.empty()) return ask(around().settings.dns_servers);
    const auto server = resolver_of(request());
    server ? go_to(*server)
           : fail(failure_for(failure_reason::url_invalid, {server.failure().message()}));
  }

  void connect(std::vector<ip_address> addresses) override {
    ask(place({addresses.back().str(), target().port}));
  }

  void ask(const std::string& servers) {
    dns_options settings;
    settings.servers = servers;
    // Its tries end with the check's time, or before.
    settings.first_timeout = std::max<std::chrono::milliseconds>(
        request().timeout / dns_options::first_timeouts_in_total, std::chrono::milliseconds(300));
    servers_ = dns_servers::open(around().events, settings);
    if (!servers_) return fail(failure_for(failure_reason::overloaded));
    wake();
    ares_query(
        channel().handle(), name_.c_str(), ns_c_in, static_cast<int>(request().record_type),
        [](void* self, int status, int /*timeouts*/, unsigned char* bytes, int size) {
          if (status != ARES_EDESTRUCTION)
            static_cast<dns_check*>(self)->on_answer(status, bytes, size);
        },
        this);
  }

  void on_answer(int status, const unsigned char* bytes, int size) {
    using enum failure_reason;
    if (is_over_) return;
    if (status != ARES_SUCCESS && status != ARES_ENODATA) return fail(why(status));
    const auto type = request().record_type;
    const auto found = values_in(bytes, size, type);
    if (found.empty()) return fail(failure_for(dns_nodata, {name_, name_of(type)}, "record"));
    const auto expected = meant_value(request().expect, type);
    if (expected.empty() || std::ranges::count(found, expected) != 0) return succeed();
    fail(failure_for(dns_mismatch, {name_of(type), name_, first_line(expected, 100)}));
  }

  /// A chosen server is a target, and gets no reason that would cast doubt on this node's own.
  [[nodiscard]] failure why(int status) const {
    using enum failure_reason;
    const auto about = context();
    if (request().resolver.empty())
      return classify_lookup(channel().error_of(status), ares_strerror(status), about);
    if (status == ARES_ENOTFOUND) return failure_for(dns_nxdomain, {name_});
    if (channel().last_errno() != 0) return classify_connect(channel().last_errno(), false, about);
    if (status == ARES_ETIMEOUT)
      return failure_for(response_timeout, {place(about), std::to_string(about.timeout.count())});
    return failure_for(service_error, {place(about), ares_strerror(status)});
  }

  void wake() override {
    wake_at(std::chrono::steady_clock::now() + dns_client::tick_interval);
    ares_process_fd(channel().handle(), ARES_SOCKET_BAD, ARES_SOCKET_BAD);
  }
  void time_out() override { fail(why(ARES_ETIMEOUT)); }
  /// A channel cannot go while it calls back; it goes with the check, at the end of the turn.
  void hang_up() override { is_over_ = true; }
  [[nodiscard]] dns_channel& channel() const { return *servers_->channels[0]; }

  std::string name_;
  bool is_over_ = false;
  std::shared_ptr<dns_servers> servers_;
};

}  // namespace

std::unique_ptr<running_check> make_dns_check(running_check::order&& given) {
  return std::make_unique<dns_check>(std::move(given));
}

}  // namespace statushive::checks
