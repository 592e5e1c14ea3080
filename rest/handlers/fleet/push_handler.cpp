#include "rest/handlers/fleet/push_handler.hpp"

#include <charconv>
#include <cmath>

#include "proto/fields/answer_field.hpp"
#include "proto/vocabulary/text.hpp"
#include "rest/handlers/conventions/route_parts.hpp"

namespace statushive::rest {
namespace {

struct push_address : push_state {
  std::string url;
};

const resource<push_address>& push_address_resource() {
  static constexpr resource_field<push_address, nothing> table[] = {
      plain_field<push_address, &push_address::url>(
          {.name = "url",
           .is_nullable = true,
           .meaning =
               {"A secret that changes with the monitor's `url`; null for other types.",
                "Un secret qui change avec l'`url` du moniteur ; null pour les autres types."},
           .example = R"("https://status.example.com/api/push/TOKEN")"}),
      plain_field<push_address, &push_address::started_at>(
          {.name = "started_at",
           .type = field_type::time,
           .is_nullable = true,
           .meaning = {"Since when the job runs.", "Depuis quand la tâche tourne."}}),
      plain_field<push_address, &push_address::ended_at>(
          {.name = "ended_at",
           .type = field_type::time,
           .is_nullable = true,
           .meaning = {"When it last ended.", "Sa dernière fin."}}),
  };
  static constexpr resource<push_address> all(table);
  return all;
}

/// Uptime Kuma's form: any `status` but `up` is down (its server/routers/api-router.js).
push_signal signal_in_query(const http::request& request) {
  push_signal signal{.message = request.body};
  for (const auto& [name, value] : request.query) {
    if (name == "status" && !value.empty() && ascii_lower(value) != "up")
      signal.kind = push_kind::failure;
    if (name == "msg") signal.message = value;
    double took = 0;
    if (name == "ping") std::from_chars(value.data(), value.data() + value.size(), took);
    if (took > 0 && took < UINT32_MAX) signal.took = std::chrono::milliseconds(std::llround(took));
  }
  return signal;
}

/// With Healthchecks' ends of the path (its "Pinging API"). `log` changes nothing.
result<std::optional<push_signal>> signal_of(const http::request& request) {
  auto signal = signal_in_query(request);
  const auto what = request.parameters.size() > 1 ? request.parameter("what") : "0";
  if (what == "log") return std::optional<push_signal>();
  if (what == "start") return std::optional(push_signal{push_kind::start});
  uint8_t code = 0;
  const auto [end, status] = std::from_chars(what.data(), what.data() + what.size(), code);
  if (what != "fail" && (status != std::errc() || end != what.data() + what.size()))
    return error(errc::not_found, "not_found",
                 "behind the token may stand start, fail, log, or an exit code from 0 to 255");
  if (what == "fail" || code != 0) signal.kind = push_kind::failure;
  auto words = first_line(signal.message, push_message_bytes_max);
  if (code != 0) words = "exit code " + std::to_string(code) + (words.empty() ? "" : ", " + words);
  signal.message =
      signal.kind == push_kind::failure ? first_line(words, push_message_bytes_max) : "";
  return std::optional(signal);
}

void take_push(push_gateway& gateway, const api_request& request, const answer& to) {
  const auto signal = signal_of(request.http);
  if (!signal) return to.fail(signal.failure());
  gateway.push(request.http.parameter("token"), *signal,
               to.with<void>(200, [] { return std::string(R"({"ok":true})"); }));
}

}  // namespace

std::vector<api_route> push_routes(push_gateway& gateway, const outside_address& outside) {
  using enum http::method;
  const auto taking = [&](http::method method, const char* pattern, std::string_view summary) {
    return api_route{{.method = method,
                      .pattern = pattern,
                      .needs = access::open,
                      .group = "Monitors",
                      .summary = summary,
                      .is_for_visitors = true,
                      .errors = {"not_found", "rate_limited"}},
                     bound(gateway, take_push)};
  };
  const auto show = [&gateway, outside](const api_request& request, const answer& to) {
    const auto found = gateway.access_to(request.who, request.id<monitor_id>());
    if (!found) return to.fail(found.failure());
    to.send(200, render(push_address_resource(),
                        {found->heard, found->token.empty() ? ""
                                                            : outside.of(request.http) +
                                                                  "/api/push/" + found->token}));
  };
  return {
      {{.method = get,
        .pattern = "/api/monitors/:id/push",
        .needs = access::write,
        .group = "Monitors",
        .summary = "Shows the address that a push monitor's job fetches, also with `/start`, "
                   "`/fail` or `/EXIT_CODE` behind it.",
        .answer = answering(200, push_address_resource()),
        .errors = {"not_owner"}},
       show},
      taking(get, "/api/push/:token", "Takes a push."),
      taking(post, "/api/push/:token", "Takes a push with a message."),
      taking(get, "/api/push/:token/:what", "Takes a job's start or end."),
      taking(post, "/api/push/:token/:what", "Takes a job's start or end with a message."),
  };
}

}  // namespace statushive::rest
