#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include <caf/all.hpp>

#include "actors/roles/messages.hpp"
#include "actors/roles/sight.hpp"

namespace statushive::actors {

/// What other nodes say to a failure that would take a monitor down.
enum class failure_verdict : uint8_t {
  confirmed,     ///< Enough of them see it, too.
  contradicted,  ///< At least one reaches the target.
  unconfirmed,   ///< There are none, or too few could say, but the cluster still counts on this
                 ///< node.
  own_trouble    ///< It is this node that cannot see, or may be cut off.
};

/// What one of them found.
struct witness_report {
  node_id witness;
  checks::check_outcome found;
};

/// To who asked for confirmation: exactly one for each `confirm_failure`.
struct failure_judged {
  uint32_t token = 0;
  failure_verdict verdict = failure_verdict::own_trouble;
  std::vector<witness_report> reports;
  std::vector<std::string> reached_from;  ///< Names of those that do not see it.
};

}  // namespace statushive::actors

CAF_ALLOW_UNSAFE_MESSAGE_TYPE(statushive::actors::failure_judged)

namespace statushive::actors {

/// Who can have a failure confirmed.
using confirmation_client_actor = caf::typed_actor<
    // What the others say.
    caf::reacts_to<failure_judged>>;

/// To the confirmer: a check has failed, and would take its monitor down.
struct confirm_failure {
  confirmation_client_actor client;
  uint32_t token = 0;
  monitor_id subject;
  failed_check failed;
  uint8_t confirmations = 1;      ///< That the monitor asks for.
};

}  // namespace statushive::actors

CAF_ALLOW_UNSAFE_MESSAGE_TYPE(statushive::actors::confirm_failure)

namespace statushive::actors {

/// Has other nodes look at a target that seems to be down, and the checker whether it is this node
/// that cannot see.
using confirmer_actor = caf::typed_actor<
    // Asks them, and answers with one `failure_judged`.
    caf::reacts_to<confirm_failure>>;

/// To the witness: another node's question, in the form of check_messages.hpp.
struct witness_question {
  std::string body;
  /// Called once; or let go of, when the witness ends.
  std::function<void(const result<std::string>&)> answer;
};

}  // namespace statushive::actors

CAF_ALLOW_UNSAFE_MESSAGE_TYPE(statushive::actors::witness_question)

namespace statushive::actors {

/// Looks at targets for other nodes, as this node's own monitors would.
using witness_actor = caf::typed_actor<
    // Checks, and answers with what it finds.
    caf::reacts_to<witness_question>,
    // From the checker.
    caf::reacts_to<check_completed>>;

}  // namespace statushive::actors
