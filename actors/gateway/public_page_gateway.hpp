#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "actors/gateway/pages/pages_in_use.hpp"
#include "actors/gateway/reply.hpp"

namespace statushive {

/// How long a visitor who gave a page's password may look at it without giving it again.
inline constexpr std::chrono::days page_pass_life{7};

/// Who looks at a page.
struct page_visitor {
  account_id account = {};  ///< Of a token; nil: none.
  /// What they show for having given a password: texts of page_pass.
  std::vector<std::string_view> passes = {};
};

/// Says that somebody knew a page's password. Good on all nodes until it expires, the password
/// changes or the page goes.
struct page_pass {
  std::string text;  ///< Of [A-Za-z0-9._-].
  std::string slug;  ///< Of the page.
};

/// Status pages for visitors. A page that is in use is answered at once, from memory and on the
/// caller's thread; another one when it is made. A page that is not public exists for its account
/// alone. Errors of all: not_found `not_found`; unavailable `queue_full`, `stopping`,
/// `storage_failed`; corruption. Thread-safe.
class public_page_gateway {
 public:
  virtual ~public_page_gateway() = default;

  /// Further errors: unauthenticated `page_password_required`. REQUIRES: the name is no monitor's.
  virtual void show(const page_name& which, const page_visitor& who, reply<shared_page> answer) = 0;
  /// The page's events behind `after`, or from now on. Further errors: as show(); unavailable
  /// `too_many_streams`.
  virtual void follow(const std::string& slug, const page_visitor& who,
                      std::optional<event_position> after, reply<page_stream> answer) = 0;
  /// How a page looks to those who have yet to give its password: name, slug, colours and language,
  /// and nothing else. Errors: not_found also for a page that asks for none.
  [[nodiscard]] virtual result<status_page_spec> cover(const page_name& which) const = 0;
  /// Whether the host is a page's own domain, or that cannot be read. One point read.
  [[nodiscard]] virtual bool has_domain(const std::string& host) const = 0;
  /// A page that shows the monitor to everybody, for its badges.
  virtual void show_monitor(const monitor_id& which, reply<shared_page> answer) = 0;
  /// Gives a pass for the page's password. A page that asks for none gives one for any. Further
  /// errors: unauthenticated `wrong_page_password`; resource_exhausted `too_many_attempts`.
  virtual void enter(const std::string& slug, const std::string& password,
                     const std::string& source_address, reply<page_pass> answer) = 0;
};

}  // namespace statushive
