#include "actors/gateway/history/monitor_access.hpp"

#include "actors/gateway/control/ownership.hpp"
#include "proto/model/checks/check_types.hpp"
#include "storage/store/accounts/account_store.hpp"
#include "storage/store/cluster/settings_store.hpp"
#include "storage/store/monitors/monitor_store.hpp"

namespace statushive {
namespace {

/// How the address policy calls the addresses that hand out a machine's credentials.
constexpr std::string_view cloud_metadata = "cloud metadata";

/// What an administrator runs to open the address. It replaces the setting, so it has all of it.
std::string opening_command(const std::vector<cidr>& open, const ip_address& address) {
  std::string command = "an administrator can open it: statushivectl settings set allow_targets ";
  for (const auto& range : open)
    command += range.str() + ',';
  return command + address.str();
}

}  // namespace

result<monitor> owned_monitor(const storage::table_reader& state, const caller& who,
                              const monitor_id& id) {
  return owned(find_monitor(state, id), who, "monitor", id);
}

result<timestamp> oldest_shown_to(const storage::table_reader& state, const caller& who,
                                  timestamp now) {
  const auto found = find_account(state, who.account);
  if (!found) return found.failure();
  if (!*found) {
    return error(errc::not_found, "not_found", "there is no account " + who.account.str());
  }
  return oldest_shown(**found, now);
}

result<void> check_target(const storage::table_reader& state, const monitor_spec& spec) {
  const auto settings = current_settings(state);
  if (!settings) return settings.failure();
  const auto& open = settings->allow_targets;
  const address_policy policy(open);
  auto checked = validate_target(spec, policy);
  const auto target = target_of(spec.type, spec.url);
  if (checked || !target || !target->literal) return checked;
  // Nobody should open these by copying a line.
  if (policy.refusal(*target->literal) == cloud_metadata) return checked;
  return error(checked.failure()).hinting(opening_command(open, *target->literal));
}

}  // namespace statushive
