#include "actors/gateway/history/latest_heartbeats.hpp"

#include <memory>
#include <utility>

#include "cluster/reading/heartbeat_readers.hpp"

namespace statushive {

void add_latest(const cluster::heartbeat_readers& heartbeats, std::vector<monitor> monitors,
                reply<std::vector<monitor_overview>> answer) {
  const auto shown = std::make_shared<std::vector<monitor>>(std::move(monitors));
  heartbeats.latest_of(*shown, [shown, answer = std::move(answer)](auto latest) {
    std::vector<monitor_overview> overviews;
    overviews.reserve(shown->size());
    for (size_t i = 0; i < shown->size(); ++i) {
      overviews.push_back({std::move((*shown)[i]), std::move(latest[i].beat), latest[i].is_away});
    }
    answer(std::move(overviews));
  });
}

}  // namespace statushive
