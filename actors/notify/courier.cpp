#include "actors/notify/courier.hpp"

#include <algorithm>
#include <array>
#include <functional>

#include <boost/json/serialize.hpp>

#include "actors/channels/safe_text.hpp"
#include "actors/channels/settings.hpp"

namespace statushive::notify {
namespace {

using namespace channels;
using namespace std::chrono_literals;

/// Early tries matter most: a line that switches over is back in seconds.
constexpr auto back_off =
    std::to_array<std::chrono::milliseconds>({2s, 5s, 10s, 20s, 30s, 1min, 2min, 5min, 10min});

/// One recipient's trouble keeps nothing from the others, and none gets the message twice. Parts
/// behind the recipients' follow only a message that got through.
verdict send_parts(size_t count, size_t recipients, uint32_t& done,
                   const std::function<verdict(size_t)>& send) {
  using enum delivery_outcome;
  verdict success{.outcome = delivered};
  std::optional<verdict> failure;
  for (size_t i = 0; i < count && (i < recipients || done != 0); ++i) {
    if ((done >> i & 1) != 0) continue;
    auto one = send(i);
    if (one.is_outage || one.wait) return one;
    if (one.outcome == delivered) {
      done |= 1u << i;
      success = std::move(one);
    } else if (!failure || one.outcome == later) {
      failure = std::move(one);
    }
  }
  if (failure && (done == 0 || failure->outcome == later)) return *failure;
  if (failure) success.words = "not for all: " + failure->words;
  return success;
}

}  // namespace

delivery courier::deliver(const envelope& what, transport& by) {
  const auto began = with_.time.steady_now();
  delivery made;
  auto& [report, found] = made;
  report.id = what.message.id;
  report.parts_done = what.message.parts_done;
  found = send(what, by, report.parts_done);
  auto words = fitted(one_line(found.words), markup::none, {attempt_words_max, true});
  const bool is_delivered = found.outcome == delivery_outcome::delivered;
  if (words.empty() && !is_delivered) words = "HTTP " + std::to_string(found.status);
  report.attempt = {with_.time.now(),
                    with_.self,
                    found.outcome,
                    found.status,
                    std::move(words),
                    std::chrono::ceil<std::chrono::milliseconds>(with_.time.steady_now() - began)};
  if (is_delivered && !found.values.empty()) report.kept.text = json::serialize(found.values);
  if (const auto pause = pause_after(what.message, found))
    report.retry_at = report.attempt.at + *pause;
  return made;
}

verdict courier::send(const envelope& what, transport& by, uint32_t& parts_done) {
  const auto known = with_.types.find(what.to.type);
  if (known == with_.types.end())
    return {.words = "this node has no channel type " + what.to.type, .is_outage = true};
  const auto& type = known->second;
  const auto settings = open_settings(what.to, with_.key);
  if (!settings) return {.outcome = delivery_outcome::gone, .words = settings.failure().message()};
  auto values = values_of(
      what, with_.public_url.empty() ? what.to.server_address : with_.public_url, with_.key);
  if (what.message.is_plain) make_plain(values);
  const auto recipients =
      what.recipient.empty() ? recipients_in(type, *settings) : std::vector{what.recipient};
  verdict found;
  if (type.manner.sends_mail) {
    found = send_parts(recipients.size(), recipients.size(), parts_done, [&](size_t i) {
      return judge_mail(send_mail(*settings, values, recipients[i], what.policy, by));
    });
  } else {
    auto requests = requests_for(type, *settings, values, with_.time.now());
    if (requests.front().body.size() > type.bytes_max) {
      make_plain(values);
      requests = requests_for(type, *settings, values, with_.time.now());
    }
    found = send_parts(requests.size(), recipients.size(), parts_done, [&](size_t i) {
      const auto answer = by.request(requests[i], what.policy);
      return judge(type, answer, with_.time.now());
    });
  }
  found.words = without_secrets(std::move(found.words), type, *settings);
  return found;
}

provider_answer courier::send_mail(const json::object& settings, const json::object& values,
                                   const std::string& to, const address_policy& policy,
                                   transport& by) {
  auto server = mail_server_in(settings);
  if (!server) return {.body = server.failure().message()};
  const auto content = mail_for(values, server->from, to);
  if (!settings.contains("oauth_url")) return by.mail(*server, to, content, policy);
  provider_answer answer{.status = 535};
  // A token may be revoked before its time.
  for (int tries = 0; tries < 2 && answer.status == 535; ++tries) {
    answer = token_for(settings, server->token, policy, by);
    if (answer.status != 200) break;
    server->token = answer.body;
    answer = by.mail(*server, to, content, policy);
  }
  return answer;
}

/// RFC 6749, 4.4.
provider_answer courier::token_for(const json::object& settings, const std::string& refused,
                                   const address_policy& policy, transport& by) {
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
    if (tokens_.contains(name)) return {.status = 200, .body = tokens_.at(name).text};
  }
  const auto answer = by.request(asked, policy);
  const auto granted = parsed_object(answer.body);
  const auto token = text_in(granted, "access_token");
  if (answer.status != 200 || token.empty()) {
    const bool is_refused = answer.status == 400 || answer.status == 401;
    return {.status = static_cast<uint16_t>(is_refused ? 535 : 0),
            .body = "no OAuth token: " + answer.body};
  }
  const std::chrono::seconds life(
      std::clamp(std::strtol(text_in(granted, "expires_in").c_str(), nullptr, 10), 0L, 3600L));
  const std::lock_guard lock(mutex_);
  tokens_[name] = {token, now + life - 5min};
  return {.status = 200, .body = token};
}

std::optional<std::chrono::milliseconds> courier::pause_after(const notification& message,
                                                              const verdict& found) {
  using enum delivery_outcome;
  const bool is_again =
      !message.attempts.empty() && message.attempts.back().outcome == found.outcome;
  if (found.outcome == delivered || found.is_sure) return {};
  if (found.outcome == refused) return message.is_plain ? std::nullopt : std::optional(0ms);
  if (found.outcome == gone) return is_again ? std::nullopt : std::optional(60s);
  if (found.wait) return found.wait;
  std::array<uint8_t, 1> chance{};
  with_.random.fill(chance);
  return back_off.at(std::min<size_t>(message.attempt_count, back_off.size() - 1)) *
         (80 + chance[0] * 40 / 255) / 100;
}

}  // namespace statushive::notify
