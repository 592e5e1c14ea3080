#include "storage/upkeep/retention_source.hpp"

#include <optional>
#include <set>

#include "storage/store/accounts/account_store.hpp"
#include "storage/store/cluster/cluster_store.hpp"
#include "storage/store/monitors/monitor_store.hpp"

namespace statushive::storage {

result<std::shared_ptr<const retention_table>> read_retention(const table_reader& state) {
  // Before the monitors: of those that are created meanwhile none is taken for a deleted one.
  const auto next = next_monitor_number(state);
  if (!next) return next.failure();
  const auto level = cluster_feature_level(state);
  if (!level) return level.failure();
  const auto table =
      std::make_shared<retention_table>(*next, *level < 4 ? day_row::counts : day_row::times);
  std::set<account_id> known;
  std::optional<error> failure;
  const auto add_owner = [&](const account_id& id) {
    if (known.contains(id)) return true;
    const auto owner = find_account(state, id);
    if (!owner) {
      failure = owner.failure();
      return false;
    }
    // One that is being deleted is gone before the last of its monitors.
    if (!*owner) return false;
    known.insert(id);
    table->add(**owner);
    return true;
  };
  auto visited = visit_monitors(state, [&](const monitor& subject) {
    if (add_owner(subject.account)) table->add(subject.number, subject.account);
    return !failure;
  });
  if (!visited) return visited.failure();
  if (failure) return *failure;
  return std::shared_ptr<const retention_table>(table);
}

}  // namespace statushive::storage
