#include "actors/channels/sms_text.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "proto/vocabulary/text.hpp"

namespace statushive::channels {
namespace {

/// The alphabet and its extension table beyond printable ASCII.
constexpr std::string_view gsm_letters = "\n£¥èéùìòÇØøÅåΔΦΓΛΩΠΨΣΘΞÆæßÉ¤¡ÄÖÑÜ§¿äöñüà€";

/// Any letter of the first text is written as the second.
constexpr auto replacements = std::to_array<std::pair<std::string_view, std::string_view>>({
    {"\t\u00a0\u202f\u2009", " "},
    {"`‘’", "'"},
    {"“”„«»", "\""},
    {"‑–—", "-"},
    {"…", "..."},
    {"â", "a"},
    {"êë", "e"},
    {"îï", "i"},
    {"ô", "o"},
    {"û", "u"},
    {"ÿ", "y"},
    {"ç", "c"},
    {"œ", "oe"},
    {"ÀÂ", "A"},
    {"ÈÊË", "E"},
    {"ÎÏ", "I"},
    {"Ô", "O"},
    {"ÙÛ", "U"},
    {"Œ", "OE"},
});

}  // namespace

std::optional<std::string> in_gsm_alphabet(std::string_view text) {
  std::string written;
  while (!text.empty()) {
    const auto letter = text.substr(0, utf8_character_bytes(text));
    if (letter.empty()) return {};
    text.remove_prefix(letter.size());
    const auto is_in = [&](std::string_view all) { return all.find(letter) != all.npos; };
    const auto* const simpler =
        std::ranges::find_if(replacements, [&](const auto& one) { return is_in(one.first); });
    if (simpler != replacements.end()) {
      written += simpler->second;
    } else if ((letter.front() >= ' ' && letter.front() <= '~') || is_in(gsm_letters)) {
      written += letter;
    } else {
      return {};
    }
  }
  return written;
}

}  // namespace statushive::channels
