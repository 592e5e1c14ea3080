#pragma once

#include <cstdint>

#include "rest/http/message.hpp"
#include "rest/https/acme_key.hpp"

namespace statushive::rest {

/// What a node with HTTPS says to a request without TLS: the answer to an ACME challenge where
/// `account` is not null, the way to `https_port` for what only reads, and else a refusal, so that
/// programs that send secrets in the clear do not seem to work.
[[nodiscard]] http::response answer_plainly(const http::request& request, uint16_t https_port,
                                            const acme_key* account);

}  // namespace statushive::rest
