#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "actors/gateway/monitor_gateway.hpp"
#include "actors/gateway/pages/public_page.hpp"
#include "actors/gateway/reply.hpp"
#include "proto/model/status_page.hpp"

namespace statushive {

/// Bound of a query's `limit`; the smallest is 1.
inline constexpr uint32_t status_page_list_limit_max = 100;

struct status_page_query {
  uint32_t limit = 50;
  uint32_t offset = 0;
  std::optional<std::string> name = {};  ///< Only what is called so.
};

struct status_page_list {
  std::vector<status_page> pages;  ///< By name, then id.
  uint32_t total = 0;
};

struct status_page_details {
  status_page page;
  std::vector<monitor_overview> monitors;  ///< In the page's order.
};

/// What people ask of a page, new or not.
struct status_page_changes {
  status_page_patch patch;  ///< But for monitors, logo and password.
  /// Which monitors, in which order. Those that stay keep their settings.
  std::optional<std::vector<monitor_id>> monitors;
  /// Names, descriptions and groups; monitors that are not among them lose theirs.
  std::optional<std::vector<page_monitor>> settings;
  std::optional<std::string> logo;      ///< A data URI (RFC 2397); empty: none any more.
  std::optional<std::string> password;  ///< Empty: none is asked for any more.
};

inline constexpr std::chrono::minutes page_draft_life{10};

/// A page with changes that are not stored. The token holds all of it, so any node shows it.
struct page_draft {
  std::string token;
  timestamp expires_at;
};

/// Status pages, for the edge. Errors beside proposal_done's: not_found `not_found`,
/// permission_denied `not_owner` (another account's page or monitor), `role_too_low`,
/// `scope_missing`, `plan_limit`; already_exists `slug_taken`, `domain_taken`; aborted
/// `if_match_failed`; unavailable `superseded`, where another change came between; invalid_argument
/// at the field; those of hash_password. Thread-safe.
class status_page_gateway {
 public:
  virtual ~status_page_gateway() = default;

  virtual void list(const caller& who, const status_page_query& query,
                    reply<status_page_list> answer) = 0;
  virtual void show(const caller& who, const status_page_id& id,
                    reply<status_page_details> answer) = 0;
  /// Without a slug the page gets a free one that is made from its name.
  virtual void create(const caller& who, status_page_changes wanted, reply<status_page> answer) = 0;
  virtual void update(const caller& who, const status_page_id& id, status_page_changes wanted,
                      reply<status_page> answer) = 0;
  [[nodiscard]] virtual result<page_draft> draft(const caller& who, const status_page_id& id,
                                                 status_page_changes wanted) const = 0;
  /// For whoever has the token. Errors: not_found also for one that has expired.
  virtual void preview(const std::string& token, reply<public_page> answer) = 0;
  virtual void remove(const caller& who, const status_page_id& id, reply<void> answer) = 0;
};

}  // namespace statushive
