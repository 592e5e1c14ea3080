#include "rest/public/group_tree.hpp"

#include <algorithm>
#include <string_view>

namespace statushive::rest {
namespace {

bool has_group(const public_page& page, std::string_view id) {
  return std::ranges::any_of(page.page.spec.groups,
                             [&](const page_group& one) { return one.id == id; });
}

void collect(const group_branch& from, std::vector<monitor_state>& into) {
  for (const auto* one : from.monitors)
    into.push_back(one->state);
  for (const auto& one : from.groups)
    collect(one, into);
}

/// What is not checked, or cannot be told, says nothing about the group.
overall_status status_of(const group_branch& branch) {
  std::vector<monitor_state> states;
  collect(branch, states);
  const auto count = [&](monitor_state state) { return std::ranges::count(states, state); };
  const auto down = count(monitor_state::down);
  const auto others =
      count(monitor_state::up) + count(monitor_state::degraded) + count(monitor_state::maintenance);
  if (down > 0) return others > 0 ? overall_status::partial_outage : overall_status::major_outage;
  if (count(monitor_state::degraded) > 0) return overall_status::degraded;
  if (count(monitor_state::maintenance) > 0) return overall_status::maintenance;
  if (others > 0) return overall_status::operational;
  const auto paused = static_cast<size_t>(count(monitor_state::paused));
  return paused > 0 && paused == states.size() ? overall_status::paused : overall_status::unknown;
}

/// Ends although groups could name each other in a circle: a parent stands before its children.
group_branch branch_of(const public_page& page, size_t first_child, const page_group* group) {
  group_branch branch{.group = group, .monitors = {}, .groups = {}};
  for (const auto& one : page.monitors) {
    const bool is_here = group != nullptr ? one.group == group->id : !has_group(page, one.group);
    if (is_here) branch.monitors.push_back(&one);
  }
  const auto& groups = page.page.spec.groups;
  for (size_t i = first_child; i < groups.size(); ++i) {
    if (groups[i].parent != (group != nullptr ? group->id : "")) continue;
    auto child = branch_of(page, i + 1, &groups[i]);
    if (!child.monitors.empty() || !child.groups.empty()) branch.groups.push_back(std::move(child));
  }
  branch.status = status_of(branch);
  return branch;
}

}  // namespace

group_branch tree_of(const public_page& page) {
  return branch_of(page, 0, nullptr);
}

}  // namespace statushive::rest
