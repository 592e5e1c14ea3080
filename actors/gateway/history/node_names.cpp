#include "actors/gateway/history/node_names.hpp"

#include <utility>

#include "storage/store/cluster/member_store.hpp"

namespace statushive {

result<node_names> node_names::at(const storage::table_reader& state) {
  auto members = list_members(state);
  if (!members) return members.failure();
  node_names known;
  for (auto& row : *members)
    known.names_.emplace(row.id, std::move(row.name));
  return known;
}

std::string node_names::of(node_id node) const {
  const auto name = names_.find(node);
  return name == names_.end() ? node.str() : name->second;
}

shown_heartbeat node_names::shown(heartbeat beat) const {
  auto text = of(beat.node);
  return {std::move(beat), std::move(text)};
}

std::vector<shown_heartbeat> node_names::shown(std::vector<heartbeat> beats) const {
  std::vector<shown_heartbeat> all;
  all.reserve(beats.size());
  for (auto& beat : beats)
    all.push_back(shown(std::move(beat)));
  return all;
}

}  // namespace statushive
