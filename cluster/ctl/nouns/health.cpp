#include <CLI/App.hpp>

#include "cluster/ctl/arguments.hpp"
#include "cluster/ctl/json_answer.hpp"

namespace statushive::ctl {
namespace {

result<void> show_readiness(context& with) {
  with.doing = "ask " + with.api.server() + " whether it can serve";
  const auto answer = with.api.look("/readyz");
  // Containers know only 0 and 1 (Dockerfile reference, HEALTHCHECK).
  if (!answer) return error(errc::internal, answer.failure().reason(), answer.failure().message());
  return print_answer(with, *answer, [](const boost::json::object& ready) {
    return ready.contains("warning") ? "ready\nwarning: " + text_of(ready, "warning") + '\n'
                                     : "ready\n";
  });
}

}  // namespace

void add_node_health(CLI::App& to, const choose_verb& choose) {
  add_verb(to, "health", "Say whether one node can serve",
           "Needs no login, and ends with 1 if it cannot. `cluster health` says more.\n\n" +
               examples_text({"statushivectl health --local"}))
      ->callback([choose] { choose(show_readiness); });
}

}  // namespace statushive::ctl
