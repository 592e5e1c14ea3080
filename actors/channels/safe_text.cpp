#include "actors/channels/safe_text.hpp"

#include <algorithm>
#include <vector>

#include <curl/curl.h>
#include <unigbrk.h>
#include <unistr.h>

#include "proto/vocabulary/text.hpp"

namespace statushive::channels {
namespace {

constexpr std::string_view ellipsis = "…";

const uint8_t* units_of(std::string_view text) {
  return reinterpret_cast<const uint8_t*>(text.data());
}

void append_escaped(std::string& to, char c, markup in) {
  constexpr std::string_view marks = "\\`*_{}[]()#+-.!|>~<:&";
  const bool has_entities = in == markup::entities || in == markup::html;
  if (has_entities && (c == '&' || c == '<' || c == '>')) {
    to += c == '&' ? "&amp;" : c == '<' ? "&lt;" : "&gt;";
  } else if (in == markup::html && c == '"') {
    to += "&quot;";
  } else if (in == markup::markdown && c == '@') {
    to += "@\u200b";  // No backslash keeps a mention from ringing.
  } else {
    if (in == markup::markdown && marks.find(c) != marks.npos) to += '\\';
    to += c;
  }
}

size_t length_of(std::string_view text, length_limit by) {
  if (by.counts_bytes) return text.size();
  const auto pairs = std::ranges::count_if(text, [](unsigned char c) { return c >= 0xf0; });
  return utf8_characters(text) + static_cast<size_t>(pairs);
}

}  // namespace

std::string cleaned(std::string_view bytes) {
  std::string text;
  while (!bytes.empty()) {
    ucs4_t c = 0;
    const auto size = static_cast<size_t>(u8_mbtouc(&c, units_of(bytes), bytes.size()));
    const bool reverses = (c >= 0x202a && c <= 0x202e) || (c >= 0x2066 && c <= 0x2069);
    if (c == '\r') {
      if (!bytes.starts_with("\r\n")) text += '\n';
    } else if (!reverses) {
      text += c == 0xfffd ? "\ufffd" : bytes.substr(0, size);
    }
    bytes.remove_prefix(size);
  }
  return plain_text(text);
}

std::string one_line(std::string_view bytes) {
  std::string line;
  for (const char c : cleaned(bytes)) {
    const bool is_space = c == ' ' || c == '\t' || c == '\n';
    if (!is_space || !line.ends_with(' ')) line += is_space ? ' ' : c;
  }
  return std::string(trimmed(line));
}

std::string fitted(std::string_view text, markup in, length_limit limit) {
  std::string escaped;
  for (const char c : text)
    append_escaped(escaped, c, in);
  if (length_of(escaped, limit) <= limit.most) return escaped;
  size_t used = length_of(ellipsis, limit);
  if (used > limit.most) return {};
  std::vector<char> begins(text.size());
  u8_grapheme_breaks(units_of(text), text.size(), begins.data());
  std::string kept;
  std::string character;
  for (size_t i = 0; i < text.size(); ++i) {
    if (begins[i] != 0) {
      used += length_of(character, limit);
      if (used > limit.most) break;
      kept += character;
      character.clear();
    }
    append_escaped(character, text[i], in);
  }
  return kept.append(ellipsis);
}

std::string fenced(const std::string& text) {
  size_t longest = 2;
  size_t run = 0;
  for (const char c : text) {
    run = c == '`' ? run + 1 : 0;
    longest = std::max(longest, run);
  }
  const std::string fence(longest + 1, '`');
  return fence + "text\n" + text + '\n' + fence;
}

std::string url_encoded(std::string_view text) {
  if (text.empty()) return {};
  auto* const made = curl_easy_escape(nullptr, text.data(), static_cast<int>(text.size()));
  std::string encoded(made == nullptr ? "" : made);
  curl_free(made);
  return encoded;
}

}  // namespace statushive::channels
