#include "proto/model/notifications/notification_command.hpp"

namespace statushive {

const record& test_channel::rows() {
  return record::numbered<"test channel", &test_channel::id, &test_channel::spec>();
}
const record& retry_notification::rows() {
  return record::numbered<"retry notification", &retry_notification::id>();
}
const record& claim_notifications::rows() {
  return record::numbered<"claim notifications", &claim_notifications::channel,
                          &claim_notifications::ids>();
}
const record& delivery_report::rows() {
  return record::numbered<"delivery report", &delivery_report::id, &delivery_report::attempt,
                          &delivery_report::retry_at, &delivery_report::parts_done,
                          &delivery_report::kept>();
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
