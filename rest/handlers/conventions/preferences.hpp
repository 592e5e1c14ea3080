#pragma once

#include <string_view>
#include <utility>
#include <vector>

#include "rest/http/message.hpp"

namespace statushive::rest {

/// The elements of all headers of that name, such as `accept-language`, in order, each with its
/// weight in thousandths (RFC 9110, 12.4.2). Broken ones are left out.
[[nodiscard]] std::vector<std::pair<std::string_view, int>> preferences(
    const http::request& request, std::string_view header);

/// Whether French is wanted more than English; of two with the same weight, what is named first is.
[[nodiscard]] bool prefers_french(const http::request& request);
/// `coding` is `gzip` or `br`.
[[nodiscard]] bool takes_coding(const http::request& request, std::string_view coding);
/// Whether the client is a browser that wants a page: HTML is named, and not by `*/*`.
[[nodiscard]] bool takes_html(const http::request& request);

/// Names and values, in order (RFC 6265, 4.2.1).
[[nodiscard]] std::vector<std::pair<std::string_view, std::string_view>> cookies(
    const http::request& request);

}  // namespace statushive::rest
