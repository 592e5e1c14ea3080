#pragma once

#include "actors/gateway/status_page_gateway.hpp"
#include "proto/fields/resource.hpp"

namespace statushive::rest {

/// A page without its secrets: of logo and password it says only whether they are there.
[[nodiscard]] const resource<status_page, status_page_changes>& status_page_resource();
[[nodiscard]] const resource<nothing, status_page_query>& status_page_query_resource();

// Answers.

/// `{"status_page": {...}}`
[[nodiscard]] const resource<status_page>& one_status_page_resource();
/// `{"status_page": {...}, "monitors": [...]}`
[[nodiscard]] const resource<status_page_details>& status_page_details_resource();
/// `{"status_pages": [...], "total"}`
[[nodiscard]] const resource<status_page_list>& status_page_list_resource();

[[nodiscard]] const resource<page_draft>& draft_resource();

}  // namespace statushive::rest
