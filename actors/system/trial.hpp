#pragma once

#include "actors/gateway/vantage_gateway.hpp"
#include "actors/roles/confirmation_role.hpp"
#include "cluster/exchange/questions.hpp"

namespace statushive::actors {

/// Has the witness of node `by` check once: through `peers`, or without them the own one. Any
/// thread. Errors: those of questions::ask and of the witness.
void check_on_trial(cluster::questions* peers, node_id by, const witness_actor& own,
                    const monitor_spec& spec, reply<tried_check> answer);

}  // namespace statushive::actors
