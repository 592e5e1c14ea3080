#pragma once

#include <vector>

#include "actors/gateway/pages/public_page.hpp"
#include "actors/page/page_figures.hpp"
#include "proto/model/incident.hpp"
#include "proto/model/monitor.hpp"
#include "proto/model/status_page.hpp"

namespace statushive::storage {
class table_reader;
}

namespace statushive::actors {

/// Incidents that were resolved in this time are shown: each red bar leads to its incident.
inline constexpr std::chrono::days past_incidents_shown{public_days_shown};
/// The latest of each kind.
inline constexpr size_t past_incidents_max = 100;
inline constexpr size_t open_incidents_max = 100;
/// Texts of all updates and postmortems on a page. Beyond, an incident has its latest update only.
inline constexpr size_t update_bytes_max = 1 << 20;

/// What the replicated state has for a page. Not for visitors yet.
struct page_facts {
  status_page page;
  std::vector<monitor> monitors;           ///< In the page's order.
  std::vector<incident_report> incidents;  ///< That it shows: open ones, then past ones.
  timestamp oldest;                        ///< From when on the account sees heartbeats.
  uint64_t index = 0;                      ///< All up to here is contained; later changes may be.
};

/// Reads what a page shows at `now`. REQUIRES: everything up to `index` was applied before. Errors:
/// not_found `not_found` where there is no such page; corruption, unavailable `storage_failed`.
[[nodiscard]] result<page_facts> read_page(const storage::table_reader& state,
                                           const status_page_id& id, uint64_t index, timestamp now);
/// The same of one that need not be stored.
[[nodiscard]] result<page_facts> read_page(const storage::table_reader& state, status_page page,
                                           uint64_t index, timestamp now);

/// The page as visitors may see it: nothing in it names a monitor's target, a person, or a resource
/// that is not on the page, and monitors have the names that the page gives them, in incidents too.
/// Monitors without figures have empty days.
[[nodiscard]] public_page public_view(const page_facts& facts, const page_figures& figures,
                                      timestamp now);

/// What the states of a page's monitors and its open incidents come to.
[[nodiscard]] overall_status overall_of(const std::vector<public_monitor>& monitors,
                                        const std::vector<incident_report>& open);

}  // namespace statushive::actors
