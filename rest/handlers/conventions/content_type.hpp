#pragma once

#include "proto/vocabulary/result.hpp"
#include "rest/http/message.hpp"

namespace statushive::rest {

/// Whether the request's Content-Type lets its body be JSON: it is `application/json`, in UTF-8
/// where it names a character set (RFC 9110, 8.3.1), or missing, or what clients send by
/// themselves. No page of another site can abuse that: tokens are headers, which need a preflight.
/// Errors: invalid_argument `unsupported_media_type`.
[[nodiscard]] result<void> check_content_type(const http::request& request);

}  // namespace statushive::rest
