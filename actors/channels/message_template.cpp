#include "actors/channels/message_template.hpp"

#include <algorithm>
#include <array>
#include <vector>

#include <re2/re2.h>

#include "actors/channels/channel_type.hpp"
#include "actors/channels/safe_text.hpp"
#include "proto/vocabulary/text.hpp"

namespace statushive::channels {
namespace {

constexpr size_t placeholders_max = 50;
constexpr auto placeholders = std::to_array<std::string_view>(
    {"title", "text", "state", "sign", "type", "severity", "reason", "began", "ended", "duration",
     "link", "monitor.name", "monitor.url", "monitor.tags", "monitor.description", "monitor.link",
     "monitor.id"});

/// Literal text, and the placeholder that follows it, if any.
struct template_part {
  std::string text;
  std::string name;
  length_limit limit;
  bool is_one_line = false;
};

struct parsed_template {
  std::vector<template_part> parts;
  std::optional<std::string> mistake;
};

std::string known_placeholders() {
  std::string all;
  for (const auto name : placeholders)
    all.append(all.empty() ? "{" : ", {").append(name).append("}");
  return all;
}

/// Reads what stands between the braces. Returns the advice to give if it is wrong.
std::optional<std::string> read_placeholder(std::string_view inside, template_part& into) {
  const auto bar = std::min(inside.find('|'), inside.size());
  into.name = trimmed(inside.substr(0, bar));
  if (std::ranges::count(placeholders, into.name) == 0)
    return "which is no placeholder; the placeholders are " + known_placeholders();
  static const RE2 filter(R"(\| *(?:(line)|cut:([1-9]\d{0,4})) *)");
  re2::StringPiece rest(inside.data() + bar, inside.size() - bar);
  for (std::string line, most; RE2::Consume(&rest, filter, &line, &most);) {
    into.is_one_line |= !line.empty();
    if (!most.empty()) into.limit.most = std::stoul(most);
  }
  if (!rest.empty()) return "whose filter is unknown; the filters are |cut:100 and |line";
  return {};
}

parsed_template parse(std::string_view text) {
  parsed_template made{{template_part()}, {}};
  const auto refuse = [&](size_t at, const std::string& what, const std::string& why) {
    return parsed_template{{},
                           "has " + what + " at character " +
                               std::to_string(utf8_characters(text.substr(0, at)) + 1) + ", " +
                               why};
  };
  for (size_t at = 0; at < text.size(); ++at) {
    auto& part = made.parts.back();
    const auto rest = text.substr(at);
    if (rest.starts_with("\\{") || rest.starts_with("\\\\") || rest.starts_with("\\n")) {
      part.text += text[++at] == 'n' ? '\n' : text[at];
      continue;
    }
    if (text[at] != '{') {
      part.text += text[at];
      continue;
    }
    if (rest.starts_with("{{")) return refuse(at, "{{", "but a placeholder has single braces");
    const auto end = rest.find_first_of("{}\n", 1);
    if (end == rest.npos || rest[end] != '}')
      return refuse(at, "a {", "which is not closed; write \\{ for the brace itself");
    if (const auto why = read_placeholder(rest.substr(1, end - 1), part))
      return refuse(at, fitted(rest.substr(0, end + 1), markup::none, {40}), *why);
    if (made.parts.size() > placeholders_max) {
      return refuse(at, "one placeholder too many",
                    "allowed are " + std::to_string(placeholders_max));
    }
    made.parts.emplace_back();
    at += end;
  }
  return made;
}

}  // namespace

std::optional<std::string> mistake_in_template(std::string_view text) {
  return parse(text).mistake;
}

std::string filled_template(std::string_view text, const json::object& values) {
  std::string made;
  for (const auto& part : parse(text).parts) {
    made += part.text;
    if (part.name.empty()) continue;
    const auto value = text_in(values, part.name);
    made += fitted(part.is_one_line ? one_line(value) : cleaned(value), markup::none, part.limit);
  }
  return std::string(trimmed(made));
}

bool tells_the_state(std::string_view text) {
  return std::ranges::any_of(parse(text).parts, [](const template_part& part) {
    const auto& name = part.name;
    return name == "title" || name == "state" || name == "sign" || name == "type";
  });
}

}  // namespace statushive::channels
