#pragma once

#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "proto/fields/field.hpp"

namespace statushive::rest {

/// The catalogue, in parts.
[[nodiscard]] std::span<const translation> french_phrases();
[[nodiscard]] std::span<const translation> french_prose();
[[nodiscard]] std::span<const translation> french_routes();
[[nodiscard]] std::span<const translation> french_fields();
[[nodiscard]] std::span<const translation> french_cluster();
[[nodiscard]] std::span<const translation> french_incidents();
[[nodiscard]] std::span<const translation> french_events();
[[nodiscard]] std::span<const translation> french_notifications();
[[nodiscard]] std::span<const translation> french_fleet();
[[nodiscard]] std::span<const translation> french_errors();
/// All of them.
[[nodiscard]] std::vector<translation> french_texts();

enum class language : uint8_t { english, french };

/// Turns the English texts of descriptions and documents into one language, and remembers what it
/// was asked. A text that has no French stays English. Lives as long as one document is written.
class translator {
 public:
  explicit translator(language to) : language_(to) {}

  [[nodiscard]] language to() const { return language_; }
  /// Texts without words outside of `code` are the same in all languages.
  [[nodiscard]] std::string operator()(std::string_view english);
  /// The text's own French, if it has one.
  [[nodiscard]] std::string operator()(const translation& text);
  /// The same, with `{}` replaced by the values in turn. REQUIRES: as many of them.
  [[nodiscard]] std::string operator()(std::string_view english,
                                       std::initializer_list<std::string> values);

  [[nodiscard]] const std::set<std::string, std::less<>>& missing() const { return missing_; }
  [[nodiscard]] const std::set<std::string, std::less<>>& used() const { return used_; }

 private:
  language language_;
  std::set<std::string, std::less<>> missing_;
  std::set<std::string, std::less<>> used_;
};

}  // namespace statushive::rest
