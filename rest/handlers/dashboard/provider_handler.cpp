#include "rest/handlers/dashboard/provider_handler.hpp"

#include <algorithm>
#include <cctype>

#include "proto/vocabulary/text.hpp"
#include "rest/handlers/dashboard/session_cookie.hpp"

namespace statushive::rest {
namespace provider_handler_cpp {
namespace {

/// `SEED.SCREEN`. Browsers send no Strict one with the way back from another site.
constexpr session_cookie visit_cookie{"statushive_visit", "Lax"};
constexpr size_t screen_bytes_max = 200;

struct provider_parts {
  provider_gateway& provider;
  outside_address outside;
  api_log log;

  [[nodiscard]] provider_visit visit(const http::request& request, std::string_view seed) const {
    return {outside.of(request) + session_path + "/callback", std::string(seed)};
  }
};

std::string parameter_of(const http::request& request, std::string_view name) {
  const auto found = std::ranges::find(request.query, name, &http::name_values::value_type::first);
  return found == request.query.end() ? std::string() : found->second;
}

/// A path of ours, or `/`.
std::string own_screen(std::string_view asked) {
  const auto is_plain = [](unsigned char c) {
    return std::isalnum(c) != 0 || c == '-' || c == '/';
  };
  const bool is_ours = asked.starts_with('/') && asked.size() <= screen_bytes_max &&
                       asked.find("//") == std::string_view::npos &&
                       std::ranges::all_of(asked, is_plain);
  return is_ours ? std::string(asked) : "/";
}

http::response leading_to(std::string place) {
  return {303, {}, {}, {{"Location", std::move(place)}, {"Cache-Control", "no-store"}}};
}

http::response to_screen(const std::string& path) {
  return leading_to("../../.." + path);
}

http::response turned_back(const provider_parts& with, const error& why) {
  with.log("sign-in through the provider", first_line(why.message(), 400));
  return to_screen(why.reason() == "not_admitted" ? "/login#not_admitted"
                                                  : "/login#provider_failed");
}

void begin(const provider_parts& with, const http::request& request, const answer& to) {
  const auto visit = with.visit(request, with.provider.make_seed());
  const auto kept = visit.seed + '.' + own_screen(parameter_of(request, "next")) +
                    visit_cookie.attributes(request) + "; Max-Age=900";
  with.provider.begin(visit, [with, to, kept](const result<std::string>& url) {
    to.send(url ? visit_cookie.set(leading_to(*url), kept) : turned_back(with, url.failure()));
  });
}

void finish(const provider_parts& with, const api_request& asked, const answer& to) {
  const auto& request = asked.http;
  if (const auto refusal = parameter_of(request, "error"); !refusal.empty()) {
    const auto* reason = refusal == "access_denied" ? "not_admitted" : "provider_failed";
    return to.send(turned_back(with, {errc::permission_denied, reason, "it answered " + refusal}));
  }
  const auto kept = visit_cookie.in(request);
  const auto dot = kept.find('.');
  with.provider.finish(
      with.visit(request, kept.substr(0, dot)),
      {parameter_of(request, "code"), parameter_of(request, "state")}, asked.who.source_address,
      [with, to, screen = own_screen(kept.substr(dot + 1)),
       login = login_cookie.attributes(request),
       spent = visit_cookie.attributes(request) + "; Max-Age=0"](const result<token_grant>& grant) {
        to.send(visit_cookie.set(
            grant ? login_cookie.set(to_screen(screen), grant->refresh_token + login)
                  : turned_back(with, grant.failure()),
            spent));
      });
}

}  // namespace
}  // namespace provider_handler_cpp

std::vector<api_route> provider_routes(provider_gateway& provider, const outside_address& outside,
                                       const api_log& log) {
  using namespace provider_handler_cpp;
  const auto about = [](const char* name, std::string_view summary) {
    return route_description{.method = http::method::get,
                             .pattern = std::string(session_path) + name,
                             .needs = access::open,
                             .group = "Dashboard",
                             .summary = summary,
                             .is_for_visitors = true,
                             .counts_address = true};
  };
  const provider_parts with{provider, outside, log};
  return {{about("/provider", "Sends a browser to the identity provider."),
           [with](const api_request& asked, const answer& to) { begin(with, asked.http, to); }},
          {about("/callback", "Signs in a browser that comes back from there."),
           [with](const api_request& asked, const answer& to) { finish(with, asked, to); }}};
}

}  // namespace statushive::rest
