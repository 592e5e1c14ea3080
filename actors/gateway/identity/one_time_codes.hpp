#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "proto/model/user.hpp"
#include "proto/vocabulary/random.hpp"

namespace statushive {

// The codes of a second factor. Those of an app are RFC 6238's as all apps make them: SHA-1, six
// digits, 30 seconds. What people type counts without spaces, hyphens and case. Secrets are in
// base32, as apps take them.

/// 160 bits (RFC 4226, 4).
[[nodiscard]] std::string make_totp_secret(random_source& random);
/// What an app reads from a QR code.
[[nodiscard]] std::string totp_url(std::string_view secret, std::string_view email);
/// The step whose code this is: that of `now`, or one beside it. Nothing for any other, and for a
/// secret of less than 128 bits.
[[nodiscard]] std::optional<uint64_t> totp_step(std::string_view secret, std::string_view typed,
                                                timestamp now);

/// Ten, of 80 bits each, so that a plain hash keeps them.
[[nodiscard]] std::vector<std::string> make_recovery_codes(random_source& random);
[[nodiscard]] std::string hash_of_recovery_code(std::string_view typed);

/// What a login with this code would use up; nothing if it is wrong or used.
[[nodiscard]] std::optional<factor_proof> proof_of(std::string_view typed,
                                                   const second_factor& factor,
                                                   std::string_view secret, timestamp now);

}  // namespace statushive
