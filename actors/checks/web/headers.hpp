#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "proto/model/monitor.hpp"

namespace statushive::checks {

/// Those that are not empty, trimmed.
[[nodiscard]] std::vector<std::string_view> lines_of(std::string_view text);
/// The name in lower case, and the value.
[[nodiscard]] std::pair<std::string, std::string_view> split_header(std::string_view line);
/// Of HTTP/1's first line; 0 if it is none.
[[nodiscard]] uint16_t status_in(std::string_view line);
[[nodiscard]] std::string base64(std::string_view bytes);
/// Events, cameras, radio: what goes on until the visitor leaves.
[[nodiscard]] bool is_stream(std::string_view content_type);
/// What follows the URL's host and port, without a fragment.
[[nodiscard]] std::string_view path_of(std::string_view url);

/// Errors: invalid_argument at `field`, with the number of the line and nothing of its value.
[[nodiscard]] result<void> validate_headers(const std::string& field, std::string_view text);

/// Beside that of the monitor's URL. Another one gets no login, no secret headers, and no chosen
/// Authorization, Cookie or Host.
enum class origin_of_hop : uint8_t { same, other };

/// The chosen ones, and a User-Agent. Each line ends with CR LF.
[[nodiscard]] std::string headers_for(const monitor_spec& spec, origin_of_hop origin);
/// Unless there is one of that name.
void add_default(std::string& headers, std::string_view name, std::string_view value);
/// A request of HTTP/1.1 without a body.
[[nodiscard]] std::string request_head(http_method method, std::string_view url,
                                       const url_target& to, const std::string& headers);

}  // namespace statushive::checks
