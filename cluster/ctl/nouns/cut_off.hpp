#pragma once

#include <string>
#include <vector>

#include "cluster/ctl/noun.hpp"

namespace statushive::ctl {

/// `Shop (10.0.0.5)` for each of the caller's monitors whose target the ranges of `before` let
/// checks reach and those of `now` do not, as far as this machine knows where names lead. Looks
/// names up for some seconds at most.
[[nodiscard]] std::vector<std::string> cut_off_monitors(context& with,
                                                        const std::vector<std::string>& before,
                                                        const std::vector<std::string>& now);

}  // namespace statushive::ctl
