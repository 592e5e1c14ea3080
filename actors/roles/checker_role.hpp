#pragma once

#include <caf/all.hpp>

#include "actors/roles/messages.hpp"
#include "actors/roles/sight.hpp"

namespace statushive::actors {

/// Who can ask for checks.
using check_client_actor = caf::typed_actor<
    // The check with that token has ended.
    caf::reacts_to<check_completed>>;

/// To the checker. `request.ticket` is the checker's to set.
struct start_check {
  check_client_actor client;
  uint32_t token = 0;
  checks::check_request request;
};

}  // namespace statushive::actors

CAF_ALLOW_UNSAFE_MESSAGE_TYPE(statushive::actors::start_check)

namespace statushive::actors {

/// To who asked whether a failure is this node's own: exactly one for each `look_around`.
struct looked_around {
  uint64_t token = 0;
  bool is_ours = false;
};

}  // namespace statushive::actors

CAF_ALLOW_UNSAFE_MESSAGE_TYPE(statushive::actors::looked_around)

namespace statushive::actors {

/// Who can ask that.
using look_client_actor = caf::typed_actor<
    // The answer.
    caf::reacts_to<looked_around>>;

/// To the checker: a check has failed, and others say so much about it.
struct look_around {
  look_client_actor client;
  uint64_t token = 0;
  failed_check failed;
  testimony of_others = testimony::none;
};

}  // namespace statushive::actors

CAF_ALLOW_UNSAFE_MESSAGE_TYPE(statushive::actors::look_around)

namespace statushive::actors {

/// Stands before the check engine, and knows whether the node can see (sight.hpp).
using checker_actor = caf::typed_actor<
    // Runs one check; the client gets exactly one `check_completed` for it, at once with no_data
    // `overloaded` when there is no room. While the node is blind, failures are no_data.
    caf::reacts_to<start_check>,
    // Looks at other targets, to tell whose the failure is. Within seconds.
    caf::reacts_to<look_around>,
    // Passes the outcomes on to who asked.
    caf::reacts_to<checks_finished>>;

}  // namespace statushive::actors
