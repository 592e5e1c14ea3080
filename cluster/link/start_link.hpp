#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>

#include "cluster/certificates/node_credentials.hpp"
#include "cluster/link/link.hpp"
#include "cluster/link/session.hpp"
#include "proto/model/command.hpp"
#include "proto/model/node_config.hpp"
#include "proto/vocabulary/ids.hpp"
#include "proto/vocabulary/result.hpp"
#include "proto/vocabulary/time.hpp"

namespace statushive::cluster {

struct link_options {
  cluster_id cluster;
  node_id node;
  uint64_t incarnation = 0;  ///< Grows with each start of the node.
  uint32_t feature_level = statushive::feature_level;
  /// PEM, as write_pem writes it (cluster/certificates): key, certificate, authority.
  std::string credentials_path;
  /// In place of that file, for a node that has none yet.
  std::optional<node_credentials> credentials;
  endpoint listen;  ///< Port 0: any free one, see link::address().
  std::optional<endpoint> advertised;  ///< Where others reach it, if that is not where it listens.
  link_timing timing;
};

/// Listens, and connects to whom set_peers names, on threads of its own. `listener` and `wall`
/// outlive the link. Errors: failed_precondition `certificate_unusable` and `cannot_listen`.
[[nodiscard]] result<std::unique_ptr<link>> start_link(const link_options& options,
                                                       link_listener& listener, const clock& wall);

}  // namespace statushive::cluster
