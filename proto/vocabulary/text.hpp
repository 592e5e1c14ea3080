#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "proto/vocabulary/result.hpp"

namespace statushive {

/// Whether the bytes are UTF-8 (RFC 3629): no overlong forms, surrogates, or code points above
/// U+10FFFF. Text that enters a command must be: protobuf strings that are not do not decode.
[[nodiscard]] bool is_utf8(std::string_view text);

/// How many bytes at the front of `text` form one such character; 0 if none do.
[[nodiscard]] size_t utf8_character_bytes(std::string_view text);

/// Characters of UTF-8 text.
[[nodiscard]] size_t utf8_characters(std::string_view text);

/// Without what people copy or type along with a text and do not see: white space, line ends, a
/// byte order mark and other characters without width, at both ends.
[[nodiscard]] std::string_view trimmed(std::string_view text);

/// With A to Z as a to z, and all else as it is.
[[nodiscard]] std::string ascii_lower(std::string_view text);

/// The name of a choice, an option or a setting that somebody typed, as we write it: in lower case,
/// with `_` for hyphens and spaces.
[[nodiscard]] std::string folded_name(std::string_view typed);

/// Whether any byte is an ASCII control character.
[[nodiscard]] bool has_control_characters(std::string_view text);

/// Pasted text as people meant it: colours and other escape sequences of terminals (ECMA-48, 5.4
/// and 5.6), control characters, and the code points that XML cannot have (XML 1.0, 2.2) are left
/// out; a vertical tab, as which office programs copy a line's end, and a form feed become a line
/// break. REQUIRES: text is UTF-8
[[nodiscard]] std::string plain_text(std::string_view text);

/// The first line of any bytes as plain text, cut between characters.
[[nodiscard]] std::string first_line(std::string_view bytes, size_t bytes_max);

/// Whether `text` can name something: UTF-8 of 1 to `characters_max` characters, none of them a
/// control character. Errors: invalid_argument at `field`.
[[nodiscard]] result<void> validate_label(std::string field, std::string_view text,
                                          size_t characters_max);

/// The same for text of several lines: tabs and line breaks are allowed.
[[nodiscard]] result<void> validate_text(std::string field, std::string_view text,
                                         size_t characters_max);

}  // namespace statushive
