#include "actors/channels/answers.hpp"

#include <algorithm>
#include <cctype>
#include <charconv>
#include <cmath>

#include <boost/json/parse.hpp>
#include <curl/curl.h>

#include "proto/vocabulary/text.hpp"

namespace statushive::channels {
namespace {

constexpr size_t kept_bytes_max = 256;

std::optional<double> number_in(std::string_view text) {
  double number = 0;
  const auto* end = text.data() + text.size();
  const auto read = std::from_chars(text.data(), end, number);
  if (read.ec != std::errc() || read.ptr != end || !std::isfinite(number)) return {};
  return number;
}

bool is_in_word(char c) {
  return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '_';
}

/// An answer, read by a type's declaration.
class answer_reader {
 public:
  answer_reader(const json::object& rules, const provider_answer& answer)
      : rules_(rules),
        answer_(answer),
        text_(trimmed(answer.body)),
        status_(std::to_string(answer.status)) {
    json::error_code failed;
    document_ = json::parse(answer.body, failed);
  }

  [[nodiscard]] bool is_yes() const {
    const bool has_status = rules_.contains("status")
                                ? object_in(rules_, "status").contains(status_)
                                : answer_.status / 100 == 2;
    if (!has_status || (rules_.contains("text") && rules_.at("text") != text_)) return false;
    return !is_listed("no") &&
           std::ranges::all_of(object_in(rules_, "json"), [&](const auto& wanted) {
             const auto* found = at(wanted.key());
             return found != nullptr && *found == wanted.value();
           });
  }

  [[nodiscard]] std::string words() const {
    auto said = named("error");
    return said.empty() ? text_of(&text_) : said;
  }

  [[nodiscard]] bool is_listed(std::string_view list) const {
    return std::ranges::any_of(object_in(rules_, list),
                               [&](const auto& mark) { return has_mark(mark.key()); });
  }

  /// What the type advises the user to do about this answer, in brackets; may be empty.
  [[nodiscard]] std::string advice() const {
    for (const auto& one : object_in(rules_, "advice")) {
      if (has_mark(one.key())) return " (" + text_of(&one.value()) + ')';
    }
    return {};
  }

  [[nodiscard]] json::object values(std::string_view which) const {
    json::object all;
    for (const auto& one : object_in(rules_, which)) {
      const auto* found = at(text_of(&one.value()));
      const auto bytes = text_of(found).size();
      if (bytes > 0 && bytes <= kept_bytes_max) all[one.key()] = *found;
    }
    return all;
  }

  /// Retry-After is seconds or a date (RFC 9110, 10.2.3); the body's word is more exact.
  [[nodiscard]] std::optional<std::chrono::milliseconds> wait(timestamp now) const {
    auto seconds = number_in(named("wait"));
    if (seconds && text_in(rules_, "wait_unit") == "ms") *seconds /= 1000;
    if (!seconds) seconds = number_in(answer_.retry_after);
    if (const auto date = seconds ? -1 : curl_getdate(answer_.retry_after.c_str(), nullptr);
        date >= 0) {
      seconds = static_cast<double>(date) - static_cast<double>(to_ms(now)) / 1000;
    }
    if (!seconds) return {};
    return std::chrono::milliseconds(std::llround(std::clamp(*seconds, 1.0, 3600.0) * 1000));
  }

 private:
  /// A mark is a status, a code, `/POINTER=VALUE`, or the beginning of the provider's words.
  [[nodiscard]] bool has_mark(std::string_view mark) const {
    const auto said = words();
    if (mark == status_ || mark == named("code") || mark == said) return true;
    if (const auto equals = mark.find('='); mark.starts_with('/') && equals != mark.npos)
      return text_of(at(mark.substr(0, equals))) == mark.substr(equals + 1);
    if (mark.empty() || number_in(mark) || !said.starts_with(mark)) return false;
    return !is_in_word(mark.back()) || !is_in_word(said[mark.size()]);
  }

  /// RFC 6901, but the empty pointer is the body as text.
  [[nodiscard]] const json::value* at(std::string_view pointer) const {
    json::error_code failed;
    return pointer.empty() ? &text_ : document_.find_pointer(pointer, failed);
  }
  [[nodiscard]] std::string named(std::string_view what) const {
    return rules_.contains(what) ? text_of(at(text_in(rules_, what))) : std::string();
  }

  const json::object& rules_;
  const provider_answer& answer_;
  const json::value text_;
  const std::string status_;
  json::value document_;
};

}  // namespace

verdict judge(const channel_type& type, const provider_answer& answer, timestamp now) {
  using enum delivery_outcome;
  const auto status = answer.status;
  if (status == 0) return {.words = answer.body, .is_outage = true};
  const answer_reader read(type.answer, answer);
  if (read.is_yes()) return {.outcome = delivered, .status = status, .values = read.values("keep")};
  verdict found{.outcome = refused,
                .status = status,
                .words = read.words() + read.advice(),
                .values = read.values("moved")};
  if (status / 100 == 3)
    found.words = "a redirect, which is not followed: give the address that it leads to";
  if (!found.values.empty()) {
    found.outcome = moved;
  } else if (read.is_listed("never")) {
    found.is_sure = true;
  } else if (read.is_listed("gone") || status == 410) {
    found.outcome = gone;
    found.is_sure = true;
  } else if (read.is_listed("later") || status == 408 || status == 425 || status == 429 ||
             status >= 500) {
    found.outcome = later;
    found.wait = read.wait(now);
    found.is_outage = status != 429 && !found.wait;
  } else if (status == 401 || status == 403 || status == 404) {
    found.outcome = gone;  // Or a proxy is under repair.
  }
  return found;
}

verdict judge_lookup(const channel_type& type, const provider_answer& answer, timestamp now) {
  if (answer.status / 100 != 2) return judge(type, answer, now);
  const answer_reader read(type.lookup, answer);
  auto values = read.values("take");
  if (values.size() < object_in(type.lookup, "take").size())
    return {.outcome = delivery_outcome::refused, .status = answer.status, .words = read.words()};
  return {
      .outcome = delivery_outcome::delivered, .status = answer.status, .values = std::move(values)};
}

verdict judge_mail(const provider_answer& answer) {
  using enum delivery_outcome;
  const auto status = answer.status;
  verdict found{.status = status, .words = answer.body};
  if (status / 100 == 2) {
    found.outcome = delivered;
  } else if (status == 0 || status / 100 == 4) {
    found.is_outage = status == 0 || status == 421 || !answer.is_about_recipient;
  } else {
    found.outcome = answer.is_about_recipient && status != 530 ? refused : gone;
  }
  if (answer.body.find("5.7.30") != std::string::npos)
    found.words += " (set oauth_url, oauth_client and oauth_secret in place of password)";
  return found;
}

}  // namespace statushive::channels
