#include "cluster/restore/resealing.hpp"

#include "cluster/identity/base64url.hpp"
#include "proto/model/monitor.hpp"
#include "proto/model/notifications/channel.hpp"
#include "proto/model/user.hpp"

namespace statushive::cluster {
namespace {

result<void> reseal(std::string& sealed, const resealing& keys) {
  if (sealed.empty()) return {};
  const auto secret = keys.from.open(sealed);
  if (!secret) return secret.failure();
  sealed = keys.to.seal(*secret, keys.random);
  return {};
}

result<void> reseal(user& row, const resealing& keys) {
  return row.second_factor ? reseal(row.second_factor->sealed_secret, keys) : result<void>();
}

result<void> reseal(channel& row, const resealing& keys) {
  return reseal(row.spec.sealed, keys);
}

result<void> reseal(monitor& row, const resealing& keys) {
  for (const auto& [member, name] : monitor_secrets) {
    auto sealed = from_base64url(row.spec.*member).value_or("");
    if (auto done = reseal(sealed, keys); !done) return done;
    row.spec.*member = to_base64url(sealed);
  }
  return {};
}

template <class Row>
result<std::string> resealed(std::string_view bytes, const resealing& keys) {
  auto row = decode<Row>(bytes);
  if (!row) return row.failure();
  if (auto done = reseal(*row, keys); !done) return done.failure();
  return encode(*row);
}

}  // namespace

result<std::string> resealing::of(storage::table rows, std::string_view key,
                                  std::string_view value) const {
  if (rows == storage::table::users) return resealed<user>(value, *this);
  if (rows == storage::table::monitors) return resealed<monitor>(value, *this);
  if (rows == storage::table_of<channel_spec>) return resealed<channel>(value, *this);
  if (rows != storage::table::meta || !key.starts_with(meta_key(storage::meta_row::token_key)))
    return std::string(value);
  const auto old = from.open(value);
  if (!old) return old.failure();
  return to.seal(random_bytes(old->size(), random), random);
}

}  // namespace statushive::cluster
