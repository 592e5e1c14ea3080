#pragma once

#include <chrono>
#include <functional>
#include <string>
#include <vector>

#include "rest/https/acme_key.hpp"

namespace statushive::rest {

struct acme_order {
  std::string directory;
  std::vector<std::string> names;
  /// Waits; false when the order is to be given up.
  std::function<bool(std::chrono::milliseconds)> pause;
};

/// Gets a certificate for a new key (RFC 8555), and answers both as one text in PEM. Blocks, for a
/// few minutes at worst. REQUIRES: port 80 of the names answers HTTP-01 challenges with `account`.
/// Errors: unavailable `acme_failed`, with the authority's words and the wait that it asks for.
[[nodiscard]] result<std::string> order_certificate(const acme_order& wanted,
                                                    const acme_key& account);

/// Whether the text has a certificate for all the names, with more than a third of its life left.
[[nodiscard]] bool is_good_for_now(const std::string& pem, const std::vector<std::string>& names,
                                   timestamp now);

}  // namespace statushive::rest
