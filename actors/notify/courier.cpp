#include "actors/notify/courier.hpp"

#include <algorithm>
#include <functional>

#include <boost/json/serialize.hpp>

#include "actors/channels/common_settings.hpp"
#include "actors/channels/safe_text.hpp"
#include "actors/channels/settings.hpp"
#include "actors/notify/retry_schedule.hpp"
#include "actors/notify/secret_masker.hpp"

namespace statushive::notify {

using namespace channels;
using namespace std::chrono_literals;

/// What one attempt works with, and what it finds beside its verdict.
struct courier::attempt {
  transport& by;
  uint32_t parts_done = 0;
  route way = {};
  secret_masker secrets = {};
  bool shows_repeats = false;  ///< People see a repeat as a second message.
  bool may_be_doubled = false;
  std::string blocked_address = {};

  /// Takes the route and the secrets from the channel's settings.
  [[nodiscard]] result<void> prepare(const envelope& what, const channel_type& type,
                                     const json::object& settings) {
    // Only some mailboxes merge copies by their Message-ID.
    shows_repeats = type.repeat == "visible" || type.manner.sends_mail;
    secrets.add_settings(type, settings);
    way.policy = what.policy;
    way.is_test = what.message.kind == notification_kind::test;
    way.ca_certificate = common_setting(type, settings, "ca_certificate");
    way.skips_verification = common_setting(type, settings, "skip_verification") == "true";
    auto chosen = choose_proxy(way, common_setting(type, settings, "proxy"), what.cluster_proxy);
    if (way.proxy) secrets.add_login(way.proxy->user, way.proxy->password);
    return chosen;
  }

  [[nodiscard]] transport_answer request(const http_request& what) {
    if (const auto login = what.headers.find("authorization"); login != what.headers.end())
      secrets.add_header(login->second);
    return by.request(what, way);
  }

  /// One recipient's trouble keeps nothing from the others, and none that confirmed gets the
  /// message twice. Parts behind the recipients' follow only a message that got through.
  [[nodiscard]] verdict send_parts(size_t count, size_t recipients,
                                   const std::function<transport_answer(size_t)>& send_part,
                                   const std::function<verdict(const provider_answer&)>& judged) {
    using enum delivery_outcome;
    verdict success{.outcome = delivered};
    std::optional<verdict> failure;
    for (size_t i = 0; i < count && (i < recipients || parts_done != 0); ++i) {
      if ((parts_done >> i & 1) != 0) continue;
      const auto answer = send_part(i);
      auto one = judged(answer);
      blocked_address = answer.blocked_address;
      // The repeats of such a part are few, so the others must not wait for it.
      const bool is_unconfirmed = answer.may_have_arrived && shows_repeats && i < recipients;
      may_be_doubled |= is_unconfirmed;
      if ((one.is_outage && !is_unconfirmed) || one.wait) return one;
      if (one.outcome == delivered) {
        parts_done |= 1u << i;
        success = std::move(one);
      } else if (!failure || one.outcome == later) {
        failure = std::move(one);
      }
    }
    if (failure && (parts_done == 0 || failure->outcome == later)) return *failure;
    if (failure) success.words = "not for all: " + failure->words;
    return success;
  }
};

delivery courier::deliver(const envelope& what, transport& by) {
  const auto began = with_.time.steady_now();
  const auto& message = what.message;
  attempt state{by, message.parts_done};
  delivery made;
  auto& [report, found] = made;
  found = send(what, state);
  found.words = state.secrets.masked(found.words);
  auto words = fitted(one_line(found.words), markup::none, {attempt_words_max, true});
  const bool is_delivered = found.outcome == delivery_outcome::delivered;
  if (words.empty() && !is_delivered) words = "HTTP " + std::to_string(found.status);
  report.id = message.id;
  report.parts_done = state.parts_done;
  report.attempt = {with_.time.now(),
                    with_.self,
                    found.outcome,
                    found.status,
                    std::move(words),
                    std::chrono::ceil<std::chrono::milliseconds>(with_.time.steady_now() - began),
                    std::move(state.blocked_address)};
  report.may_have_arrived = state.may_be_doubled;
  report.hands_over = may_be_this_node(message, found);
  report.is_probe = !what.to.broken.empty();
  if (is_delivered && !found.values.empty()) report.kept.text = json::serialize(found.values);
  if (const auto pause = pause_after(message, found, state.may_be_doubled, with_.random))
    report.retry_at = report.attempt.at + *pause;
  return made;
}

verdict courier::send(const envelope& what, attempt& state) {
  const auto known = with_.types.find(what.to.type);
  if (known == with_.types.end())
    return {.words = "this node has no channel type " + what.to.type, .is_outage = true};
  const auto& type = known->second;
  const auto settings = open_settings(what.to, with_.key);
  if (!settings) return {.outcome = delivery_outcome::gone, .words = settings.failure().message()};
  if (auto ready = state.prepare(what, type, *settings); !ready)
    return {.outcome = delivery_outcome::gone, .words = ready.failure().message()};
  auto values = values_of(
      what, type, with_.public_url.empty() ? what.to.server_address : with_.public_url, with_.key);
  if (what.message.is_plain) make_plain(values);
  if (!type.manner.sends_mail) return send_requests(type, *settings, std::move(values), state);
  const auto recipients =
      what.recipient.empty() ? recipients_in(type, *settings) : std::vector{what.recipient};
  return state.send_parts(
      recipients.size(), recipients.size(),
      [&](size_t i) { return send_mail(*settings, values, recipients[i], state); }, judge_mail);
}

verdict courier::send_requests(const channel_type& type, json::object settings, json::object values,
                               attempt& state) const {
  if (const auto lookup = lookup_for(type, settings)) {
    const auto answer = state.request(*lookup);
    state.blocked_address = answer.blocked_address;
    auto found = judge_lookup(type, answer, with_.time.now());
    if (found.outcome != delivery_outcome::delivered) return found;
    for (const auto& one : found.values)
      settings[one.key()] = one.value();
  }
  auto requests = requests_for(type, settings, values, with_.time.now());
  if (requests.front().body.size() > type.bytes_max) {
    make_plain(values);
    requests = requests_for(type, settings, values, with_.time.now());
  }
  return state.send_parts(
      requests.size(), recipients_in(type, settings).size(),
      [&](size_t i) { return state.request(requests[i]); },
      [&](const provider_answer& answer) { return judge(type, answer, with_.time.now()); });
}

transport_answer courier::send_mail(const json::object& settings, const json::object& values,
                                    const std::string& to, attempt& state) {
  auto server = mail_server_in(settings);
  if (!server) return {{.body = server.failure().message()}};
  state.secrets.add_login(server->user, server->password);
  const auto content = mail_for(values, server->from, to);
  if (!settings.contains("oauth_url")) return state.by.mail(*server, to, content, state.way);
  transport_answer answer{{.status = 535}};
  // A token may be revoked before its time.
  for (int tries = 0; tries < 2 && answer.status == 535; ++tries) {
    answer = token_for(settings, server->token, state);
    if (answer.status != 200) break;
    server->token = answer.body;
    state.secrets.add(server->token);
    answer = state.by.mail(*server, to, content, state.way);
  }
  return answer;
}

/// RFC 6749, 4.4.
transport_answer courier::token_for(const json::object& settings, const std::string& refused,
                                    attempt& state) {
  const auto scope = text_in(settings, "oauth_scope");
  const http_request asked{
      .url = text_in(settings, "oauth_url"),
      .headers = {{"content-type", "application/x-www-form-urlencoded"}},
      .body = form_encoded(json::object{
          {"grant_type", "client_credentials"},
          {"client_id", text_in(settings, "oauth_client")},
          {"client_secret", text_in(settings, "oauth_secret")},
          {"scope", scope.empty() ? "https://outlook.office365.com/.default" : scope}})};
  const auto name = asked.url + ' ' + asked.body;
  const auto now = with_.time.steady_now();
  {
    const std::lock_guard lock(mutex_);
    std::erase_if(tokens_, [&](const auto& one) {
      return one.second.good_until <= now || one.second.text == refused;
    });
    if (tokens_.contains(name)) return {{.status = 200, .body = tokens_.at(name).text}};
  }
  // The setting skip_verification is about the mail server, and not about the token's issuer.
  auto to_issuer = state.way;
  to_issuer.skips_verification = false;
  const auto answer = state.by.request(asked, to_issuer);
  const auto granted = parsed_object(answer.body);
  const auto token = text_in(granted, "access_token");
  if (answer.status != 200 || token.empty()) {
    for (const auto* member : {"access_token", "refresh_token", "id_token"})
      state.secrets.add(text_in(granted, member));
    const bool is_refused = answer.status == 400 || answer.status == 401;
    return {{.status = static_cast<uint16_t>(is_refused ? 535 : 0),
             .body = "no OAuth token: " + answer.body},
            false,
            answer.blocked_address};
  }
  const std::chrono::seconds life(
      std::clamp(std::strtol(text_in(granted, "expires_in").c_str(), nullptr, 10), 0L, 3600L));
  const std::lock_guard lock(mutex_);
  tokens_[name] = {token, now + life - 5min};
  return {{.status = 200, .body = token}};
}

}  // namespace statushive::notify
