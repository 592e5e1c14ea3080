#include "proto/model/notifications/notification_command.hpp"

#include "proto/model/owned_resource.hpp"

namespace statushive {
namespace {

constexpr row claim_rows[] = {
    {1, at<&claim_notifications::channel>},
    {2, at<&claim_notifications::ids>},
    {3, at<&claim_notifications::is_renewal>, {}, {.since_level = reliable_alerts_level}},
    {4, at<&claim_notifications::is_probe>, {}, {.since_level = reliable_alerts_level}},
    {5, at<&claim_notifications::is_release>, {}, {.since_level = reliable_alerts_level}},
};

constexpr row delivery_report_rows[] = {
    {1, at<&delivery_report::id>},
    {2, at<&delivery_report::attempt>},
    {3, at<&delivery_report::retry_at>},
    {4, at<&delivery_report::parts_done>},
    {5, at<&delivery_report::kept>},
    {6, at<&delivery_report::may_have_arrived>, {}, {.since_level = reliable_alerts_level}},
    {7, at<&delivery_report::hands_over>, {}, {.since_level = reliable_alerts_level}},
    {8, at<&delivery_report::is_probe>, {}, {.since_level = reliable_alerts_level}},
};

}  // namespace

const record& test_channel::rows() {
  return record::numbered<"test channel", &test_channel::id, &test_channel::spec>();
}
const record& retry_notification::rows() {
  return record::numbered<"retry notification", &retry_notification::id>();
}
const record& claim_notifications::rows() {
  return record::of<claim_notifications, claim_rows, "claim notifications">();
}
const record& delivery_report::rows() {
  return record::of<delivery_report, delivery_report_rows, "delivery report">();
}
const record& record_deliveries::rows() {
  return record::numbered<"record deliveries", &record_deliveries::reports>();
}
const record& review_alerts::rows() {
  return record::numbered<"review alerts", &review_alerts::work_max>();
}
const record& acknowledge_alert::rows() {
  return record::numbered<"acknowledge alert", &acknowledge_alert::message>();
}
const record& report_trouble::rows() {
  return record::numbered<"report trouble", &report_trouble::account, &report_trouble::facts,
                          &report_trouble::is_over, &report_trouble::edition,
                          &report_trouble::monitors>();
}
const record& change_subscription::rows() {
  return record::numbered<"change subscription", &change_subscription::page,
                          &change_subscription::id, &change_subscription::step,
                          &change_subscription::email>();
}

}  // namespace statushive
