#include "actors/gateway/control/control_public_page_gateway.hpp"

#include <algorithm>
#include <memory>
#include <optional>
#include <utility>

#include "actors/gateway/identity/page_pass.hpp"
#include "actors/gateway/identity/password_hasher.hpp"
#include "actors/gateway/identity/secret_text.hpp"
#include "actors/gateway/refusals.hpp"
#include "cluster/control/control_plane.hpp"
#include "storage/store/pages/status_page_store.hpp"

namespace statushive {
namespace {

/// The same of what is private and of what does not exist.
error no_such_page() {
  return {errc::not_found, "not_found", "there is no such status page"};
}

}  // namespace

/// Somebody typed a password.
struct control_public_page_gateway::entrance {
  status_page page;
  secret_text password;
  std::string key;  ///< Of attempts_.
};

control_public_page_gateway::control_public_page_gateway(const gateway_services& shared,
                                                         pages_in_use& pages)
    : services_(shared),
      pages_(pages),
      attempts_(wrong_passwords_max, visitors_max, "this status page", shared.time) {}

void control_public_page_gateway::show(const page_name& which, const page_visitor& who,
                                       reply<shared_page> answer) {
  if (services_.is_stopping) return answer(refused_stopping());
  if (auto made = pages_.find(which)) {
    const auto admitted = admit(made->content.page, made->password_hash, who);
    return admitted ? answer(std::move(made)) : answer(admitted.failure());
  }
  // Who may not see it does not have it made, either.
  const auto page = stored(which);
  if (!page) return answer(page.failure());
  const auto admitted = admit(*page, page->spec.password_hash, who);
  if (!admitted) return answer(admitted.failure());
  // Making it takes a while, in which it may have been closed to the visitor.
  const bool is_own = who.account == page->account;
  pages_.open(page->id, [this, is_own, hash = page->spec.password_hash,
                         answer = std::move(answer)](result<shared_page> made) {
    if (!made || is_own) return answer(std::move(made));
    const auto& now = (*made)->content.page;
    const bool is_as_before = now.spec.is_public && (*made)->password_hash == hash;
    const auto still = is_as_before ? result<void>() : admit(now, (*made)->password_hash, {});
    still ? answer(std::move(made)) : answer(still.failure());
  });
}

void control_public_page_gateway::follow(const std::string& slug, const page_visitor& who,
                                         std::optional<event_position> after,
                                         reply<page_stream> answer) {
  show({page_name::kind::slug, slug}, who,
       [this, after, answer = std::move(answer)](const result<shared_page>& page) {
         if (!page) return answer(page.failure());
         answer(pages_.follow((*page)->content.page.id, after));
       });
}

bool control_public_page_gateway::has_domain(const std::string& host) const {
  const auto row = services_.control.view().find(storage::table::status_pages_by_domain, host);
  return !row || row->has_value();
}

result<status_page_spec> control_public_page_gateway::cover(const page_name& which) const {
  const auto page = stored(which);
  if (!page) return page.failure();
  const auto& whole = page->spec;
  if (!whole.is_public || whole.password_hash.empty()) return no_such_page();
  status_page_spec shown;
  shown.name = whole.name;
  shown.slug = whole.slug;
  shown.theme = whole.theme;
  shown.accent_color = whole.accent_color;
  shown.language = whole.language;
  return shown;
}

void control_public_page_gateway::show_monitor(const monitor_id& which, reply<shared_page> answer) {
  if (services_.is_stopping) return answer(refused_stopping());
  const auto text = which.str();
  if (auto made = pages_.find({page_name::kind::monitor, text})) return answer(std::move(made));
  const auto state = services_.control.view();
  const auto pages = status_pages_showing(state, which);
  if (!pages) return answer(pages.failure());
  for (const auto& id : *pages) {
    const auto page = find_status_page(state, id);
    if (!page) return answer(page.failure());
    const bool is_open = *page && (*page)->spec.is_public && (*page)->spec.password_hash.empty();
    if (!is_open) continue;
    return pages_.open(id, [answer = std::move(answer)](result<shared_page> made) {
      const bool is_closed = made && !(*made)->is_open();
      is_closed ? answer(no_such_page()) : answer(std::move(made));
    });
  }
  answer(error(errc::not_found, "not_found", "no public status page shows the monitor " + text));
}

void control_public_page_gateway::enter(const std::string& slug, const std::string& password,
                                        const std::string& source_address,
                                        reply<page_pass> answer) {
  if (services_.is_stopping) return answer(refused_stopping());
  auto page = stored({page_name::kind::slug, slug});
  if (!page) return answer(page.failure());
  if (!page->spec.is_public) return answer(no_such_page());
  auto key = page->id.str() + ' ' + subscriber_of(source_address);
  if (const auto admitted = attempts_.admit(key); !admitted) return answer(admitted.failure());
  const auto whose = page->account;
  const auto attempt = std::shared_ptr<const entrance>(
      new entrance{*std::move(page), secret_text(password), std::move(key)});
  services_.passwords.submit(whose,
                             [this, attempt, answer = std::move(answer)](const result<void>& turn) {
                               if (!turn) return answer(turn.failure());
                               answer(checked_pass(*attempt));
                             });
}

result<status_page> control_public_page_gateway::stored(const page_name& which) const {
  const auto state = services_.control.view();
  auto found = which.what == page_name::kind::domain ? find_status_page_by_domain(state, which.text)
                                                     : find_status_page_by_slug(state, which.text);
  if (!found) return found.failure();
  if (!*found) return no_such_page();
  return **std::move(found);
}

result<void> control_public_page_gateway::admit(const status_page& page,
                                                std::string_view password_hash,
                                                const page_visitor& who) const {
  if (!who.account.is_nil() && who.account == page.account) return {};
  if (!page.spec.is_public) return no_such_page();
  if (password_hash.empty()) return {};
  const auto now = services_.time.now();
  const bool has_pass = std::any_of(who.passes.begin(), who.passes.end(), [&](auto text) {
    return is_page_pass(text, services_.key, page.id, password_hash, now);
  });
  if (has_pass) return {};
  return error(errc::unauthenticated, "page_password_required",
               "the status page asks for a password")
      .hinting("send it as the form field `password` to POST /status/" + page.spec.slug + "/login");
}

/// On the thread for passwords, one after another, so that no attempt slips through between the
/// look at the limit and the count.
result<page_pass> control_public_page_gateway::checked_pass(const entrance& attempt) {
  if (auto admitted = attempts_.admit(attempt.key); !admitted) return admitted.failure();
  const auto& page = attempt.page;
  const auto& hash = page.spec.password_hash;
  if (!hash.empty()) {
    const auto is_right = is_typed_password(hash, attempt.password.text);
    if (!is_right) return is_right.failure();
    if (!*is_right) {
      attempts_.count(attempt.key);
      return error(errc::unauthenticated, "wrong_page_password",
                   "this is not the status page's password");
    }
    attempts_.forgive(attempt.key);
  }
  const auto expires_at = services_.time.now() + page_pass_life;
  return page_pass{make_page_pass(services_.key, page.id, hash, expires_at), page.spec.slug};
}

const figure_rows<control_public_page_gateway::statistics>
    control_public_page_gateway::statistics::figures = {
        {&statistics::passwords_failed, "statushive_status_page_password_failures_total",
         "Wrong passwords that visitors of pages gave."},
        {&statistics::passwords_refused, "statushive_status_page_password_refusals_total",
         "Passwords of visitors answered with 429 after too many wrong ones."},
};

}  // namespace statushive
