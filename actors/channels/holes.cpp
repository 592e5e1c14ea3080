#include "actors/channels/holes.hpp"

#include <algorithm>
#include <array>
#include <functional>

#include <boost/json/array.hpp>
#include <re2/re2.h>

#include "actors/channels/safe_text.hpp"

namespace statushive::channels {
namespace {

constexpr auto peoples_values = std::to_array<std::string_view>(
    {"title", "text", "monitor.name", "monitor.url", "monitor.tags", "monitor.description",
     "first.name", "reason", "item.name", "item.value"});
constexpr auto own_values = std::to_array<std::string_view>({"kind",
                                                             "type",
                                                             "severity",
                                                             "monitor.id",
                                                             "link",
                                                             "ack",
                                                             "action",
                                                             "thread",
                                                             "key",
                                                             "at",
                                                             "since",
                                                             "until",
                                                             "event",
                                                             "to",
                                                             "tone",
                                                             "color",
                                                             "color.number",
                                                             "sign",
                                                             "loudness",
                                                             "has_end",
                                                             "state",
                                                             "began",
                                                             "ended",
                                                             "duration",
                                                             "first.severity",
                                                             "button",
                                                             "bare_link",
                                                             "monitor.link",
                                                             "monitor.button",
                                                             "monitor.action",
                                                             "sms",
                                                             "sms.alphabet"});
constexpr auto filter_names = std::to_array<std::string_view>(
    {"cut", "cutb", "line", "digits", "unix", "fence", "raw", "space", "words"});
constexpr auto markups = names_table<markup>({{markup::entities, "entities"},
                                              {markup::html, "html"},
                                              {markup::markdown, "markdown"},
                                              {markup::discord, "discord"},
                                              {markup::mattermost, "mattermost"},
                                              {markup::rocket_chat, "rocket_chat"},
                                              {markup::inert, "inert"}});
constexpr std::string_view each_mark = "$each";

struct hole {
  std::string before;  ///< The text up to it.
  std::string name;
  std::string if_missing;  ///< `?`, `!` or nothing.
  std::vector<std::pair<std::string, size_t>> filters;
};

/// Takes the next one, and what stands before it, off the text.
std::optional<hole> next_hole(re2::StringPiece& text) {
  static const RE2 whole(
      R"((?s)(.*?)\{([a-z_][a-z0-9_.]*)([?!]?)((?:\|[a-z0-9_]+(?::\d{1,7})?)*)\})");
  static const RE2 filter(R"(\|([a-z0-9_]+):?(\d*))");
  hole found;
  re2::StringPiece filters;
  if (!RE2::Consume(&text, whole, &found.before, &found.name, &found.if_missing, &filters))
    return {};
  for (std::string name, number; RE2::Consume(&filters, filter, &name, &number);)
    found.filters.emplace_back(name, number.empty() ? SIZE_MAX : std::stoul(number));
  return found;
}

json::array words_in(const std::string& text) {
  static const RE2 next(R"(([^\s,]+))");
  json::array all;
  re2::StringPiece rest(text);
  for (std::string word; RE2::FindAndConsume(&rest, next, &word);)
    all.emplace_back(word);
  return all;
}

class hole_check {
 public:
  explicit hole_check(const channel_type& type) : type_(type) {}

  std::optional<std::string> mistake;

  void look(const json::value& tree, bool is_repeated) {
    if (tree.is_string()) look_at(tree.get_string());
    if (tree.is_array()) {
      for (const auto& element : tree.get_array())
        look(element, is_repeated);
    }
    if (!tree.is_object()) return;
    const bool repeats = tree.get_object().contains(each_mark);
    if (repeats && (is_repeated || tree.at(each_mark) != "facts"))
      mistake = "may have $each only of facts, and none in another";
    for (const auto& member : tree.get_object()) {
      if (repeats) look_at(member.key());
      look(member.value(), is_repeated || repeats);
    }
  }

 private:
  void look_at(std::string_view text) {
    re2::StringPiece rest(text.data(), text.size());
    while (const auto one = next_hole(rest)) {
      const auto is_meant = [&](const auto& setting) {
        return one->name == "channel." + setting.name;
      };
      const bool is_known = std::ranges::count(peoples_values, one->name) > 0 ||
                            std::ranges::count(own_values, one->name) > 0 ||
                            one->name.starts_with("kept.") ||
                            std::ranges::any_of(type_.settings, is_meant);
      if (!is_known)
        mistake = "has {" + one->name + "}, which is no value such as {title}, {text} or {link}";
      for (const auto& [name, number] : one->filters) {
        if (std::ranges::count(filter_names, name) > 0 || markups.find(name) ||
            type_.maps.contains(name))
          continue;
        mistake = "has |" + name + ", which is no filter such as |cut:100 or |html, and no map";
      }
      if (++holes_ > holes_max) mistake = "has more than " + std::to_string(holes_max) + " holes";
    }
  }

  const channel_type& type_;
  size_t holes_ = 0;
};

/// What a part of the tree became. `left_out` is the mark of a hole in it that had no value.
struct filling {
  json::value value;
  char left_out = 0;
};

class hole_filler {
 public:
  hole_filler(const channel_type& type, const json::object& values, hole_place place)
      : type_(type), values_(values), place_(place) {}

  filling fill(const json::value& tree, bool is_root = false) {
    if (tree.is_string()) return fill_text(tree.get_string());
    if (tree.is_array()) return fill_array(tree.get_array());
    if (!tree.is_object()) return {tree};
    json::object made;
    bool is_whole = true;
    repeat(tree, [&] { is_whole &= fill_members(tree.get_object(), made); });
    if (!is_whole && !is_root) return {nullptr, '!'};
    if (made.empty() && !tree.get_object().empty()) return {nullptr, '?'};
    return {std::move(made)};
  }

 private:
  /// Once, or for each fact where the tree asks for that.
  void repeat(const json::value& tree, const std::function<void()>& once) {
    if (item_ != nullptr || !tree.is_object() || !tree.get_object().contains(each_mark))
      return once();
    for (const auto& fact : object_in(values_, "facts")) {
      item_ = &fact;
      once();
    }
    item_ = nullptr;
  }

  bool fill_members(const json::object& from, json::object& into) {
    bool is_whole = true;
    for (const auto& member : from) {
      if (member.key() == each_mark) continue;
      auto one = fill(member.value());
      is_whole &= one.left_out != '!';
      const auto name = from.contains(each_mark) ? fill_text(member.key()).value : member.key();
      if (one.left_out == 0) into[text_of(&name)] = std::move(one.value);
    }
    return is_whole;
  }

  filling fill_array(const json::array& from) {
    json::array made;
    for (const auto& element : from) {
      repeat(element, [&] {
        if (auto one = fill(element); one.left_out == 0) made.push_back(std::move(one.value));
      });
    }
    if (made.empty() && !from.empty()) return {nullptr, '?'};
    return {std::move(made)};
  }

  filling fill_text(std::string_view text) {
    std::string made;
    re2::StringPiece rest(text.data(), text.size());
    for (bool is_first = true; const auto one = next_hole(rest); is_first = false) {
      const bool begins = is_first && one->before.empty();
      const bool is_all = begins && rest.empty();
      auto value = value_of(one->name);
      const bool is_missing = value.is_null() || value == "";
      if (is_missing && (one->if_missing == "!" || (one->if_missing == "?" && is_all)))
        return {nullptr, one->if_missing.front()};
      value = filtered(*one, is_missing ? json::value("") : value, begins);
      if (is_all) return {std::move(value)};
      made += one->before + text_of(&value);
      // People end a server's address with a slash, or do not.
      if (place_ == hole_place::url && made.ends_with('/') && rest.starts_with("/"))
        made.pop_back();
    }
    return {json::string(made.append(rest.begin(), rest.end()))};
  }

  [[nodiscard]] json::value value_of(const std::string& name) const {
    if (item_ != nullptr && name == "item.name") return item_->key();
    if (item_ != nullptr && name == "item.value") return item_->value();
    const auto* found = values_.if_contains(name);
    return found == nullptr ? json::value() : *found;
  }

  [[nodiscard]] static json::value converted(const std::string& filter, json::value value) {
    auto text = text_of(&value);
    if (filter == "line") return json::string(one_line(text));
    if (filter == "unix") return to_ms(parse_time(text).value_or(timestamp())) / 1000;
    if (filter == "digits") {
      std::erase_if(text, [](char c) { return c < '0' || c > '9'; });
      return json::string(text);
    }
    if (filter == "space") return json::string(text.empty() ? text : text + ' ');
    if (filter == "words") return words_in(text);
    return value;
  }

  [[nodiscard]] json::value mapped(const std::string& name, json::value value) const {
    const auto text = text_of(&value);
    const auto& map = object_in(type_.maps, name);
    const auto* word = map.contains(text) ? &map.at(text) : map.if_contains("*");
    if (word != nullptr) return *word;
    return value;
  }

  [[nodiscard]] json::value filtered(const hole& one, json::value value, bool begins) const {
    const bool is_peoples = std::ranges::count(peoples_values, one.name) > 0;
    auto in = is_peoples && place_ == hole_place::body
                  ? markups.find(type_.escape).value_or(markup::none)
                  : markup::none;
    length_limit limit;
    bool is_fenced = false;
    bool is_encoded = place_ == hole_place::url && !begins;
    for (const auto& [name, number] : one.filters) {
      if (type_.maps.contains(name)) {
        value = mapped(name, std::move(value));
        continue;
      }
      if (name == "cut" || name == "cutb") limit = {number, name == "cutb"};
      in = name == "raw" ? markup::none : markups.find(name).value_or(in);
      is_fenced |= name == "fence";
      is_encoded &= name != "raw";
      value = converted(name, std::move(value));
    }
    if (!value.is_string()) return value;
    auto text = text_of(&value);
    const bool has_lines = one.name == "text" || one.name == "monitor.description";
    if (is_peoples) text = has_lines ? cleaned(text) : one_line(text);
    text = fitted(text, in, limit);
    if (is_fenced) text = fenced(text);
    return json::string(is_encoded ? url_encoded(text) : text);
  }

  const channel_type& type_;
  const json::object& values_;
  const hole_place place_;
  const json::key_value_pair* item_ = nullptr;  ///< Within `$each`.
};

}  // namespace

std::optional<std::string> mistake_in(const json::value& tree, const channel_type& type) {
  hole_check check(type);
  check.look(tree, false);
  return check.mistake;
}

json::value filled(const json::value& tree, const channel_type& type, const json::object& values,
                   hole_place place) {
  return hole_filler(type, values, place).fill(tree, true).value;
}

}  // namespace statushive::channels
