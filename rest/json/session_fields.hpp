#pragma once

#include <string>
#include <vector>

#include "actors/gateway/session_gateway.hpp"
#include "proto/fields/resource.hpp"

namespace statushive::rest {

struct refresh_credentials {
  std::string refresh_token;
};

struct password_pair {
  std::string current_password;
  std::string new_password;
};

/// Which credentials the body of a token request holds.
enum class grant_type : uint8_t { password, refresh_token };
struct grant_query {
  grant_type type = grant_type::password;
};

struct logout_query {
  session_gateway::logout_scope which = session_gateway::logout_scope::this_session;
};

[[nodiscard]] const resource<nothing, grant_query>& grant_query_resource();
[[nodiscard]] const resource<nothing, password_credentials>& password_credentials_resource();
[[nodiscard]] const resource<nothing, refresh_credentials>& refresh_credentials_resource();
[[nodiscard]] const resource<nothing, logout_query>& logout_query_resource();
[[nodiscard]] const resource<nothing, password_pair>& password_pair_resource();
[[nodiscard]] const resource<nothing, factor_change>& factor_change_resource();

/// The code of a second factor, in a login.
inline constexpr field otp_field{.name = "otp",
                                 .use = field_use::optional,
                                 .is_secret = true,
                                 .low = 1,
                                 .high = 40,
                                 .meaning = {"The app's code, or a recovery code.",
                                             "Le code de l'application, ou un code de secours."},
                                 .example = "\"287082\""};

// Answers.

[[nodiscard]] const resource<factor_offer>& factor_offer_resource();
[[nodiscard]] const resource<std::vector<std::string>>& recovery_codes_resource();
/// `{"access_token", "refresh_token", ..., "user": {...}}`
[[nodiscard]] const resource<token_grant>& token_resource();
/// `{"token_keys": [...]}`
[[nodiscard]] const resource<std::vector<std::string>>& token_keys_resource();
/// `{"user": {...}, "limits": {...}}`
[[nodiscard]] const resource<profile>& self_resource();
/// `{"changed": true}`
[[nodiscard]] const resource<nothing>& password_change_resource();

}  // namespace statushive::rest
