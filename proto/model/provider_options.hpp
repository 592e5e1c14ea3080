#pragma once

#include <string>
#include <utility>
#include <vector>

#include "proto/model/user.hpp"

namespace statushive {

/// The identity provider through which people may sign in to the dashboard, by OpenID Connect.
struct provider_options {
  std::string issuer;  ///< Empty: there is none.
  std::string client_id;
  std::string client_secret;  ///< Empty for a public client. Never printed.
  std::string scopes = "openid email profile";
  std::string roles_claim = "groups";  ///< With dots for one inside an object.
  /// Values of that claim, and what they allow. Without any, only users who exist get in.
  std::vector<std::pair<std::string, role>> roles;
};

}  // namespace statushive
