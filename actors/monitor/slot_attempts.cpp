#include "actors/monitor/slot_attempts.hpp"

namespace statushive::actors {

bool slot_attempts::decides(check_result found, bool is_news, uint8_t retries) {
  if (found == check_result::no_data) {
    return failed_ == 0 || !spoil();
  }
  if (found != check_result::down || !is_news || failed_ >= retries) return true;
  ++failed_;
  return false;
}

bool slot_attempts::doubt() {
  if (failed_ > 0) return false;
  ++failed_;
  return true;
}

bool slot_attempts::spoil() {
  if (spoiled_ >= spoiled_max) return false;
  ++spoiled_;
  return true;
}

}  // namespace statushive::actors
