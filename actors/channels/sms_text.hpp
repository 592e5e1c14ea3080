#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace statushive::channels {

/// The text in the GSM alphabet (3GPP TS 23.038, 6.2.1), in which an SMS holds 160 letters instead
/// of 70. Typographic punctuation and the French accents that the alphabet lacks are simplified.
/// Nothing if any other letter is outside it. REQUIRES: the text is UTF-8
[[nodiscard]] std::optional<std::string> in_gsm_alphabet(std::string_view text);

}  // namespace statushive::channels
