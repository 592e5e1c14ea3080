#include "actors/gateway/control/control_settings_gateway.hpp"

#include <utility>

#include "actors/gateway/refusals.hpp"
#include "cluster/control/control_plane.hpp"
#include "proto/vocabulary/proxy.hpp"
#include "storage/store/cluster/settings_store.hpp"

namespace statushive {
namespace {

/// A proxy that the address guard refuses would silence every channel that uses it. A proxy with a
/// name is judged when it is used, because only then is the name resolved.
result<void> check_proxy_is_open(const settings& wanted) {
  const auto proxy = parse_proxy(wanted.notification_proxy);
  if (!proxy || !proxy->server.literal) return {};
  const auto refusal = address_policy(wanted.allow_targets).refusal(*proxy->server.literal);
  if (!refusal) return {};
  const auto address = proxy->server.literal->str();
  return invalid_field("notification_proxy", "is at " + address + ", which is not public (" +
                                                 std::string(*refusal) +
                                                 ") and would not be in allow_targets")
      .hinting("an administrator can open it: statushivectl settings set allow_targets +" +
               address);
}

}  // namespace

control_settings_gateway::control_settings_gateway(const gateway_services& shared)
    : services_(shared) {}

std::shared_ptr<const settings> control_settings_gateway::current() const {
  // Comes before the read: what that finds holds at this version or a later one.
  const auto version = services_.control.state_version();
  if (version) {
    const std::lock_guard lock(mutex_);
    if (version_ == version) return remembered_;
  }
  auto read = current_settings(services_.control.view());
  if (!read) return nullptr;
  auto found = std::make_shared<const settings>(*std::move(read));
  if (!version) return found;
  const std::lock_guard lock(mutex_);
  // Of two threads the slower one may have read an older state.
  if (!version_ || *version_ < *version) {
    remembered_ = found;
    version_ = version;
  }
  return found;
}

void control_settings_gateway::show(const caller& who, reply<settings> answer) {
  if (services_.is_stopping) return answer(refused_stopping());
  if (auto allowed = require_role(who, role::admin); !allowed) return answer(allowed.failure());
  answer(current_settings(services_.control.view()));
}

void control_settings_gateway::update(const caller& who, settings_patch patch,
                                      reply<settings> answer) {
  if (services_.is_stopping) return answer(refused_stopping());
  if (auto sound = check(who, patch); !sound) return answer(sound.failure());
  services_.proposer.propose(who, update_settings{std::move(patch)},
                             told_to(std::move(answer), decode<settings>));
}

/// But for the proxy's address, `apply` checks the same; this saves a command.
result<void> control_settings_gateway::check(const caller& who, const settings_patch& patch) const {
  if (auto allowed = require_role(who, role::admin); !allowed) return allowed;
  auto now = current_settings(services_.control.view());
  if (!now) return now.failure();
  const auto wanted = patch.applied_to(*std::move(now));
  if (auto sound = validate(wanted); !sound) return sound;
  return check_proxy_is_open(wanted);
}

}  // namespace statushive
