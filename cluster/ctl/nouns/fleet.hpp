#pragma once

#include <boost/json/object.hpp>

#include "cluster/ctl/noun.hpp"

namespace statushive::ctl {

// The verbs of `monitor` that are about many monitors, or about single checks.

/// Errors: failed_precondition `check_failed` unless a node finds it up.
[[nodiscard]] result<void> try_monitor(context& with, const boost::json::object& fields);
/// Errors: failed_precondition `partly_refused`, after what was done is printed.
[[nodiscard]] result<void> change_tagged(context& with, const std::string& tag,
                                         const boost::json::object& fields);
void add_outages(CLI::App& to, const choose_verb& choose);
/// `check` and `push-url`.
void add_checks(CLI::App& to, const choose_verb& choose);

}  // namespace statushive::ctl
