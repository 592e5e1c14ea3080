#pragma once

#include <string>
#include <string_view>

#include "proto/vocabulary/result.hpp"

namespace statushive::channels {

/// The certificates of a PEM text (RFC 7468) in their strict form. Any line ends are accepted, also
/// none, and text between the certificates is dropped. Errors: invalid_argument at `field`, with
/// the line of the mistake and an example. They never repeat the text, which may hold a key.
[[nodiscard]] result<std::string> normalized_certificates(std::string_view pem,
                                                          const std::string& field);

}  // namespace statushive::channels
