#pragma once

#include <string>
#include <string_view>

namespace statushive {

/// Writes a page for man(1), in the macros of groff_man(7), from texts that stay text.
class manual_page {
 public:
  manual_page(std::string_view program, int section, std::string_view purpose,
              std::string_view version);

  void heading(std::string_view title);
  void subheading(std::string_view title);
  /// Paragraphs, apart by empty lines. Indented lines stand as they are.
  void prose(std::string_view text);
  void term(std::string_view name, std::string_view meaning);

  [[nodiscard]] const std::string& str() const { return out_; }

 private:
  std::string out_;
};

}  // namespace statushive
