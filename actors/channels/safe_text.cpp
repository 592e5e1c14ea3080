#include "actors/channels/safe_text.hpp"

#include <algorithm>
#include <vector>

#include <curl/curl.h>
#include <re2/re2.h>
#include <unigbrk.h>
#include <unistr.h>

#include "proto/vocabulary/text.hpp"

namespace statushive::channels {
namespace {

constexpr std::string_view ellipsis = "…";
constexpr std::string_view space_without_width = "\u200b";

const uint8_t* units_of(std::string_view text) {
  return reinterpret_cast<const uint8_t*>(text.data());
}

/// The marks of a chat's own kind of Markdown.
struct dialect {
  std::string_view escaped;        ///< Get a backslash.
  std::string_view escaped_first;  ///< Get one at the beginning of a line.
  std::string_view broken;         ///< Have no escape, so a space without width follows them.
  std::string_view broken_first;   ///< Such a space stands before them at a line's beginning.
};

/// Sources: discord.js, `escapeMarkdown`; mattermost/marked, `inline.escape`; the rule `Escaped` in
/// the grammar of @rocket.chat/message-parser. No backslash keeps a mention from ringing.
dialect dialect_of(markup in) {
  switch (in) {
    case markup::markdown: return {"\\`*_{}[]()#+-.!|>~<:&", "", "@", ""};
    case markup::discord: return {"\\`*_~|[]", "#->", "@<", ""};
    case markup::mattermost: return {"`*_~|[]", "#-+>", "@<\\", "="};
    case markup::rocket_chat: return {"`*_~#", "", "@<\\|]", "->"};
    case markup::inert: return {"", "", "@<]", ""};
    default: return {};
  }
}

/// Escapes a text byte by byte.
class escaper {
 public:
  escaper(std::string_view text, markup in) : text_(text), in_(in), marks_(dialect_of(in)) {
    if (in != markup::discord && in != markup::mattermost && in != markup::rocket_chat) return;
    // These chats make a link of a URL, and would take a backslash for a part of it.
    static const RE2 url(R"((?:^|\s)(https?://[A-Za-z0-9][\w.~:/?#&=%+,;-]*))");
    is_in_url_.resize(text.size());
    re2::StringPiece rest(text.data(), text.size());
    for (re2::StringPiece found; RE2::FindAndConsume(&rest, url, &found);)
      std::fill_n(is_in_url_.begin() + (found.data() - text.data()), found.size(), true);
  }

  void append(std::string& to, size_t at) const {
    const char c = text_[at];
    const bool has_entities = in_ == markup::entities || in_ == markup::html;
    if (has_entities && (c == '&' || c == '<' || c == '>')) {
      to += c == '&' ? "&amp;" : c == '<' ? "&lt;" : "&gt;";
    } else if (in_ == markup::html && c == '"') {
      to += "&quot;";
    } else if (!is_in_url_.empty() && is_in_url_[at]) {
      to += c;
    } else {
      const auto is_in = [&](std::string_view marks) { return marks.find(c) != marks.npos; };
      if (is_in(marks_.escaped) || (is_in(marks_.escaped_first) && begins_line(at))) to += '\\';
      if (is_in(marks_.broken_first) && begins_line(at)) to += space_without_width;
      to += c;
      if (is_in(marks_.broken) && !text_.substr(at + 1).starts_with(' ')) to += space_without_width;
    }
  }

 private:
  [[nodiscard]] bool begins_line(size_t at) const {
    const auto before = text_.substr(0, at).find_last_not_of(" \t");
    return before == text_.npos || text_[before] == '\n';
  }

  const std::string_view text_;
  const markup in_;
  const dialect marks_;
  std::vector<bool> is_in_url_;
};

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
  const escaper writer(text, in);
  std::string escaped;
  for (size_t i = 0; i < text.size(); ++i)
    writer.append(escaped, i);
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
    writer.append(character, i);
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
