#include "proto/model/transition.hpp"

namespace statushive {
const record& transition_record::rows() {
  return record::numbered<"transition", &transition_record::version, &transition_record::from,
                          &transition_record::to, &transition_record::at, &transition_record::slot,
                          &transition_record::reason, &transition_record::evidence,
                          &transition_record::confirmed_by>();
}

const record& late_outage::rows() {
  return record::numbered<"late outage", &late_outage::first, &late_outage::last_slot,
                          &late_outage::ended_at, &late_outage::failed_checks,
                          &late_outage::is_message_due>();
}

}  // namespace statushive
