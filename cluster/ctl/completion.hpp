#pragma once

#include <string>

namespace CLI {
class App;
}

namespace statushive::ctl {

/// Declares `completion bash`, `zsh` and `fish`, which leave in `script` what completes nouns,
/// verbs, options, and values where they are a fixed set. It is made from the declarations that the
/// parser works with; bash needs 3.2, and no bash-completion. Both must live as long as the parser
/// runs.
void add_completion(CLI::App& program, std::string& script);

}  // namespace statushive::ctl
