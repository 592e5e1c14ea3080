#pragma once

#include <string>
#include <utility>
#include <vector>

#include <CLI/App.hpp>
#include <CLI/Config.hpp>
#include <CLI/Formatter.hpp>

namespace statushive::ctl {

/// What is typed, and what it means.
using help_entries = std::vector<std::pair<std::string, std::string>>;
[[nodiscard]] help_entries argument_entries(const CLI::App& app);
[[nodiscard]] help_entries option_entries(const CLI::App& app);

/// The help of program, noun or verb: what it does, how it is called, its arguments, options and
/// commands in two columns of at most 100 characters together, then the footer as it is.
class help_formatter final : public CLI::FormatterBase {
 public:
  std::string make_help(const CLI::App* app, std::string name,
                        CLI::AppFormatMode mode) const override;
};

}  // namespace statushive::ctl
