#include "proto/vocabulary/text.hpp"

#include <algorithm>
#include <cstdint>

namespace statushive {
namespace {

struct sequence_form {
  uint8_t lead_mask;
  uint8_t lead;
  size_t length;
  uint32_t least;  ///< The smallest code point that needs this length.
};

constexpr sequence_form forms[] = {
    {0x80, 0x00, 1, 0}, {0xe0, 0xc0, 2, 0x80}, {0xf0, 0xe0, 3, 0x800}, {0xf8, 0xf0, 4, 0x10000}};

/// The white space of Unicode, and what has no width and marks no word.
constexpr std::string_view unseen[] = {" ",      "\t",     "\n",     "\r",     "\v",     "\f",
                                       "\u00a0", "\u1680", "\u2000", "\u2001", "\u2002", "\u2003",
                                       "\u2004", "\u2005", "\u2006", "\u2007", "\u2008", "\u2009",
                                       "\u200a", "\u200b", "\u200e", "\u200f", "\u2028", "\u2029",
                                       "\u202a", "\u202f", "\u205f", "\u2060", "\u3000", "\ufeff"};
/// U+FFFE and U+FFFF.
bool is_noncharacter(std::string_view character) {
  return character == "\xef\xbf\xbe" || character == "\xef\xbf\xbf";
}

result<void> validate_characters(const std::string& field, std::string_view text,
                                 size_t characters_max) {
  const auto length = utf8_characters(text);
  if (length == 0 || length > characters_max) {
    return invalid_field(field, "has " + std::to_string(length) + " characters, 1 to " +
                                    std::to_string(characters_max) + " are allowed");
  }
  if (!is_utf8(text)) return invalid_field(field, "is not UTF-8");
  return {};
}

/// The bytes of the escape sequence at the front; 0 where there is none.
size_t escape_sequence_bytes(std::string_view text) {
  if (text.size() < 2 || text[0] != '\x1b') return 0;
  const auto is_between = [](char c, char first, char last) { return c >= first && c <= last; };
  size_t end = 2;
  if (text[1] == '[') {
    while (end < text.size() && is_between(text[end], ' ', '?'))
      ++end;
    return end < text.size() && is_between(text[end], '@', '~') ? end + 1 : end;
  }
  if (text[1] != ']') return is_between(text[1], '0', '~') ? 2 : 0;
  // The title of a window or the target of a link: up to a bell or `ESC \`.
  const auto bell = text.find_first_of("\a\x1b\n", end);
  if (bell == std::string_view::npos || text[bell] == '\n') return 2;
  return text[bell] == '\a' ? bell + 1 : bell + (text.substr(bell).starts_with("\x1b\\") ? 2 : 0);
}

}  // namespace

std::string plain_text(std::string_view text) {
  const auto may_go = [](unsigned char c) { return c < 0x20 || c == 0x7f || c == 0xef; };
  if (std::ranges::none_of(text, may_go)) return std::string(text);
  std::string plain;
  plain.reserve(text.size());
  while (!text.empty()) {
    if (const auto escape = escape_sequence_bytes(text); escape > 0) {
      text.remove_prefix(escape);
      continue;
    }
    const auto character = text.substr(0, std::max<size_t>(utf8_character_bytes(text), 1));
    const char c = character[0];
    if (c == '\v' || c == '\f') {
      plain += '\n';
    } else if (c == '\n' || c == '\r' || c == '\t' ||
               !(has_control_characters(character) || is_noncharacter(character))) {
      plain += character;
    }
    text.remove_prefix(character.size());
  }
  return plain;
}

size_t utf8_character_bytes(std::string_view text) {
  if (text.empty()) return 0;
  const auto lead = static_cast<uint8_t>(text[0]);
  for (const auto& form : forms) {
    if ((lead & form.lead_mask) != form.lead) continue;
    if (text.size() < form.length) return 0;
    uint32_t code_point = lead & static_cast<uint8_t>(~form.lead_mask);
    for (const char next : text.substr(1, form.length - 1)) {
      if ((next & 0xc0) != 0x80) return 0;
      code_point = code_point << 6 | (next & 0x3f);
    }
    const bool is_surrogate = code_point >= 0xd800 && code_point <= 0xdfff;
    return code_point < form.least || code_point > 0x10ffff || is_surrogate ? 0 : form.length;
  }
  return 0;
}

size_t utf8_characters(std::string_view text) {
  return static_cast<size_t>(
      std::ranges::count_if(text, [](char c) { return (c & 0xc0) != 0x80; }));
}

std::string_view trimmed(std::string_view text) {
  for (size_t before = text.size() + 1; text.size() < before;) {
    before = text.size();
    for (const auto one : unseen) {
      while (text.starts_with(one))
        text.remove_prefix(one.size());
      while (text.ends_with(one))
        text.remove_suffix(one.size());
    }
  }
  return text;
}

std::string ascii_lower(std::string_view text) {
  std::string lower(text);
  std::ranges::transform(lower, lower.begin(), [](char c) {
    return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  });
  return lower;
}

std::string folded_name(std::string_view typed) {
  auto name = ascii_lower(trimmed(typed));
  std::ranges::replace_if(
      name, [](char c) { return c == '-' || c == ' '; }, '_');
  return name;
}

bool has_control_characters(std::string_view text) {
  return std::ranges::any_of(text, [](unsigned char c) { return c < 0x20 || c == 0x7f; });
}

result<void> validate_label(std::string field, std::string_view text, size_t characters_max) {
  if (auto sound = validate_characters(field, text, characters_max); !sound) return sound;
  if (has_control_characters(text)) {
    return invalid_field(std::move(field), "has control characters");
  }
  return {};
}

result<void> validate_text(std::string field, std::string_view text, size_t characters_max) {
  if (auto sound = validate_characters(field, text, characters_max); !sound) return sound;
  if (std::ranges::any_of(text, [](char c) {
        return has_control_characters({&c, 1}) && c != '\n' && c != '\r' && c != '\t';
      })) {
    return invalid_field(std::move(field), "has control characters other than line breaks");
  }
  return {};
}

bool is_utf8(std::string_view text) {
  while (!text.empty()) {
    const auto length = utf8_character_bytes(text);
    if (length == 0) return false;
    text.remove_prefix(length);
  }
  return true;
}

std::string first_line(std::string_view bytes, size_t bytes_max) {
  size_t end = 0;
  while (end < bytes.size()) {
    const auto next = end + utf8_character_bytes(bytes.substr(end));
    if (next == end || next > bytes_max) break;
    end = next;
  }
  auto text = plain_text(bytes.substr(0, end));
  std::ranges::replace(text, '\t', ' ');
  const auto line = trimmed(text);
  return std::string(trimmed(line.substr(0, line.find_first_of("\r\n"))));
}

}  // namespace statushive
