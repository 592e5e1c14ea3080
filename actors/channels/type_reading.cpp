// From TOML to channel types. Whatever passes here can be rendered and judged without a check.

#include <algorithm>
#include <initializer_list>

#include <boost/json/parse.hpp>
#include <re2/re2.h>
#include <toml++/toml.h>

#include "actors/channels/channel_type.hpp"
#include "actors/channels/common_settings.hpp"
#include "actors/channels/holes.hpp"
#include "proto/model/notifications/notification.hpp"
#include "proto/vocabulary/text.hpp"

namespace statushive::channels {
namespace {

using words = std::initializer_list<std::string_view>;

/// A node of the file, or the place where one is missing. What is wrong with it is thrown as
/// toml++ throws what is wrong with the syntax.
class declared {
 public:
  explicit declared(const toml::table& file) : node_(&file), near_(&file) {}

  explicit operator bool() const { return node_ != nullptr; }

  [[noreturn]] void refuse(const std::string& why) const {
    throw toml::parse_error((path_ + ' ' + why).c_str(), near_->source());
  }

  declared operator[](std::string_view name) const {
    auto inner = *this;
    inner.path_.append(path_.empty() ? "" : ".").append(name);
    inner.node_ = node_ == nullptr ? nullptr : table().get(name);
    if (inner) inner.near_ = inner.node_;
    return inner;
  }

  /// In the file's order.
  [[nodiscard]] std::vector<std::string> names() const {
    std::vector<std::string> all;
    if (node_ == nullptr) return all;
    for (const auto& member : table())
      all.emplace_back(member.first.str());
    std::ranges::stable_sort(
        all, {}, [&](const auto& name) { return table().get(name)->source().begin.line; });
    return all;
  }

  void allow_only(words known) const {
    for (const auto& name : names()) {
      if (std::ranges::count(known, name) == 0)
        (*this)[name].refuse("is unknown, known are " + listed(known));
    }
  }

  [[nodiscard]] const declared& needed() const {
    if (node_ == nullptr) refuse("is missing");
    return *this;
  }

  [[nodiscard]] std::string text() const { return value<std::string>({}, "text in quotes"); }
  [[nodiscard]] bool flag() const { return value<bool>(false, "true or false"); }

  [[nodiscard]] std::string pattern() const {
    if (const RE2 compiled(text(), RE2::Quiet); !compiled.ok())
      refuse("is no regular expression: " + compiled.error());
    return text();
  }

  template <class Words = words>
  [[nodiscard]] std::string one_of(const Words& known) const {
    if (node_ != nullptr && std::ranges::count(known, text()) == 0)
      refuse("is '" + text() + "', allowed are " + listed(known));
    return text();
  }

  [[nodiscard]] int64_t number(int64_t fallback, int64_t most) const {
    const auto given = value<int64_t>(fallback, "a whole number");
    if (node_ != nullptr && (given < 1 || given > most)) {
      refuse("is " + std::to_string(given) + ", allowed is 1 to " + std::to_string(most));
    }
    return given;
  }

  [[nodiscard]] std::chrono::milliseconds duration() const {
    int64_t count = 0;
    std::string unit;
    if (node_ != nullptr && !RE2::FullMatch(text(), R"((\d{1,5}) ?(ms|s|m))", &count, &unit)) {
      refuse("is '" + text() + "', allowed is a time such as 500ms, 3s or 2m");
    }
    return std::chrono::milliseconds(count * (unit == "m" ? 60'000 : unit == "s" ? 1000 : 1));
  }

  [[nodiscard]] std::vector<std::string> texts() const {
    std::vector<std::string> all;
    if (node_ == nullptr) return all;
    if (!node_->is_array()) refuse("must be a list");
    for (const auto& element : *node_->as_array()) {
      const auto one = scalar(element);
      all.push_back(text_of(&one));
    }
    return all;
  }

  [[nodiscard]] json::object scalars() const {
    json::object all;
    for (const auto& name : names())
      all[name] = (*this)[name].scalar(*table().get(name));
    return all;
  }

  /// A table, or JSON as text.
  [[nodiscard]] json::value tree() const {
    if (node_->is_table()) return scalars();
    json::error_code failed;
    auto parsed = json::parse(text(), failed);
    if (!parsed.is_structured())
      refuse("must be a JSON object or array" + (failed ? ": " + failed.message() : ""));
    return parsed;
  }

 private:
  template <class Words>
  static std::string listed(const Words& known) {
    std::string all;
    for (const auto one : known)
      all.append(all.empty() ? "" : ", ").append(one);
    return all;
  }

  [[nodiscard]] const toml::table& table() const {
    if (!node_->is_table()) refuse("must be a table");
    return *node_->as_table();
  }

  template <class T>
  T value(T fallback, const std::string& wanted) const {
    if (node_ == nullptr) return fallback;
    if (!node_->is<T>()) refuse("must be " + wanted);
    return node_->as<T>()->get();
  }

  [[nodiscard]] json::value scalar(const toml::node& of) const {
    if (of.is_integer()) return of.as_integer()->get();
    if (of.is_boolean()) return of.as_boolean()->get();
    if (!of.is_string()) refuse("may hold text, whole numbers, true and false");
    return json::string(of.as_string()->get());
  }

  const toml::node* node_;
  const toml::node* near_;
  std::string path_;
};

void check_name(const declared& at, const std::string& name) {
  if (!RE2::FullMatch(name, "[a-z][a-z0-9_]{0,39}"))
    at.refuse("needs a name of up to 40 small letters, digits and _");
}

channel_setting read_setting(const declared& at, const std::string& name) {
  check_name(at, name);
  at.allow_only({"kind", "required", "secret", "generate", "default", "choices", "example",
                 "description", "advanced", "check", "accept", "wanted", "usual", "warning",
                 "level", "level_if", "for", "replaces", "fills"});
  channel_setting setting;
  setting.name = name;
  const bool is_secret_text = at["kind"].text() == "secret";
  if (!is_secret_text)
    setting.kind =
        *enum_named<setting_kind>(at["kind"].needed().one_of(choice_names<setting_kind>));
  setting.fallback = at["default"].text();
  setting.is_required = at["required"].flag() && setting.fallback.empty();
  setting.is_generated = at["generate"].flag();
  setting.is_secret = at["secret"].flag() || is_secret_text || setting.is_generated;
  if (setting.kind == setting_kind::choice) setting.choices = at["choices"].needed().texts();
  setting.pattern = at["check"].pattern();
  setting.example = at["example"] ? at["example"].text() : setting.fallback;
  setting.description = at["description"].text();
  setting.is_advanced = at["advanced"] ? at["advanced"].flag() : !setting.is_required;
  setting.other_forms = at["accept"].pattern();
  setting.wanted = at["wanted"].text();
  setting.usual_pattern = at["usual"].pattern();
  setting.warning = at["warning"].text();
  setting.since_level = static_cast<uint32_t>(at["level"].number(1, 1000));
  setting.level_pattern = at["level_if"].pattern();
  setting.occasion = at["for"].one_of({"alert", "recovery"});
  setting.replaces = at["replaces"].text();
  setting.fills = at["fills"] ? at["fills"].one_of({"json", "query"}) : "json";
  return setting;
}

/// The patterns that values must match, by the values' names.
json::object read_condition(const declared& at, const channel_type& type) {
  json::object patterns;
  for (const auto& name : at.names()) {
    if (const auto mistake = mistake_in(json::value('{' + name + '}'), type)) at.refuse(*mistake);
    patterns[name] = at[name].pattern();
  }
  return patterns;
}

json::object read_request(const declared& at, const channel_type& type) {
  at.allow_only({"method", "url", "query", "headers", "basic", "json", "form", "encode", "add",
                 "like", "if", "take"});
  json::object request;
  for (const auto& name : at.names()) {
    const auto member = at[name];
    auto& value = request[name];
    if (name == "if") {
      value = read_condition(member, type);
      continue;
    }
    if (name == "json" || name == "add") {
      value = member.tree();
    } else if (name == "query" || name == "headers" || name == "form" || name == "take") {
      value = member.scalars();
    } else if (name == "encode") {
      value = member.one_of({"form", "query"});
    } else if (name == "like") {
      value = member.one_of(choice_names<notification_kind>);
    } else {
      value = name == "method" ? member.one_of({"POST", "PUT", "PATCH", "GET"}) : member.text();
    }
    if (const auto mistake = mistake_in(value, type)) member.refuse(*mistake);
  }
  return request;
}

json::object read_by_kind(const declared& at, const channel_type& type) {
  json::object all;
  for (const auto& name : at.names()) {
    if (!enum_named<notification_kind>(name) && name != "gathered_end")
      at[name].refuse("is no kind of message, such as up or test");
    all[name] = read_request(at[name], type);
  }
  return all;
}

json::object read_answer(const declared& at) {
  at.allow_only({"status", "text", "json", "error", "code", "wait", "wait_unit", "later", "gone",
                 "never", "no", "keep", "moved", "advice"});
  json::object answer;
  for (const auto& name : at.names()) {
    if (name == "json" || name == "keep" || name == "moved" || name == "advice") {
      answer[name] = at[name].scalars();
    } else if (name == "status" || name == "later" || name == "gone" || name == "never" ||
               name == "no") {
      auto& marks = answer[name].emplace_object();
      for (const auto& one : at[name].texts())
        marks[one] = true;
    } else {
      answer[name] = name == "wait_unit" ? at[name].one_of({"s", "ms"}) : at[name].text();
    }
  }
  return answer;
}

channel_type read_type(const declared& at, const std::string& name) {
  check_name(at, name);
  at.allow_only({"label", "repeat", "escape", "each", "refresh", "sign", "lead", "tickets",
                 "transport", "fields", "limit", "maps", "lookup", "send", "case", "on", "also",
                 "answer"});
  channel_type type;
  type.name = name;
  type.label = at["label"].needed().text();
  type.repeat = at["repeat"] ? at["repeat"].one_of({"merged", "replaced", "visible"}) : "visible";
  type.escape = at["escape"].one_of(
      {"entities", "html", "markdown", "discord", "mattermost", "rocket_chat", "inert"});
  type.is_signed = !at["sign"].one_of({"standard-webhooks"}).empty();
  type.manner = {static_cast<uint8_t>(at["lead"].number(0, 10)), at["tickets"].flag(),
                 std::chrono::ceil<std::chrono::seconds>(at["refresh"].duration()),
                 at["transport"].one_of({"http", "smtp"}) == "smtp"};
  if (at["lead"] && (type.manner.keeps_tickets || at["refresh"]))
    at["lead"].refuse("goes with neither tickets nor refresh");
  std::vector<std::string_view> lists;
  const auto settings = at["fields"].names();
  for (const auto& one : settings) {
    const auto kind = type.settings.emplace_back(read_setting(at["fields"][one], one)).kind;
    if (kind == setting_kind::emails || kind == setting_kind::phones) lists.emplace_back(one);
  }
  add_common_settings(type);
  type.each = at["each"].one_of(lists);
  const auto limit = at["limit"];
  limit.allow_only({"every", "burst", "bytes"});
  type.every = limit["every"].duration();
  type.burst = limit["burst"].number(1, 10'000);
  type.bytes_max = static_cast<size_t>(limit["bytes"].number(1 << 20, 1 << 20));
  if (type.manner.sends_mail) return type;
  for (const auto& one : at["maps"].names())
    type.maps[one] = at["maps"][one].scalars();
  if (!at["send"]["url"] || !(at["send"]["json"] || at["send"]["form"]))
    at["send"].refuse("needs url, and json or form");
  type.send = read_request(at["send"], type);
  if (at["lookup"] && (!at["lookup"]["url"] || !at["lookup"]["take"]))
    at["lookup"].refuse("needs url and take");
  type.lookup = read_request(at["lookup"], type);
  for (const auto& one : at["case"].names()) {
    if (!at["case"][one]["if"]) at["case"][one].refuse("needs if");
    type.cases[one] = read_request(at["case"][one], type);
  }
  type.on = read_by_kind(at["on"], type);
  type.also = read_by_kind(at["also"], type);
  type.answer = read_answer(at["answer"]);
  return type;
}

}  // namespace

result<void> read_types(std::string_view toml, const std::string& file, channel_types& into) {
  const auto wrong = [&](size_t line, std::string_view why) {
    return error(errc::invalid_argument, "invalid_option",
                 file + ':' + std::to_string(line) + ": " + std::string(why));
  };
  if (!is_utf8(toml) || toml.find('\0') != toml.npos)
    return wrong(1, "the file's encoding is not UTF-8; save it as that");
  try {
    const auto parsed = toml::parse(toml);
    const declared all(parsed);
    for (const auto& name : all.names())
      into[name] = read_type(all[name], name);
    return {};
  } catch (const toml::parse_error& mistake) {
    return wrong(mistake.source().begin.line, mistake.description());
  }
}

}  // namespace statushive::channels
