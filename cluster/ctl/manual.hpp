#pragma once

#include <string>
#include <string_view>

namespace CLI {
class App;
}

namespace statushive::ctl {

/// statushivectl(1): the help of every command, as one page.
[[nodiscard]] std::string manual_of(const CLI::App& program, std::string_view version);

}  // namespace statushive::ctl
