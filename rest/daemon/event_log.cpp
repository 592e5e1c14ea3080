#include "rest/daemon/event_log.hpp"

#include <spdlog/spdlog.h>

#include "actors/gateway/gateways.hpp"
#include "proto/model/checks/check_types.hpp"
#include "proto/vocabulary/overloaded.hpp"

namespace statushive::rest {
namespace {

/// The rest of a URL may hold secrets.
std::string host_of(const monitor_spec& spec) {
  auto target = target_of(spec.type, spec.url);
  return target ? target->host : "?";
}

void log(const event_body& body) {
  std::visit(
      overloaded{
          [](const monitor_created& e) {
            spdlog::info("monitor {} created for {}", e.monitor.id.str(), host_of(e.monitor.spec));
          },
          [](const monitor_updated& e) { spdlog::info("monitor {} changed", e.monitor.id.str()); },
          [](const monitor_deleted& e) { spdlog::info("monitor {} deleted", e.id.str()); },
          [](const monitor_transitioned& e) {
            const auto* why = e.to.reason == failure_reason::none ? "" : ": ";
            spdlog::info("monitor {} is {}{}{}", e.id.str(), name_of(e.to.state), why,
                         *why == '\0' ? std::string_view() : name_of(e.to.reason));
          },
          [](const settings_changed&) { spdlog::info("settings of the cluster changed"); },
          [](const member_changed& e) {
            spdlog::info("member {} ({}) runs {}", e.member.id.str(), e.member.name,
                         e.member.version);
          },
          [](const member_removed& e) {
            spdlog::info("{} ({}) is no member any more", e.id.str(), e.name);
          },
          [](const shard_assigned& e) {
            spdlog::debug("shard {} is run by {} in epoch {}", e.shard.number.value(),
                          e.shard.owner.str(), e.shard.epoch.value());
          },
          [](const incident_created& e) {
            spdlog::info("incident {} opened by a {}", e.incident.id.str(),
                         e.incident.source == incident_source::person ? "person" : "monitor");
          },
          [](const incident_updated& e) {
            spdlog::info("incident {} is {}", e.incident.id.str(), name_of(e.incident.status));
          },
          [](const incident_deleted& e) { spdlog::info("incident {} deleted", e.id.str()); },
          [](const status_page_created& e) {
            spdlog::info("status page {} created as {}", e.page.id.str(), e.page.spec.slug);
          },
          [](const status_page_updated& e) {
            spdlog::info("status page {} changed", e.page.id.str());
          },
          [](const status_page_deleted& e) { spdlog::info("status page {} deleted", e.id.str()); },
      },
      body);
}

}  // namespace

void event_log::tell(gateways& edge) {
  edge_ = &edge;
  // Of what came since they were made.
  edge.notice_events();
}

void event_log::on_reset(uint64_t index) {
  spdlog::debug("state at index {}", index);
  for (auto* listener : others_)
    listener->on_reset(index);
  if (auto* edge = edge_.load()) edge->notice_reset(index);
}

void event_log::on_applied(uint64_t index, const std::vector<event>& events) {
  for (const auto& applied : events)
    log(applied.body);
  for (auto* listener : others_)
    listener->on_applied(index, events);
  auto* edge = edge_.load();
  if (edge != nullptr && !events.empty()) edge->notice_events();
}

void event_log::on_outbox_changed(const std::vector<channel_id>& channels) {
  for (auto* listener : others_)
    listener->on_outbox_changed(channels);
}

}  // namespace statushive::rest
