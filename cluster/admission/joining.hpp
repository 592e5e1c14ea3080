#pragma once

#include <chrono>
#include <functional>
#include <string>

#include "cluster/identity/data_directory.hpp"
#include "proto/model/member.hpp"
#include "proto/model/node_config.hpp"
#include "proto/vocabulary/random.hpp"
#include "proto/vocabulary/result.hpp"
#include "proto/vocabulary/time.hpp"

namespace statushive::cluster {

struct join_options {
  endpoint member;    ///< Any member of the cluster.
  std::string token;  ///< As make_join_token writes it.
  /// As what this node wants to be known, with the id of its data directory and an address.
  statushive::member self;
  std::chrono::milliseconds patience{60'000};          ///< For all attempts together.
  std::chrono::milliseconds attempt_patience{12'000};  ///< More than a member takes to refuse.
  std::chrono::milliseconds pause{1'000};              ///< Between two attempts.
  /// Gets a line for each attempt that failed and is made again. May be null.
  std::function<void(const std::string& line)> log;
};

/// Makes a node a member of a running cluster: asks for its certificate and the cluster's key, and
/// keeps them in the directory. Blocks. A crash at any moment leaves a directory that joins again,
/// as the same node, with the same token. REQUIRES: directory.is_joining(). Errors: `join_failed`
/// with a sentence; failed_precondition `data_dir_unwritable`.
[[nodiscard]] result<void> join_cluster(data_directory& directory, const join_options& options,
                                        const clock& time);

/// Brings a request to a member that has proved to know the cluster secret, and gives its answer.
using trusted_member = std::function<result<std::string>(const std::string& request)>;

/// One attempt of the same without a token. Errors: those of `ask`, the member's refusal,
/// corruption; failed_precondition `data_dir_unwritable`.
[[nodiscard]] result<void> join_as_peer(data_directory& directory, const member& self,
                                        const trusted_member& ask, const clock& time);

}  // namespace statushive::cluster
