#include "rest/daemon/duplicate_troubles.hpp"

#include <algorithm>
#include <optional>
#include <string_view>
#include <utility>

namespace statushive::rest {
namespace {

constexpr const char* remedy =
    "stop the copy; to add it as a node, give it an empty data directory and a join token";
/// Travels between nodes, which recognise the report by it; never change it.
constexpr std::string_view about_leader = "sees that the leader ";

bool is_about_leader(const cluster::node_trouble& one) {
  return one.what.starts_with(about_leader);
}

}  // namespace

cluster::node_trouble has_duplicate(const std::string& address) {
  return {"runs twice: a copy with the same identity at " + address + " is refused", remedy};
}

cluster::node_trouble is_refused_as_duplicate(const std::string& by, const std::string& address) {
  return {"runs twice: " + by + " refuses the process at " + address + " as a copy", remedy};
}

cluster::node_trouble sees_duplicate_of_leader(const std::string& address) {
  auto trouble = has_duplicate(address);
  trouble.what.insert(0, about_leader);
  return trouble;
}

void attribute_duplicate(std::map<node_id, cluster::node_troubles>& all, node_id leader) {
  std::optional<cluster::node_trouble> reported;
  for (auto& [node, troubles] : all) {
    const auto found = std::ranges::find_if(troubles, is_about_leader);
    if (found != troubles.end() && !reported) reported = *found;
    std::erase_if(troubles, is_about_leader);
  }
  if (!reported) return;
  reported->what.erase(0, about_leader.size());
  all[leader].push_back(*std::move(reported));
}

}  // namespace statushive::rest
