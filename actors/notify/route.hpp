#pragma once

#include <optional>
#include <string>

#include "proto/vocabulary/network.hpp"
#include "proto/vocabulary/proxy.hpp"

namespace statushive::notify {

/// How a message gets to its receiver, and whom it trusts on the way. A value.
struct route {
  /// Judges the address that is connected to: the proxy's if there is one, else the receiver's.
  /// Behind a proxy it also judges a receiver that is named by its address or as `localhost`.
  address_policy policy = {};
  std::optional<proxy_address> proxy = {};
  bool is_cluster_proxy = false;    ///< The proxy is the cluster's rather than the channel's.
  std::string ca_certificate = {};  ///< PEM, trusted in addition to the system's authorities.
  bool skips_verification = false;  ///< Of the receiver's certificate, but never of a proxy's.
  bool is_test = false;             ///< A person waits, so a mail server must greet soon.
};

/// Sets the route's proxy from a channel's setting `proxy` and the cluster's `notification_proxy`.
/// The channel's counts if it is not empty, and `none` there means no proxy. Errors: those of
/// parse_proxy.
[[nodiscard]] result<void> choose_proxy(route& way, const std::string& of_channel,
                                        const std::string& of_cluster);

}  // namespace statushive::notify
