#include "rest/handlers/dashboard/browser_session_handler.hpp"

#include "proto/fields/answer_field.hpp"
#include "rest/handlers/conventions/error_response.hpp"
#include "rest/handlers/conventions/route_parts.hpp"
#include "rest/handlers/dashboard/session_cookie.hpp"
#include "rest/json/session_fields.hpp"
#include "rest/json/user_fields.hpp"

namespace statushive::rest {
namespace {

struct sign_in : password_credentials {
  std::string code;  ///< With it, address and password are what the user has from now on.
  bool stays = false;
};

const resource<nothing, sign_in>& sign_in_resource() {
  static constexpr resource_field<nothing, sign_in> table[] = {
      {{.name = "email",
        .form = text_form::email,
        .use = field_use::required,
        .low = 1,
        .high = email_characters_max,
        .meaning = {"Who signs in."}},
       nullptr,
       [](sign_in& into, const json_value& value) { into.email = *value.text(); }},
      {{.name = "password",
        .use = field_use::required,
        .is_secret = true,
        .low = 1,
        .high = password_characters_max,
        .meaning = {"Their password."}},
       nullptr,
       [](sign_in& into, const json_value& value) { into.password = *value.text(); }},
      {otp_field, nullptr,
       [](sign_in& into, const json_value& value) { into.otp = *value.text(); }},
      {{.name = "code",
        .use = field_use::optional,
        .is_secret = true,
        .low = 1,
        .high = 200,
        .meaning = {"Of the link that the first start printed."}},
       nullptr,
       [](sign_in& into, const json_value& value) { into.code = *value.text(); }},
      {{.name = "stay",
        .type = field_type::boolean,
        .use = field_use::optional,
        .meaning = {"Whether the session outlasts the browser."}},
       nullptr,
       [](sign_in& into, const json_value& value) { into.stays = *value.boolean(); }},
  };
  static constexpr resource<nothing, sign_in> all(table);
  return all;
}

/// Without the refresh token, which no script is to see.
const resource<token_grant>& access_resource() {
  static constexpr resource_field<token_grant, nothing> table[] = {
      plain_field<token_grant, &token_grant::access_token>({.name = "access_token"}),
      plain_field<token_grant, &token_grant::expires_in>(
          {.name = "expires_in", .type = field_type::integer}),
      object_field<token_grant, user_resource, &token_grant::owner>("user", "Who logged in."),
  };
  static constexpr resource<token_grant> all(table);
  return all;
}

/// Browsers send Sec-Fetch-Site only over HTTPS and to loopback (Fetch Metadata, 3), Origin with
/// every POST and DELETE.
result<void> require_own_page(const http::request& request, const outside_address& outside) {
  const auto* site = request.header("sec-fetch-site");
  const auto* origin = request.header("origin");
  const auto is_at = [&](const std::string& address) {
    return origin != nullptr && (address + '/').starts_with(*origin + '/');
  };
  const auto asked = outside_address{{}, outside.trusted_proxies}.of(request);
  if (site != nullptr ? *site == "same-origin" : is_at(asked) || is_at(outside.of(request)))
    return {};
  return error(errc::invalid_argument, "invalid_header",
               "only pages of " + asked + " may use this route")
      .at("Origin")
      .hinting(
          "a proxy must pass on Host, or the node needs --public-url; programs use /auth/v1/token");
}

result<token_grant> resumed(const session_gateway& sessions, const http::request& request) {
  if (const auto token = login_cookie.in(request); !token.empty()) return sessions.resume(token);
  return error(errc::invalid_argument, "invalid_grant", "nobody is signed in");
}

struct session_parts {
  session_gateway& sessions;
  user_gateway& users;
};

void begin(const session_parts& with, const api_request& request, const answer& to) {
  const auto given = sign_in_resource().take(request.body);
  auto attributes = login_cookie.attributes(request.http);
  if (given.stays)
    attributes += "; Max-Age=" +
                  std::to_string(std::chrono::seconds(session_gateway::refresh_token_life).count());
  const auto granted = [to, attributes](const result<token_grant>& grant) {
    if (!grant) return to.fail(grant.failure());
    to.send(login_cookie.set(json_response(200, render(access_resource(), *grant)),
                             grant->refresh_token + attributes));
  };
  const auto log_in = [with, given, granted, from = request.who.source_address] {
    with.sessions.log_in(given, from, granted);
  };
  if (given.code.empty()) return log_in();
  auto who = with.sessions.invited(given.code);
  if (!who) return to.fail(who.failure());
  who->source_address = request.who.source_address;
  with.users.update(*who, who->user, {given.email, given.password, {}, {}},
                    [to, log_in](const result<profile>& changed) {
                      changed ? log_in() : to.fail(changed.failure());
                    });
}

void renew(const session_parts& with, const api_request& request, const answer& to) {
  to.with<token_grant>(200, rendering(access_resource()))(resumed(with.sessions, request.http));
}

void end(const session_parts& with, const api_request& request, const answer& to) {
  const auto ended = [to, attributes =
                              login_cookie.attributes(request.http)](const result<void>& done) {
    if (!done && done.failure().reason() != "invalid_grant") return to.fail(done.failure());
    to.send(login_cookie.set({.status = 204, .content_type = {}, .body = {}, .headers = {}},
                             attributes + "; Max-Age=0"));
  };
  const auto grant = resumed(with.sessions, request.http);
  auto who = grant ? with.sessions.identify(grant->access_token) : grant.failure();
  if (!who) return ended(who.failure());
  who->source_address = request.who.source_address;
  with.sessions.log_out(*who, session_gateway::logout_scope::this_session, ended);
}

}  // namespace

std::vector<api_route> browser_session_routes(session_gateway& sessions, user_gateway& users,
                                              const outside_address& outside) {
  const auto route = [&](http::method method, std::string pattern, std::string_view summary,
                         decltype(&begin) handle) {
    return api_route{{.method = method,
                      .pattern = std::move(pattern),
                      .needs = access::open,
                      .group = "Dashboard",
                      .summary = summary,
                      .is_for_visitors = true,
                      .errors = {"invalid_grant", "otp_required", "too_many_attempts", "no_memory",
                                 "email_taken", "if_match_failed"}},
                     [with = session_parts{sessions, users}, outside, handle](
                         const api_request& request, const answer& to) {
                       const auto own = require_own_page(request.http, outside);
                       own ? handle(with, request, to) : to.fail(own.failure());
                     }};
  };
  using enum http::method;
  auto signing_in = route(post, session_path, "Signs a browser in.", begin);
  signing_in.about.bodies = {
      {.fields = sign_in_resource().fields(),
       .example = R"({"email": "ada@example.com", "password": "a long password"})"}};
  return {signing_in,
          route(post, std::string(session_path) + "/token", "Gives the next access token.", renew),
          route(del, session_path, "Signs a browser out.", end)};
}

}  // namespace statushive::rest
