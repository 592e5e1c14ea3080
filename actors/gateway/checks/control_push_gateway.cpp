#include "actors/gateway/checks/control_push_gateway.hpp"

#include "actors/gateway/control/control_owned_gateway.hpp"
#include "actors/gateway/history/monitor_access.hpp"
#include "actors/gateway/refusals.hpp"
#include "cluster/identity/base64url.hpp"
#include "cluster/identity/cluster_key.hpp"
#include "cluster/identity/secret_comparison.hpp"
#include "storage/store/monitors/push_store.hpp"

namespace statushive {
namespace {

constexpr size_t pushing_monitors_max = 65'536;
constexpr size_t push_hash_bytes = 14;

error no_push_monitor() {
  return {errc::not_found, "not_found", "there is no such push monitor"};
}

}  // namespace

control_push_gateway::control_push_gateway(const gateway_services& shared, node_id self)
    : services_(shared), self_(self), rates_(pushing_monitors_max, shared.time) {}

std::string control_push_gateway::token_of(const monitor& subject) const {
  const std::string id(subject.id.raw());
  return to_base64url(
      id + services_.key.keyed_hash("push", id + subject.spec.url).substr(0, push_hash_bytes));
}

result<push_access> control_push_gateway::access_to(const caller& who, const monitor_id& id) const {
  if (services_.is_stopping) return refused_stopping();
  if (auto allowed = require_role(who, role::editor); !allowed) return allowed.failure();
  const auto state = services_.control.view();
  const auto subject = owned_monitor(state, who, id);
  const auto heard = subject ? pushes_of(state, id) : subject.failure();
  if (!heard) return heard.failure();
  if (subject->spec.type != monitor_type::push) return push_access();
  return push_access{token_of(*subject), *heard};
}

void control_push_gateway::push(std::string_view token, std::optional<push_signal> signal,
                                reply<void> answer) {
  if (services_.is_stopping) return answer(refused_stopping());
  const auto id =
      monitor_id::from_raw(from_base64url(token).value_or("").substr(0, sizeof(uuid_bytes)));
  const auto found = id ? find_monitor(services_.control.view(), *id) : no_push_monitor();
  if (!found) return answer(found.failure());
  if (!*found || !is_same_secret(token, token_of(**found))) return answer(no_push_monitor());
  if (!signal) return answer({});
  if (const auto standing = rates_.take(id->raw(), pushes_max); !standing.is_admitted) {
    return answer(error(errc::resource_exhausted, "rate_limited",
                        "a monitor takes " + std::to_string(pushes_max.count) + " pushes a minute")
                      .retrying_after(standing.reset));
  }
  services_.proposer.propose(self_, record_push{*id, *std::move(signal)},
                             told_to(std::move(answer)));
}

}  // namespace statushive
