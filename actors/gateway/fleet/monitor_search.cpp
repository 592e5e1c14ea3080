#include "actors/gateway/fleet/monitor_search.hpp"

#include <algorithm>
#include <sstream>

#include <unicase.h>

#include "proto/vocabulary/text.hpp"

namespace statushive {
namespace {

/// Unicode's caseless matching, however accents are composed.
std::string case_folded(const std::string& text) {
  if (std::ranges::all_of(text, [](char c) { return (c & 0x80) == 0; })) return ascii_lower(text);
  size_t size = 0;
  const std::unique_ptr<uint8_t, decltype(&free)> folded(
      u8_casefold(reinterpret_cast<const uint8_t*>(text.data()), text.size(), nullptr, UNINORM_NFKC,
                  nullptr, &size),
      &free);
  return folded ? std::string(folded.get(), folded.get() + size) : text;
}

bool has_words(const monitor_spec& spec, const std::vector<std::string>& words) {
  if (words.empty()) return true;
  auto text = spec.name + ' ' + spec.url;
  for (const auto& tag : spec.tags)
    text.append(" ").append(tag);
  text = case_folded(text);
  return std::ranges::all_of(words,
                             [&](const auto& one) { return text.find(one) != std::string::npos; });
}

}  // namespace

cached_page search(const cached_monitors& among, const monitor_query& query) {
  std::istringstream typed(case_folded(query.words));
  std::vector<std::string> words;
  for (std::string word; typed >> word;)
    words.push_back(word);
  cached_page found;
  for (const auto& one : among) {
    const auto& value = one->value();
    if ((query.type && query.type != value.spec.type) ||
        (query.state && query.state != value.standing.state) || !has_words(value.spec, words))
      continue;
    if (found.total++ >= query.offset && found.monitors.size() < query.limit)
      found.monitors.push_back(one);
  }
  return found;
}

}  // namespace statushive
