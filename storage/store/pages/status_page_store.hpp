#pragma once

#include <optional>
#include <string_view>
#include <vector>

#include "proto/model/command.hpp"
#include "proto/model/status_page.hpp"
#include "storage/store/apply_context.hpp"
#include "storage/store/listing.hpp"

namespace statushive::storage {

// Status pages: table `status_pages`, with `status_pages_by_name` (lists), `status_pages_by_slug`
// and `status_pages_by_domain`, which keep both unique in the cluster, `status_pages_by_monitor`
// and `status_page_counts`. Nothing else writes these rows.

[[nodiscard]] result<std::optional<status_page>> find_status_page(const table_reader& rows,
                                                                  const status_page_id& id);
[[nodiscard]] result<std::optional<status_page>> find_status_page_by_slug(const table_reader& rows,
                                                                          std::string_view slug);
/// `host` in lower case, without a port.
[[nodiscard]] result<std::optional<status_page>> find_status_page_by_domain(
    const table_reader& rows, std::string_view host);
/// By name, then id; only those with the name, if there is one. Reads limit pages, and offset +
/// limit rows of one index, with a name all that have it.
[[nodiscard]] result<status_page_list> list_status_pages(
    const table_reader& rows, const account_id& account, const page& wanted,
    const std::optional<std::string>& name = {});
/// Those that show a monitor, in order of id.
[[nodiscard]] result<std::vector<status_page_id>> status_pages_showing(const table_reader& rows,
                                                                       const monitor_id& monitor);
/// What a page shows, in its order.
[[nodiscard]] result<std::vector<monitor>> monitors_of(const table_reader& rows,
                                                       const status_page& shown);

/// As events and audit records hold it: that there is a password and what kind of logo, but neither
/// the hash (`hidden` stands in its place) nor the picture.
[[nodiscard]] status_page without_secrets(status_page value);

/// Stores the page as the command leaves it, and emits the event. Sets `updated_at` and `revision`,
/// and returns it so. REQUIRES: `before` is stored; slug and domains are not another page's.
[[nodiscard]] result<status_page> change_status_page(const status_page& before, status_page after,
                                                     apply_context& context);
/// Removes the page's rows, and emits the event; answers how many there were. What names the page
/// stays as it is. REQUIRES: `gone` is stored.
[[nodiscard]] result<uint64_t> erase_status_page(const status_page& gone, apply_context& context);

// Of all of them: permission_denied `not_owner` or `role_too_low` for a user who may not change the
// account's pages, not_found `not_found`, invalid_argument at the field. A monitor of another
// account is permission_denied `not_owner`, one that does not exist invalid_argument, both at
// `monitor_ids`. Answers are whole pages, password hash and logo included.

/// Further refusals: already_exists `already_exists`, `slug_taken` at `slug`, `domain_taken` at
/// `domains[n]`; permission_denied `plan_limit`.
[[nodiscard]] command_result apply(const create_status_page& body, apply_context& context);

/// A patch that changes nothing leaves nothing behind. Further refusals: aborted `if_match_failed`;
/// already_exists `slug_taken`, `domain_taken`.
[[nodiscard]] command_result apply(const update_status_page& body, apply_context& context);

/// Further refusals: aborted `if_match_failed`.
[[nodiscard]] command_result apply(const delete_status_page& body, apply_context& context);

}  // namespace statushive::storage
