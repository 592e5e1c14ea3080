#pragma once

#include "actors/gateway/reply.hpp"
#include "rest/http/message.hpp"
#include "rest/json/routes/route_description.hpp"

namespace statushive::rest {

inline constexpr size_t entity_tags_max = 16;

/// What If-Match (RFC 9110, 13.1.1) and Idempotency-Key ask for, where the route takes part in
/// them; elsewhere they are ignored. `*` asks for nothing, because what does not exist cannot be
/// changed anyway. Tags that are not of this API's making are none of the revisions.
/// Errors: invalid_argument `invalid_header` at the header.
[[nodiscard]] result<request_terms> terms_of(const route_description& route,
                                             const http::request& request);

/// What the header X-Index says that the client has seen on any node: a log index, 0 without the
/// header. Errors: as above.
[[nodiscard]] result<uint64_t> seen_index(const http::request& request);

}  // namespace statushive::rest
