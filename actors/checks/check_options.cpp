#include "actors/checks/check_options.hpp"

#include <memory>

#include <openssl/err.h>
#include <openssl/pem.h>

#include "actors/checks/push/cron.hpp"
#include "actors/checks/web/body_judge.hpp"
#include "actors/checks/web/headers.hpp"
#include "actors/checks/web/json_condition.hpp"
#include "actors/zones/time_zone.hpp"
#include "proto/vocabulary/text.hpp"

namespace statushive::checks {
namespace {

result<url_target> address_in(const std::string& field, const std::string& url,
                              std::span<const scheme_rule> schemes) {
  auto target = parse_url(url, schemes);
  if (target) return target;
  const auto& words = target.failure().message();
  return invalid_field(field, words.substr(words.find(' ') + 1));
}

result<void> validate_client_certificate(const std::string& pem) {
  if (pem.empty()) return {};
  const std::unique_ptr<BIO, decltype(&BIO_free)> source(
      BIO_new_mem_buf(pem.data(), static_cast<int>(pem.size())), &BIO_free);
  // Without it OpenSSL would ask at the terminal.
  const auto no_passphrase = [](char*, int, int, void*) { return -1; };
  const std::unique_ptr<X509, decltype(&X509_free)> certificate(
      PEM_read_bio_X509(source.get(), nullptr, no_passphrase, nullptr), &X509_free);
  BIO_ctrl(source.get(), BIO_CTRL_RESET, 0, nullptr);
  const std::unique_ptr<EVP_PKEY, decltype(&EVP_PKEY_free)> key(
      PEM_read_bio_PrivateKey(source.get(), nullptr, no_passphrase, nullptr), &EVP_PKEY_free);
  const bool is_pair =
      certificate && key && X509_check_private_key(certificate.get(), key.get()) == 1;
  ERR_clear_error();
  if (is_pair) return {};
  return invalid_field("client_certificate",
                       !certificate ? "has no certificate in PEM"
                       : !key       ? "has no private key in PEM without a passphrase"
                                    : "has a key that is not that of its first certificate");
}

result<void> validate_login(const monitor_spec& spec) {
  if (has_control_characters(trimmed(spec.bearer_token)))
    return invalid_field("bearer_token", "must be one line");
  if (!spec.bearer_token.empty() && !spec.password.empty())
    return invalid_field("bearer_token", "and password cannot both be sent");
  return validate_client_certificate(spec.client_certificate);
}

result<void> validate_conditions(const monitor_spec& spec) {
  if (spec.method == http_method::head && body_judge::is_needed(spec))
    return invalid_field("method", "is HEAD, whose answer has no body for keywords or JSON");
  if (spec.keywords_are_regex) {
    if (auto sound = validate_regex("keyword", spec.keyword); !sound) return sound;
    if (auto sound = validate_regex("forbidden_keyword", spec.forbidden_keyword); !sound)
      return sound;
  }
  return spec.json_condition.empty() ? result<void>()
                                     : validate_json_condition(spec.json_condition);
}

result<void> validate_schedule(const monitor_spec& spec) {
  if (!spec.time_zone.empty() && !is_time_zone(spec.time_zone))
    return invalid_field("time_zone",
                         "is \"" + spec.time_zone + "\", a zone such as Europe/Paris is allowed");
  if (spec.cron.empty()) return {};
  if (spec.period.count() > 0)
    return invalid_field("cron", "and period_seconds cannot both be set");
  const auto schedule = cron_schedule::parse(spec.cron);
  if (!schedule) return schedule.failure();
  if (!schedule->next_after({}, wall_clock("UTC")))
    return invalid_field("cron", "names a day that never comes");
  return {};
}

result<void> validate_way(const monitor_spec& spec) {
  if (spec.proxy.empty() && spec.resolver.empty()) return {};
  const auto through = spec.proxy.empty() ? resolver_of(spec) : proxy_of(spec);
  return through ? result<void>() : through.failure();
}

}  // namespace

result<url_target> proxy_of(const monitor_spec& spec) {
  static constexpr scheme_rule schemes[] = {{"http", 80}, {"socks5h", 1080}, {"socks5", 1080}};
  return address_in("proxy", spec.proxy, schemes);
}

result<url_target> resolver_of(const monitor_spec& spec) {
  static constexpr scheme_rule schemes[] = {{"dns", 53}};
  if (const auto bare = ip_address::parse(spec.resolver))
    return url_target{false, bare->str(), schemes[0].port, bare};
  return address_in("resolver", "dns://" + spec.resolver, schemes);
}

result<void> validate_options(const monitor_spec& spec) {
  for (const auto& one :
       {validate_headers("headers", spec.headers),
        validate_headers("secret_headers", spec.secret_headers), validate_login(spec),
        validate_conditions(spec), validate_schedule(spec), validate_way(spec)}) {
    if (!one) return one;
  }
  return {};
}

}  // namespace statushive::checks
