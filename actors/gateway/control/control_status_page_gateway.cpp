#include "actors/gateway/control/control_status_page_gateway.hpp"

#include <algorithm>
#include <utility>

#include "actors/gateway/control/ownership.hpp"
#include "actors/gateway/history/latest_heartbeats.hpp"
#include "actors/gateway/history/monitor_access.hpp"
#include "actors/gateway/identity/password_hasher.hpp"
#include "actors/gateway/identity/secret_text.hpp"
#include "actors/gateway/identity/ticket.hpp"
#include "actors/gateway/list_bounds.hpp"
#include "actors/gateway/node_hooks.hpp"
#include "actors/gateway/pages/page_arrangement.hpp"
#include "actors/gateway/pages/page_picture.hpp"
#include "actors/gateway/refusals.hpp"
#include "actors/zones/time_zone.hpp"
#include "cluster/control/control_plane.hpp"
#include "cluster/reading/heartbeat_readers.hpp"
#include "storage/store/pages/status_page_store.hpp"

namespace statushive {
namespace {

using storage::table_reader;

/// How often a change is made again because another one came between. Of as many clients that want
/// the same slug at once, each gets one.
constexpr int tries_max = 32;
constexpr uint32_t small_numbers_max = 9;
constexpr std::string_view draft_purpose = "statushive page draft";

bool failed_with(const command_result& outcome, std::string_view reason) {
  return !outcome && outcome.failure().reason() == reason;
}

/// The page's monitors, as the change leaves them.
result<void> arrange(const std::vector<page_monitor>& present, const status_page_changes& wanted,
                     status_page_patch& into) {
  if (!wanted.monitors && !wanted.settings) return {};
  auto monitors = arranged(present, wanted);
  if (!monitors) return monitors.failure();
  into[&status_page_spec::monitors] = *std::move(monitors);
  return {};
}

/// The logo from its data URI.
result<void> read_logo(status_page_changes& wanted) {
  if (!wanted.logo) return {};
  auto& logo = wanted.patch[&status_page_spec::logo];
  logo.reset();
  if (wanted.logo->empty()) return {};
  auto picture = picture_from(*wanted.logo);
  if (!picture) return picture.failure();
  logo = *std::move(picture);
  return {};
}

}  // namespace

/// A change on its way, perhaps more than once.
struct control_status_page_gateway::change {
  caller who;
  status_page_id id;  ///< Nil for a creation.
  status_page_changes wanted;
  reply<status_page> answer;
  int tries = 0;

  ~change() {
    if (wanted.password) wipe(*wanted.password);
  }
  [[nodiscard]] bool has_new_password() const {
    return wanted.password && !wanted.password->empty();
  }
};

control_status_page_gateway::control_status_page_gateway(
    const gateway_services& shared, const cluster::heartbeat_readers& heartbeats)
    : services_(shared), heartbeats_(heartbeats) {}

void control_status_page_gateway::list(const caller& who, const status_page_query& query,
                                       reply<status_page_list> answer) {
  if (services_.is_stopping) return answer(refused_stopping());
  if (auto sound = check_page(query.limit, status_page_list_limit_max, query.offset); !sound) {
    return answer(sound.failure());
  }
  if (query.offset <= short_walk_rows_max) return answer(page(who.account, query));
  read_later(services_, who.account, std::move(answer),
             [this, account = who.account, query] { return page(account, query); });
}

void control_status_page_gateway::show(const caller& who, const status_page_id& id,
                                       reply<status_page_details> answer) {
  if (services_.is_stopping) return answer(refused_stopping());
  auto found = existing(who, id);
  if (!found) return answer(found.failure());
  auto monitors = monitors_of(services_.control.view(), *found);
  if (!monitors) return answer(monitors.failure());
  add_latest(heartbeats_, *std::move(monitors),
             [page = *std::move(found),
              answer = std::move(answer)](result<std::vector<monitor_overview>> shown) {
               if (!shown) return answer(shown.failure());
               answer(status_page_details{page, *std::move(shown)});
             });
}

void control_status_page_gateway::create(const caller& who, status_page_changes wanted,
                                         reply<status_page> answer) {
  if (services_.is_stopping) return answer(refused_stopping());
  begin(who, {}, std::move(wanted), std::move(answer));
}

void control_status_page_gateway::update(const caller& who, const status_page_id& id,
                                         status_page_changes wanted, reply<status_page> answer) {
  if (services_.is_stopping) return answer(refused_stopping());
  begin(who, id, std::move(wanted), std::move(answer));
}

result<page_draft> control_status_page_gateway::draft(const caller& who, const status_page_id& id,
                                                      status_page_changes wanted) const {
  auto page = existing(who, id);
  if (!page) return page.failure();
  change asked{who, id, std::move(wanted), {}};
  auto spec = prepare(asked);
  if (!spec) return spec.failure();
  const auto state = services_.control.view();
  for (const auto& shown : spec->monitors) {
    if (const auto own = owned_monitor(state, who, shown.id); !own)
      return error(own.failure()).at("monitor_ids");
  }
  page->spec = *std::move(spec);
  page->spec.password_hash.clear();
  const ticket<status_page> made{*std::move(page), services_.time.now() + page_draft_life};
  return page_draft{made.str(services_.key, draft_purpose), made.expires_at};
}

void control_status_page_gateway::preview(const std::string& token, reply<public_page> answer) {
  const auto page =
      ticket<status_page>::read(token, services_.key, draft_purpose, services_.time.now());
  if (!page)
    return answer(error(errc::not_found, "not_found", "the draft has expired, or is none"));
  read_later(services_.peer_reads, page->account, std::move(answer),
             [this, page] { return services_.hooks->view_draft(*page); });
}

void control_status_page_gateway::remove(const caller& who, const status_page_id& id,
                                         reply<void> answer) {
  if (services_.is_stopping) return answer(refused_stopping());
  if (auto allowed = require_role(who, role::editor); !allowed) return answer(allowed.failure());
  if (const auto subject = existing(who, id); !subject) return answer(subject.failure());
  services_.proposer.propose(who, delete_status_page{id}, told_to(std::move(answer)));
}

result<status_page_list> control_status_page_gateway::page(const account_id& account,
                                                           const status_page_query& query) const {
  auto found =
      list_status_pages(services_.control.view(), account, {query.limit, query.offset}, query.name);
  if (!found) return found.failure();
  return status_page_list{std::move(found->pages), found->total};
}

result<status_page> control_status_page_gateway::existing(const caller& who,
                                                          const status_page_id& id) const {
  return owned(find_status_page(services_.control.view(), id), who, "status page", id);
}

/// What can be refused without a hash is refused on the caller's thread.
void control_status_page_gateway::begin(const caller& who, const status_page_id& id,
                                        status_page_changes wanted, reply<status_page> answer) {
  const shared_change asked(new change{who, id, std::move(wanted), std::move(answer)});
  if (auto ready = prepare(*asked); !ready) return asked->answer(ready.failure());
  if (!asked->has_new_password()) return propose(asked);
  services_.passwords.submit(who.account, [this, asked](const result<void>& turn) {
    if (!turn) return asked->answer(turn.failure());
    auto hash = hash_password(*asked->wanted.password);
    if (!hash) return asked->answer(hash.failure());
    asked->wanted.patch[&status_page_spec::password_hash] = *std::move(hash);
    propose(asked);
  });
}

/// Checks what is asked for, and reads the logo. Answers what the page would be.
result<status_page_spec> control_status_page_gateway::prepare(change& asked) const {
  if (auto allowed = require_role(asked.who, role::editor); !allowed) return allowed.failure();
  status_page_spec present;
  if (!asked.id.is_nil()) {
    auto subject = existing(asked.who, asked.id);
    if (!subject) return subject.failure();
    present = std::move(subject->spec);
  }
  auto& patch = asked.wanted.patch;
  if (auto read = read_logo(asked.wanted); !read) return read.failure();
  const auto* zone = patch.find(&status_page_spec::time_zone);
  if (zone != nullptr && !is_time_zone(*zone)) {
    return invalid_field("time_zone", "is \"" + *zone +
                                          "\", allowed are the names of the IANA database, such "
                                          "as Europe/Paris");
  }
  if (asked.has_new_password()) {
    if (auto sound = validate_password(*asked.wanted.password); !sound) return sound.failure();
  } else if (asked.wanted.password) {
    patch[&status_page_spec::password_hash] = "";
  }
  auto merged = patch;
  if (auto sound = arrange(present.monitors, asked.wanted, merged); !sound) return sound.failure();
  auto spec = merged.applied_to(std::move(present));
  if (asked.id.is_nil() && !patch.find(&status_page_spec::slug)) spec.slug = slug_from(spec.name);
  if (auto sound = validate(spec); !sound) return sound.failure();
  return spec;
}

/// `base`, or that with a number that no page has yet. Small ones are tried first; then any, so
/// that many pages of one name cost no long search.
result<std::string> control_status_page_gateway::free_slug(const std::string& base) const {
  const auto now = services_.control.view();
  for (uint32_t attempt = 1; attempt <= tries_max; ++attempt) {
    uint32_t number = attempt;
    if (attempt > small_numbers_max) {
      services_.random.fill({reinterpret_cast<uint8_t*>(&number), sizeof number});
      number = small_numbers_max + 1 + number % 1'000'000;
    }
    const auto ending = number == 1 ? std::string() : '-' + std::to_string(number);
    auto slug = base.substr(0, slug_bytes_max - ending.size()) + ending;
    const auto taken = find_status_page_by_slug(now, slug);
    if (!taken) return taken.failure();
    if (!*taken) return slug;
  }
  return error(errc::already_exists, "slug_taken",
               "the slug " + base + " is another status page's, with all numbers tried")
      .at("slug");
}

void control_status_page_gateway::propose(const shared_change& asked) {
  auto done = asked->id.is_nil() ? propose_creation(asked) : propose_update(asked);
  if (!done) asked->answer(done.failure());
}

result<void> control_status_page_gateway::propose_creation(const shared_change& asked) {
  auto patch = asked->wanted.patch;
  if (auto sound = arrange({}, asked->wanted, patch); !sound) return sound;
  auto spec = patch.applied_to({});
  const bool is_chosen = patch.find(&status_page_spec::slug) != nullptr;
  if (!is_chosen) {
    auto slug = free_slug(slug_from(spec.name));
    if (!slug) return slug.failure();
    spec.slug = *std::move(slug);
  }
  create_status_page body{services_.proposer.make_id<status_page_id>(), asked->who.account,
                          std::move(spec)};
  services_.proposer.propose(
      asked->who, std::move(body), [this, asked, is_chosen](const command_result& outcome) {
        if (!is_chosen && failed_with(outcome, "slug_taken") && ++asked->tries < tries_max) {
          return propose_again(asked);
        }
        finish(*asked, outcome);
      });
  return {};
}

result<void> control_status_page_gateway::propose_update(const shared_change& asked) {
  auto patch = asked->wanted.patch;
  auto who = asked->who;
  // What a half of an arrangement is put together with must still be there when it is applied.
  const bool is_bound = builds_on_present(asked->wanted);
  if (is_bound || asked->wanted.monitors) {
    const auto subject = existing(who, asked->id);
    if (!subject) return subject.failure();
    if (auto sound = arrange(subject->spec.monitors, asked->wanted, patch); !sound) return sound;
    auto& expected = who.terms.expected_revisions;
    const bool is_expected =
        !expected || std::ranges::find(*expected, subject->revision) != expected->end();
    if (is_bound && is_expected) expected = {subject->revision};
  }
  const bool may_repeat = is_bound && !asked->who.terms.expected_revisions;
  services_.proposer.propose(
      who, update_status_page{asked->id, std::move(patch)},
      [this, asked, may_repeat](const command_result& outcome) {
        if (!may_repeat || !failed_with(outcome, "if_match_failed")) {
          return finish(*asked, outcome);
        }
        if (++asked->tries < tries_max) return propose_again(asked);
        asked->answer(error(errc::unavailable, "superseded",
                            "the status page was changed meanwhile, send it again"));
      });
  return {};
}

/// Away from the thread that made the last callback, which must not read.
void control_status_page_gateway::propose_again(const shared_change& asked) {
  services_.long_reads.submit_next(asked->who.account, [this, asked](const result<void>& turn) {
    if (!turn) return asked->answer(turn.failure());
    propose(asked);
  });
}

void control_status_page_gateway::finish(change& asked, const command_result& outcome) {
  if (!outcome) return asked.answer(outcome.failure());
  asked.answer(decode<status_page>(*outcome));
}

}  // namespace statushive
