#include "cluster/ctl/nouns/cut_off.hpp"

#include <algorithm>
#include <map>

#include <boost/json.hpp>

#include "cluster/ctl/json_answer.hpp"
#include "proto/model/checks/check_types.hpp"
#include "proto/vocabulary/network.hpp"

namespace statushive::ctl {
namespace {

constexpr std::chrono::seconds lookups_patience{5};
constexpr size_t page_size = 100;

address_policy policy_of(const std::vector<std::string>& ranges) {
  std::vector<cidr> allowed;
  for (const auto& text : ranges) {
    if (auto range = cidr::parse(text)) allowed.push_back(*range);
  }
  return address_policy(std::move(allowed));
}

}  // namespace

std::vector<std::string> cut_off_monitors(context& with, const std::vector<std::string>& before,
                                          const std::vector<std::string>& now) {
  const auto old_policy = policy_of(before);
  const auto new_policy = policy_of(now);
  const auto until = with.time.steady_now() + lookups_patience;
  std::map<std::string, std::vector<ip_address>> known;
  std::vector<std::string> names;
  for (size_t offset = 0;; offset += page_size) {
    const auto answer = with.api.call("GET", "/api/monitors?limit=" + std::to_string(page_size) +
                                                 "&offset=" + std::to_string(offset));
    const auto page = answer ? parse_answer(*answer) : answer.failure();
    if (!page) return names;
    const auto rows = objects_of(*page, "monitors");
    for (const auto* row : rows) {
      const auto url = text_of(*row, "url");
      const auto target = target_of(type_of_url(url), url);
      if (!target) continue;
      auto& addresses = known[target->host];
      if (target->literal) {
        addresses = {*target->literal};
      } else if (addresses.empty() && with.io.look_up && with.time.steady_now() < until) {
        addresses = with.io.look_up(target->host);
      }
      const auto was_open = std::ranges::find_if(
          addresses, [&](const ip_address& one) { return !old_policy.refusal(one); });
      const bool is_shut = std::ranges::all_of(
          addresses, [&](const ip_address& one) { return new_policy.refusal(one).has_value(); });
      if (was_open != addresses.end() && is_shut)
        names.push_back(text_of(*row, "name") + " (" + was_open->str() + ')');
    }
    if (rows.size() < page_size) return names;
  }
}

}  // namespace statushive::ctl
