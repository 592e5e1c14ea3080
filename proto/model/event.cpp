#include "proto/model/event.hpp"

#include "proto/fields/one_of.hpp"

namespace statushive {
namespace {

constexpr row event_rows[] = {
    {1, at<&event::visible_to>},
    {2, at<&event::at>},
    {16, at<&event::body>},
};

/// Numbers are stored; never change one.
constexpr auto bodies = in_order(std::to_array({
    alternative_of<event_body, &monitor_created::monitor>(16, "monitor_created"),
    alternative_of<event_body, &monitor_updated::monitor>(17, "monitor_updated"),
    alternative_of<event_body, monitor_deleted>(18, "monitor_deleted"),
    alternative_of<event_body, monitor_transitioned>(19, "monitor_transitioned"),
    alternative_of<event_body, &settings_changed::settings>(20, "settings_changed"),
    alternative_of<event_body, &member_changed::member>(21, "member_changed"),
    alternative_of<event_body, &shard_assigned::shard>(22, "shard_assigned"),
    alternative_of<event_body, incident_created>(23, "incident_created"),
    alternative_of<event_body, incident_updated>(24, "incident_updated"),
    alternative_of<event_body, incident_deleted>(25, "incident_deleted"),
    alternative_of<event_body, &status_page_created::page>(26, "status_page_created"),
    alternative_of<event_body, &status_page_updated::page>(27, "status_page_updated"),
    alternative_of<event_body, status_page_deleted>(28, "status_page_deleted"),
    alternative_of<event_body, member_removed>(29, "member_removed"),
}));

}  // namespace

const record& monitor_deleted::rows() {
  return record::numbered<"monitor event", &monitor_deleted::id, &monitor_deleted::number>();
}
const record& monitor_transitioned::rows() {
  return record::numbered<"monitor event", &monitor_transitioned::id, &monitor_transitioned::number,
                          &monitor_transitioned::shard, &monitor_transitioned::from,
                          &monitor_transitioned::to, &monitor_transitioned::slot>();
}
const record& member_removed::rows() {
  return record::numbered<"member event", &member_removed::id, &member_removed::name>();
}
const record& incident_created::rows() {
  return record::numbered<"incident event", &incident_created::incident,
                          &incident_created::update>();
}
const record& incident_updated::rows() {
  return record::numbered<"incident event", &incident_updated::incident,
                          &incident_updated::update>();
}
const record& incident_deleted::rows() {
  return record::numbered<"incident event", &incident_deleted::id>();
}
const record& status_page_deleted::rows() {
  return record::numbered<"status page event", &status_page_deleted::id,
                          &status_page_deleted::slug>();
}
const record& event::rows() {
  return record::of<event, event_rows, "event">();
}
const record& audit_record::rows() {
  return record::numbered<
      "audit record", &audit_record::at, &audit_record::actor, &audit_record::source_address,
      &audit_record::action, &audit_record::account, &audit_record::resource_kind,
      &audit_record::resource_id, &audit_record::before, &audit_record::after>();
}

std::span<const alternative> event_body::alternatives() {
  return bodies;
}

event_body::event_body(const event_body&) = default;
event_body::event_body(event_body&&) noexcept = default;
event_body& event_body::operator=(const event_body&) = default;
event_body& event_body::operator=(event_body&&) noexcept = default;
event_body::~event_body() = default;

bool operator==(const event_body& one, const event_body& other) {
  return static_cast<const event_variant&>(one) == static_cast<const event_variant&>(other);
}

std::string_view name_of(const event_body& body) {
  return bodies[body.index()].name;
}

}  // namespace statushive
