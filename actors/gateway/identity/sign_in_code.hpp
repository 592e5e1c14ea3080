#pragma once

#include <chrono>
#include <string>

#include "actors/gateway/reply.hpp"

namespace statushive {

namespace cluster {
class cluster_key;
}
namespace storage {
class table_reader;
}

// Lets whoever has it choose a user's address and password. That changes the user, and so it is
// good once.

inline constexpr std::chrono::hours sign_in_code_life{1};

[[nodiscard]] std::string make_sign_in_code(const user& of, const cluster::cluster_key& key,
                                            timestamp now);

/// The user, on the terms that nobody changed them since. Errors: invalid_argument `invalid_grant`;
/// those of the read.
[[nodiscard]] result<caller> holder_of_code(std::string_view code,
                                            const storage::table_reader& state,
                                            const cluster::cluster_key& key, timestamp now);

}  // namespace statushive
