#include "actors/notify/route.hpp"

namespace statushive::notify {

result<void> choose_proxy(route& way, const std::string& of_channel,
                          const std::string& of_cluster) {
  const auto& chosen = of_channel.empty() ? of_cluster : of_channel;
  if (chosen.empty() || chosen == "none") return {};
  auto proxy = parse_proxy(chosen);
  if (!proxy) return proxy.failure();
  way.proxy = *std::move(proxy);
  way.is_cluster_proxy = of_channel.empty();
  return {};
}

}  // namespace statushive::notify
