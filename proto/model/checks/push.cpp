#include "proto/model/checks/push.hpp"

namespace statushive {

const record& push_signal::rows() {
  return record::numbered<"push signal", &push_signal::kind, &push_signal::message,
                          &push_signal::took>();
}

const record& push_state::rows() {
  return record::numbered<"push state", &push_state::started_at, &push_state::ended_at,
                          &push_state::end>();
}

const record& record_push::rows() {
  return record::numbered<"record push", &record_push::monitor, &record_push::signal>();
}

}  // namespace statushive
