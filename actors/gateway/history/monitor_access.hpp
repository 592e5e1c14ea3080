#pragma once

#include "actors/gateway/reply.hpp"
#include "proto/model/monitor.hpp"
#include "proto/vocabulary/time.hpp"

namespace statushive::storage {
class table_reader;
}

namespace statushive {

/// The monitor, if the caller's account owns it. Errors: not_found `not_found`, permission_denied
/// `not_owner`.
[[nodiscard]] result<monitor> owned_monitor(const storage::table_reader& state, const caller& who,
                                            const monitor_id& id);

/// From when on heartbeats are shown to the caller's account. Errors: not_found `not_found`.
[[nodiscard]] result<timestamp> oldest_shown_to(const storage::table_reader& state,
                                                const caller& who, timestamp now);

/// Whether the operator lets it be watched. Asked about new targets only: one that was admitted
/// before stays admitted when a range is withdrawn; checks then fail and say so.
[[nodiscard]] result<void> check_target(const storage::table_reader& state,
                                        const monitor_spec& spec);

}  // namespace statushive
