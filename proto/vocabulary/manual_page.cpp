#include "proto/vocabulary/manual_page.hpp"

#include <sstream>

namespace statushive {
namespace {

/// So that it can be copied as it is shown, and begins no request (groff_man_style(7)).
std::string roff_text(std::string_view text) {
  std::string safe = text.starts_with('.') ? "\\&" : "";
  for (const char c : text) {
    switch (c) {
      case '\\': safe += "\\e"; break;
      case '-': safe += "\\-"; break;
      case '\'': safe += "\\(aq"; break;
      case '"': safe += "\\(dq"; break;
      case '`': safe += "\\(ga"; break;
      case '~': safe += "\\(ti"; break;
      case '|': safe += "|\\:"; break;  // Lists of choices may be longer than a line.
      case '\n': safe += ' '; break;
      default: safe += c;
    }
  }
  return safe;
}

}  // namespace

manual_page::manual_page(std::string_view program, int section, std::string_view purpose,
                         std::string_view version)
    : out_(".TH " + roff_text(program) + ' ' + std::to_string(section) + " \"\" \"StatusHive " +
           roff_text(version) + "\"\n.nh\n.ad l\n.SH NAME\n" + roff_text(program) + " \\- " +
           roff_text(purpose) + '\n') {}

void manual_page::heading(std::string_view title) {
  out_ += ".SH " + roff_text(title) + '\n';
}

void manual_page::subheading(std::string_view title) {
  out_ += ".SS " + roff_text(title) + '\n';
}

void manual_page::prose(std::string_view text) {
  if (text.empty()) return;
  out_ += ".PP\n";
  std::istringstream lines{std::string(text)};
  // A line that begins with a space begins a line of the page.
  for (std::string line; std::getline(lines, line);)
    out_ += (line.empty() ? ".PP" : roff_text(line)) + '\n';
}

void manual_page::term(std::string_view name, std::string_view meaning) {
  out_ += ".TP\n\\fB" + roff_text(name) + "\\fR\n" + roff_text(meaning) + '\n';
}

}  // namespace statushive
