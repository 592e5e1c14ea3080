#include "rest/handlers/conventions/serving.hpp"

#include <algorithm>
#include <exception>
#include <set>
#include <utility>

#include "proto/vocabulary/text.hpp"
#include "rest/handlers/conventions/authentication.hpp"
#include "rest/handlers/conventions/content_type.hpp"
#include "rest/handlers/conventions/error_response.hpp"
#include "rest/handlers/conventions/outside_address.hpp"
#include "rest/handlers/conventions/preferences.hpp"
#include "rest/handlers/conventions/request_terms.hpp"
#include "rest/handlers/conventions/source_address.hpp"
#include "rest/handlers/conventions/stale_refusals.hpp"
#include "rest/json/routes/error_codes.hpp"

namespace statushive::rest {
namespace {

/// A route as it is served: what it declares, made ready, and what all routes need.
struct served_route : answer::origin, std::enable_shared_from_this<served_route> {
  api_route declared;
  std::shared_ptr<const edge> shared;
  access_rule rule;
  bool counts_address = false;  ///< Where people may try passwords, or end sessions.
  /// Whether programs use it: it may need the apikey, and their sessions go from node to node.
  bool is_for_programs = false;
  bool is_page = false;  ///< For people, with relative links.

  served_route(api_route what, std::shared_ptr<const edge> with)
      : declared(std::move(what)),
        shared(std::move(with)),
        rule(access_rule_of(declared.about.needs)),
        counts_address(declared.about.pattern.starts_with("/auth/") &&
                       declared.about.method != http::method::get),
        is_for_programs(
            (declared.about.pattern.starts_with("/auth/") &&
             !(declared.about.is_for_visitors && declared.about.method == http::method::get)) ||
            (declared.about.pattern.starts_with("/api/") && !declared.about.is_for_visitors)) {
    is_page = declared.about.answer.content_type.starts_with("text/html");
    is_paged = std::ranges::count(declared.about.query, "limit", &field::name) > 0;
    is_for_all_origins = declared.about.method == http::method::get &&
                         (declared.about.is_for_visitors || declared.about.group == "Documents");
    route = std::string(http::name_of(declared.about.method)) + ' ' + declared.about.pattern;
    log = shared->log;
    std::set<std::string_view> codes;
    for (const auto& one : errors_of(declared.about))
      codes.insert(one.code);
    if (is_for_programs && declared.about.method != http::method::get) {
      applied_index = [&position = shared->position] { return position.applied_index(); };
    }
    lists_error = [listed = std::move(codes)](std::string_view code) {
      return listed.contains(code);
    };
  }
};

/// A request is handled a second time when a node refused it and then caught up with the leader.
/// It counts for the rate limits only once.
enum class pass : uint8_t { first, second };

result<void> admit_address(const served_route& route, const std::string& address, answer& to) {
  if (!route.counts_address && !route.declared.about.counts_address) return {};
  const auto standing = route.shared->limits.take_of_address(address);
  to.limited_by(standing);
  return check_admitted(standing, "address");
}

/// Who asks and may do so. What a route refuses does not count for the account.
result<caller> admit_caller(const served_route& route, const http::request& request, answer& to,
                            pass which) {
  if (route.rule.is_open) return caller{};
  auto who = identify(route.shared->sessions, request);
  if (!who) return who;
  auto& limits = route.shared->limits;
  if (auto allowed = check_access(route.rule, *who); !allowed) {
    if (const auto standing = limits.look_at_account(who->account, who->plan)) {
      to.limited_by(*standing);
    }
    return allowed.failure();
  }
  if (which == pass::second) return who;
  if (const auto standing = limits.take_of_account(who->account, who->plan)) {
    to.limited_by(*standing);
    if (auto admitted = check_admitted(*standing, "account"); !admitted) {
      return admitted.failure();
    }
  }
  return who;
}

bool is_local_caller(const edge& shared, const http::request& request) {
  const auto who = identify(shared.sessions, request);
  return who && who->is_local;
}

/// Whether that part of a path can name something.
bool is_well_formed(const std::string& name, const std::string& value) {
  if (name == "id" || name.ends_with("_id")) return parse_uuid(value).has_value();
  return name != "shard" || parse_shard_number(value).has_value();
}

/// A malformed id names nothing, as an unknown one does.
result<void> check_path(const http::request& request) {
  for (const auto& [name, value] : request.parameters) {
    if (is_well_formed(name, value)) continue;
    return error(errc::not_found, "not_found",
                 "there is nothing with the id " + json_value(value).summary());
  }
  return {};
}

/// What the query has for the route.
http::name_values declared_parameters(const route_description& about,
                                      const http::request& request) {
  auto given = request.query;
  if (!about.is_for_visitors) return given;
  std::erase_if(given, [&](const auto& one) {
    return std::none_of(about.query.begin(), about.query.end(),
                        [&](const field& known) { return known.name == one.first; });
  });
  return given;
}

const body_declaration* find_body(const route_description& about, const http::request& request) {
  const auto is_chosen = [&](const body_declaration& body) {
    return body.parameter.empty() ||
           std::any_of(request.query.begin(), request.query.end(), [&](const auto& given) {
             return given.first == body.parameter && given.second == body.value;
           });
  };
  const auto found = std::find_if(about.bodies.begin(), about.bodies.end(), is_chosen);
  return found == about.bodies.end() ? nullptr : &*found;
}

result<json_value> checked_body(const route_description& about, const http::request& request) {
  const auto* wanted = find_body(about, request);
  if (wanted == nullptr) return json_value();
  if (wanted->is_optional && request.body.empty()) return parse_json("{}");
  if (auto checked = check_content_type(request); !checked) return checked.failure();
  auto body = parse_json(request.body);
  if (!body) return body;
  return check_body(wanted->fields, *body, wanted->purpose);
}

result<api_request> checked_request(const served_route& route, const http::request& request,
                                    answer& to, pass which) {
  const auto& shared = *route.shared;
  const auto& about = route.declared.about;
  if (route.is_for_programs) {
    const auto admitted = check_apikey(shared.settings.current().get(), request);
    // Whoever forgot the anon key looks it up with `statushivectl --local`.
    if (!admitted && !is_local_caller(shared, request)) return admitted.failure();
  }
  auto address = source_address(request, shared.trusted_proxies);
  if (which == pass::first) {
    if (auto admitted = admit_address(route, address, to); !admitted) return admitted.failure();
  }
  auto who = admit_caller(route, request, to, which);
  if (!who) return who.failure();
  who->source_address = std::move(address);
  if (request.method != http::method::get)
    who->server_address = outside_address{{}, shared.trusted_proxies}.of(request);
  if (const auto path = check_path(request); !path) return path.failure();
  auto query = parse_query(about.query, declared_parameters(about, request));
  if (!query) return query.failure();
  auto terms = terms_of(about, request);
  if (!terms) return terms.failure();
  who->terms = *std::move(terms);
  auto body = checked_body(about, request);
  if (!body) return body.failure();
  return api_request{request, *std::move(who), *std::move(query), *std::move(body)};
}

/// The same address without the slash at its end, from which relative links would lead elsewhere.
http::response without_slash(const http::request& request) {
  auto path = std::string_view(request.path);
  path.remove_suffix(1);
  const auto query = std::min(request.target.find('?'), request.target.size());
  auto response = json_response(302, {});
  response.content_type.clear();
  response.headers.emplace_back("Location", "../" + std::string(path.substr(path.rfind('/') + 1)) +
                                                request.target.substr(query));
  return response;
}

/// Whether a newer state could lift a refusal of checked_request: it may know the key or the role.
bool depends_on_state(const error& why) {
  return (why.code() == errc::unauthenticated && why.reason() != "missing_token") ||
         why.code() == errc::permission_denied;
}

/// Away from the server's threads, nothing else catches what a handler throws.
void handle_later(const served_route& route, const http::request& request, const answer& to,
                  pass which);

void handle(const served_route& route, const http::request& request, answer to,
            pass which = pass::first) {
  for (size_t i = 0; i < request.parameters.size(); ++i) {
    const auto& [name, value] = request.parameters[i];
    auto small = ascii_lower(value);
    const bool is_lower = name == "slug" || name == "member";
    if (!is_lower || small == value) continue;
    auto meant = request;  // People type `/status/ACME` as it is printed.
    meant.parameters[i].second = std::move(small);
    return handle(route, meant, std::move(to), which);
  }
  if (route.is_page && request.path.size() > 1 && request.path.ends_with('/')) {
    return to.send(without_slash(request));
  }
  if (route.is_for_programs && route.declared.about.method == http::method::get) {
    const auto age = route.shared->position.staleness();
    if (!age) to.as_old_as("unknown");
    if (age && age->count() > 0) to.as_old_as(std::to_string(age->count()));
  }
  if (takes_coding(request, "gzip")) to.may_gzip();
  auto& position = route.shared->position;
  const bool is_reviewed = which == pass::first && reviews_refusals(route.declared.about);
  const auto judged_at = is_reviewed ? position.applied_index() : 0;
  const auto checked = checked_request(route, request, to, which);
  const auto finish = [&](const answer& through) {
    checked ? route.declared.handler(*checked, through) : through.fail(checked.failure());
  };
  if (!is_reviewed || (!checked && !depends_on_state(checked.failure()))) return finish(to);
  handle_with_review({position, judged_at, request.method == http::method::get,
                      [kept = route.shared_from_this(), request, to] {
                        handle_later(*kept, request, to, pass::second);
                      }},
                     to, finish);
}

void handle_later(const served_route& route, const http::request& request, const answer& to,
                  pass which) {
  try {
    handle(route, request, to, which);
  } catch (const std::exception& thrown) {
    to.fail(error(errc::internal, "internal", thrown.what()));
  }
}

}  // namespace

http::route served(api_route declared, const std::shared_ptr<const edge>& with) {
  const auto route = std::make_shared<const served_route>(std::move(declared), with);
  const auto serve = [route](const http::request& request, const http::responder& responder) {
    const answer to(responder, route, request.request_id);
    const auto seen = route->is_for_programs ? seen_index(request) : uint64_t{0};
    if (!seen) return to.fail(seen.failure());
    auto& position = route->shared->position;
    if (*seen <= position.applied_index()) return handle(*route, request, to);
    // The login, too, may be one that this node does not know yet.
    position.when_applied(*seen, [route, to, kept = std::make_shared<const http::request>(request)](
                                     const result<void>& reached) {
      if (!reached) return to.fail(reached.failure());
      handle_later(*route, *kept, to, pass::first);
    });
  };
  return {route->declared.about.method, route->declared.about.pattern, serve};
}

}  // namespace statushive::rest
