#include "actors/gateway/provider/oidc_client.hpp"

#include <algorithm>

#include "actors/channels/safe_text.hpp"
#include "actors/gateway/identity/bearer_secret.hpp"
#include "cluster/identity/base64url.hpp"
#include "cluster/identity/secret_comparison.hpp"

namespace statushive {
namespace {

constexpr std::chrono::minutes metadata_life{10};
constexpr std::chrono::minutes provider_clock_tolerance{2};

error provider_failed(std::string why) {
  return {errc::unavailable, "provider_failed", std::move(why)};
}

std::string form_of(std::initializer_list<std::pair<const char*, std::string>> fields) {
  std::string form;
  for (const auto& [name, value] : fields)
    form.append(form.empty() ? "" : "&").append(name).append("=" + channels::url_encoded(value));
  return form;
}

/// Whether it is that text, or a list with it.
bool has_value(const json_value& claim, const std::string& wanted) {
  const auto is_it = [&](const json_value& one) { return one.text_or_empty() == wanted; };
  return claim.elements() != nullptr ? std::ranges::any_of(*claim.elements(), is_it) : is_it(claim);
}

/// Names may have dots of their own, as those that are URLs.
const json_value& claim_at(const json_value& claims, std::string_view path) {
  const auto dot = path.find('.');
  if (!claims[path].is_null() || dot == std::string_view::npos) return claims[path];
  return claim_at(claims[path.substr(0, dot)], path.substr(dot + 1));
}

}  // namespace

std::string oidc_client::derived(std::string_view what, const provider_visit& visit) const {
  return to_base64url(key_.keyed_hash("oidc " + std::string(what), visit.seed));
}

result<json_value> oidc_client::ask(const fetch::http_request& request) {
  const auto target = parse_url(request.url);
  if (!target || !(target->is_tls || is_loopback(*target)))
    return provider_failed("the provider names '" + request.url + "', which is no https URL");
  const auto answer = http_.send(request);
  if (!answer) return provider_failed(request.url + ": " + answer.failure().message());
  auto body = parse_json(answer->body);
  if (answer->status == 200 && body) return body;
  return provider_failed(request.url + " answered " + std::to_string(answer->status) +
                         (body ? " " + (*body)["error"].summary() : " without JSON"));
}

/// OpenID Connect Discovery 1.0, 4.1 and 4.3.
result<void> oidc_client::discover() {
  if (!metadata_.is_null() && time_.steady_now() < metadata_good_until_) return {};
  fetch::http_request request;
  request.url = options_.issuer + (options_.issuer.ends_with('/') ? "" : "/") +
                ".well-known/openid-configuration";
  auto found = ask(request);
  if (!found) return found.failure();
  if (const auto& own = (*found)["issuer"]; own.text_or_empty() != options_.issuer)
    return provider_failed("--oidc-issuer must be as the provider has it: " + own.summary(200));
  metadata_ = *std::move(found);
  metadata_good_until_ = time_.steady_now() + metadata_life;
  return {};
}

result<std::string> oidc_client::authorization_url(const provider_visit& visit) {
  if (auto known = discover(); !known) return known.failure();
  const auto endpoint = metadata_["authorization_endpoint"].text_or_empty();
  if (!parse_url(endpoint)) return provider_failed("the provider has no authorization_endpoint");
  const auto sha256 = hash_of_bearer_secret(derived("verifier", visit));
  return endpoint + (endpoint.find('?') == std::string::npos ? '?' : '&') +
         form_of({{"response_type", "code"},
                  {"client_id", options_.client_id},
                  {"redirect_uri", visit.callback},
                  {"scope", options_.scopes},
                  {"state", derived("state", visit)},
                  {"nonce", derived("nonce", visit)},
                  {"code_challenge", to_base64url(sha256)},
                  {"code_challenge_method", "S256"}});
}

result<json_value> oidc_client::tokens_for(const provider_visit& visit, const std::string& code) {
  fetch::http_request request;
  request.method = "POST";
  request.url = metadata_["token_endpoint"].text_or_empty();
  request.content_type = "application/x-www-form-urlencoded";
  request.body = form_of({{"grant_type", "authorization_code"},
                          {"code", code},
                          {"redirect_uri", visit.callback},
                          {"code_verifier", derived("verifier", visit)}});
  if (options_.client_secret.empty()) {
    request.body += '&' + form_of({{"client_id", options_.client_id}});
  } else {  // RFC 6749, 2.3.1.
    request.basic_login = to_base64(channels::url_encoded(options_.client_id) + ':' +
                                    channels::url_encoded(options_.client_secret));
  }
  return ask(request);
}

/// Core 3.1.3.7. Its step 6 lets TLS to the token endpoint stand for the signature.
result<json_value> oidc_client::claims_in(const std::string& id_token,
                                          const provider_visit& visit) const {
  const auto rest = std::string_view(id_token).substr(id_token.find('.') + 1);
  auto claims = parse_json(from_base64url(rest.substr(0, rest.find('.'))).value_or(""));
  if (!claims) return provider_failed("the provider gave no ID token");
  const auto& of = *claims;
  const auto oldest =
      std::chrono::floor<std::chrono::seconds>(time_.now()) - provider_clock_tolerance;
  const std::pair<const char*, bool> conditions[] = {
      {"iss", of["iss"].text_or_empty() == options_.issuer},
      {"sub", of["sub"].text() != nullptr},
      {"aud", has_value(of["aud"], options_.client_id)},
      {"azp", of["azp"].is_null() || of["azp"].text_or_empty() == options_.client_id},
      {"exp", of["exp"].integer() > oldest.time_since_epoch().count()},
      {"nonce", of["nonce"].text_or_empty() == derived("nonce", visit)}};
  for (const auto& [name, holds] : conditions) {
    if (!holds)
      return provider_failed(std::string("the ID token's ") + name + " is " + of[name].summary());
  }
  return claims;
}

result<provider_identity> oidc_client::redeem(const provider_visit& visit,
                                              const provider_return& brought) {
  if (visit.seed.empty() || !is_same_secret(brought.state, derived("state", visit)))
    return provider_failed("the sign-in began in another browser, or too long ago");
  if (auto known = discover(); !known) return known.failure();
  const auto tokens = tokens_for(visit, brought.code);
  if (!tokens) return tokens.failure();
  const auto claims = claims_in((*tokens)["id_token"].text_or_empty(), visit);
  if (!claims) return claims.failure();

  // In this flow claims may be at the UserInfo endpoint alone (Core 5.4).
  const bool has_email = !(*claims)["email"].is_null();
  const bool has_roles =
      options_.roles.empty() || !claim_at(*claims, options_.roles_claim).is_null();
  auto more = claims;
  if (const auto* url = metadata_["userinfo_endpoint"].text();
      url != nullptr && !(has_email && has_roles)) {
    more = ask({"GET", *url, (*tokens)["access_token"].text_or_empty(), {}});
    if (!more) return more.failure();
    if ((*more)["sub"].text_or_empty() != (*claims)["sub"].text_or_empty())  // Core 5.3.2.
      return provider_failed("the provider's UserInfo is of somebody else");
  }
  const auto& person = has_email ? *claims : *more;
  provider_identity found{normalized_email(person["email"].text_or_empty()), {}};
  const auto& verified = person["email_verified"];
  // Some providers do not say it, and Amazon Cognito says it as a text.
  if (!validate_email(found.email) ||
      !(verified.is_null() || verified.boolean() == true || verified.text_or_empty() == "true")) {
    return error(errc::permission_denied, "not_admitted",
                 "the provider has no verified e-mail address of " + person["sub"].summary());
  }
  const auto& values = claim_at(has_roles ? *claims : *more, options_.roles_claim);
  for (const auto& [value, given] : options_.roles) {
    if (!value.empty() && has_value(values, value))
      found.role = std::max(found.role.value_or(given), given);
  }
  return found;
}

}  // namespace statushive
