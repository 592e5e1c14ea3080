#include "proto/model/idempotency.hpp"

#include <algorithm>

namespace statushive {

const record& idempotency::rows() {
  return record::numbered<"idempotency", &idempotency::key, &idempotency::route,
                          &idempotency::body_hash>();
}
const record& idempotency_record::rows() {
  return record::numbered<"idempotency record", &idempotency_record::route,
                          &idempotency_record::body_hash, &idempotency_record::resource_id,
                          &idempotency_record::expires_at>();
}

bool is_idempotency_key(std::string_view text) {
  return !text.empty() && text.size() <= idempotency_key_bytes_max &&
         std::ranges::all_of(text, [](char c) { return c >= ' ' && c <= '~'; });
}

}  // namespace statushive
