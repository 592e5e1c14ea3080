#include "proto/model/notifications/notification.hpp"

#include "proto/model/owned_resource.hpp"

namespace statushive {
namespace {

constexpr row attempt_rows[] = {
    {1, at<&delivery_attempt::at>},
    {2, at<&delivery_attempt::node>},
    {3, at<&delivery_attempt::outcome>},
    {4, at<&delivery_attempt::status>},
    {5, at<&delivery_attempt::words>},
    {6, at<&delivery_attempt::took>},
    {7, at<&delivery_attempt::blocked_address>, {}, {.since_level = reliable_alerts_level}},
};

}  // namespace

const record& alert_facts::rows() {
  return record::numbered<"alert facts", &alert_facts::subject, &alert_facts::topic,
                          &alert_facts::name, &alert_facts::target, &alert_facts::severity,
                          &alert_facts::reason, &alert_facts::detail, &alert_facts::since,
                          &alert_facts::until, &alert_facts::failed_checks, &alert_facts::status,
                          &alert_facts::acknowledged_by, &alert_facts::tags,
                          &alert_facts::description, &alert_facts::is_late>();
}
const record& summary_line::rows() {
  return record::numbered<"summary line", &summary_line::kind, &summary_line::facts>();
}
const record& storm_summary::rows() {
  return record::numbered<"storm summary", &storm_summary::down, &storm_summary::up,
                          &storm_summary::other, &storm_summary::still_down,
                          &storm_summary::lines>();
}
const record& delivery_attempt::rows() {
  return record::of<delivery_attempt, attempt_rows, "delivery attempt">();
}
const record& notification::rows() {
  return record::numbered<
      "notification", &notification::id, &notification::account, &notification::channel,
      &notification::thread, &notification::kind, &notification::facts, &notification::summary,
      &notification::subscriber, &notification::trial, &notification::created_at,
      &notification::state, &notification::expires_at, &notification::due_at,
      &notification::claimed_by, &notification::claimed_at, &notification::is_overtaken,
      &notification::is_plain, &notification::parts_done, &notification::attempt_count,
      &notification::attempts, &notification::kept, &notification::unconfirmed_attempts>();
}
const record& subscriber::rows() {
  return record::numbered<"subscriber", &subscriber::id, &subscriber::page, &subscriber::email,
                          &subscriber::asked_at, &subscriber::is_confirmed,
                          &subscriber::refusals>();
}

}  // namespace statushive
