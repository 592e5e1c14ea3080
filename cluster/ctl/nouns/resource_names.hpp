#pragma once

#include "cluster/ctl/noun.hpp"

namespace statushive::ctl {

/// Puts ids where people gave a name, a slug, an e-mail address, or the first or last letters of an
/// id: in each argument and option that the help calls `ID`. Whose it is follows from the option's
/// name, and for the argument from the noun. What is an id already costs no request, and an
/// argument that names nothing stays. Errors: not_found for an option; invalid_argument
/// `ambiguous_name`, which lists the candidates; those of the calls.
[[nodiscard]] result<void> resolve_names(context& with, CLI::App& command);

}  // namespace statushive::ctl
