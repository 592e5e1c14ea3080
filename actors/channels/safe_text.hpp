#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace statushive::channels {

// People's text stays text, in every provider's markup.

/// UTF-8 whatever the bytes were, without control characters but line feed and tab, and without
/// what reverses the text behind it.
[[nodiscard]] std::string cleaned(std::string_view bytes);
/// The same with single spaces for all white space.
[[nodiscard]] std::string one_line(std::string_view bytes);

/// The grammar of the field that a text goes into.
enum class markup : uint8_t {
  none,
  entities,  ///< Only `&`, `<` and `>` are special.
  html,
  markdown,  ///< CommonMark, where a backslash may stand before any punctuation.
  discord,
  mattermost,
  rocket_chat,
  /// A field that shows backslashes, but may look for mentions and links. These are broken with
  /// spaces without width.
  inert,
};

struct length_limit {
  size_t most = SIZE_MAX;
  bool counts_bytes = false;  ///< Else UTF-16 units, which are never fewer than code points.
};

/// Escaped, and cut so that this fits: never inside of an escape or of a character as people see it
/// (UAX #29). What was cut ends with `…`. REQUIRES: the text is UTF-8
[[nodiscard]] std::string fitted(std::string_view text, markup in, length_limit limit = {});

/// As a block of code that nothing in it can end (CommonMark, 4.5).
[[nodiscard]] std::string fenced(const std::string& text);
/// All but unreserved characters (RFC 3986, 2.3).
[[nodiscard]] std::string url_encoded(std::string_view text);

}  // namespace statushive::channels
