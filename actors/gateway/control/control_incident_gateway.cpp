#include "actors/gateway/control/control_incident_gateway.hpp"

#include <algorithm>
#include <utility>

#include "actors/gateway/control/ownership.hpp"
#include "actors/gateway/history/incident_timeline.hpp"
#include "actors/gateway/list_bounds.hpp"
#include "actors/gateway/proposals/repetition.hpp"
#include "actors/gateway/refusals.hpp"
#include "cluster/control/control_plane.hpp"
#include "storage/store/incidents/incident_store.hpp"
#include "storage/store/owned/owned_store.hpp"
#include "storage/store/pages/status_page_store.hpp"

namespace statushive {
namespace {

/// A report with more of them is read on the thread for long reads.
constexpr uint32_t short_report_updates_max = 50;

/// The template that a draft names. Of a repetition it may be gone.
result<incident_template_spec> words_of(const storage::table_reader& state, const caller& who,
                                        const incident_template_id& id, timestamp now) {
  auto found = storage::owned_store<incident_template_spec>::find(state, id);
  if (!found) return found.failure();
  if (!*found) {
    const auto is_made = is_repetition(state, who, now);
    if (!is_made) return is_made.failure();
    // Any words will do: `apply` answers with what the first request made.
    if (*is_made) return incident_template_spec{.name = "-", .title = "-", .message = {}};
    return invalid_field("template_id", "is " + id.str() + ", which names no template");
  }
  auto own = owned(std::move(found), who, "template", id);
  if (!own) return error(own.failure()).at("template_id");
  return std::move(own->spec);
}

}  // namespace

control_incident_gateway::control_incident_gateway(const gateway_services& shared)
    : services_(shared) {}

void control_incident_gateway::list(const caller& who, const incident_query& query,
                                    reply<incident_list> answer) {
  if (services_.is_stopping) return answer(refused_stopping());
  if (auto sound = check_page(query.limit, incident_list_limit_max, query.offset); !sound) {
    return answer(sound.failure());
  }
  // Those of a monitor, and the open ones, are counted one by one.
  const bool is_short = query.offset <= short_walk_rows_max && !query.monitor && !query.only_open;
  if (is_short) return answer(page(who.account, query));
  read_later(services_, who.account, std::move(answer),
             [this, account = who.account, query] { return page(account, query); });
}

void control_incident_gateway::show(const caller& who, const incident_id& id,
                                    reply<incident_report> answer) {
  if (services_.is_stopping) return answer(refused_stopping());
  const auto own = owned(find_incident(services_.control.view(), id), who, "incident", id);
  if (!own) return answer(own.failure());
  if (own->updates <= short_report_updates_max) return answer(report(id));
  read_later(services_, who.account, std::move(answer), [this, id] { return report(id); });
}

void control_incident_gateway::create(const caller& who, incident_draft draft,
                                      reply<incident> answer) {
  if (services_.is_stopping) return answer(refused_stopping());
  auto body = completed(who, std::move(draft));
  if (!body) return answer(body.failure());
  services_.proposer.propose(who, *std::move(body), told_to(std::move(answer), decode<incident>));
}

void control_incident_gateway::update(const caller& who, const incident_id& id,
                                      incident_patch patch, reply<incident> answer) {
  if (services_.is_stopping) return answer(refused_stopping());
  const auto subject = changeable(who, id);
  if (!subject) return answer(subject.failure());
  if (auto sound = validate(patch.applied_to(subject->spec)); !sound) {
    return answer(sound.failure());
  }
  services_.proposer.propose(who, update_incident{id, std::move(patch)},
                             told_to(std::move(answer), decode<incident>));
}

void control_incident_gateway::remove(const caller& who, const incident_id& id,
                                      reply<void> answer) {
  if (services_.is_stopping) return answer(refused_stopping());
  if (const auto subject = changeable(who, id); !subject) return answer(subject.failure());
  services_.proposer.propose(who, delete_incident{id}, told_to(std::move(answer)));
}

void control_incident_gateway::add_update(const caller& who, const incident_id& id,
                                          incident_note note, reply<incident_report> answer) {
  if (services_.is_stopping) return answer(refused_stopping());
  if (const auto subject = changeable(who, id); !subject) return answer(subject.failure());
  if (auto sound = validate_incident_message(note.message); !sound) {
    return answer(sound.failure());
  }
  add_incident_update body{services_.proposer.make_id<incident_update_id>(), id, note.status,
                           std::move(note.message)};
  services_.proposer.propose(who, std::move(body),
                             told_to(std::move(answer), decode<incident_report>));
}

void control_incident_gateway::timeline(const caller& who, const incident_id& id,
                                        reply<std::vector<timeline_entry>> answer) {
  const auto own = owned(find_incident(services_.control.view(), id), who, "incident", id);
  if (!own) return answer(own.failure());
  read_later(services_, who.account, std::move(answer), [this, id] {
    const auto whole = report(id);
    return whole ? timeline_of(services_.control.view(), *whole) : whole.failure();
  });
}

void control_incident_gateway::merge(const caller& who, const incident_id& id,
                                     std::vector<incident_id> others, reply<incident> answer) {
  if (services_.is_stopping) return answer(refused_stopping());
  if (const auto subject = changeable(who, id); !subject) return answer(subject.failure());
  services_.proposer.propose(who, merge_incidents{id, std::move(others)},
                             told_to(std::move(answer), decode<incident>));
}

bool control_incident_gateway::is_hidden(const incident& which) const {
  if (!which.spec.page.is_nil()) return false;
  const auto state = services_.control.view();
  const auto is_shown = [&](const monitor_id& one) {
    const auto pages = status_pages_showing(state, one);
    return !pages || !pages->empty();
  };
  if (std::ranges::any_of(which.spec.monitors, is_shown)) return false;
  const auto pages = list_status_pages(state, which.account, {.limit = 1, .offset = 0});
  return pages && pages->total > 0;
}

result<incident_report> control_incident_gateway::report(const incident_id& id) const {
  auto found = find_incident_report(services_.control.view(), id);
  if (!found) return found.failure();
  if (!*found) return error(errc::not_found, "not_found", "the incident is deleted");
  return **std::move(found);
}

result<incident_list> control_incident_gateway::page(const account_id& account,
                                                     const incident_query& query) const {
  auto found =
      list_incidents(services_.control.view(), account,
                     {query.status, query.monitor, query.only_open}, {query.limit, query.offset});
  if (!found) return found.failure();
  return incident_list{std::move(found->incidents), found->total};
}

result<incident> control_incident_gateway::changeable(const caller& who,
                                                      const incident_id& id) const {
  if (auto allowed = require_role(who, role::editor); !allowed) return allowed.failure();
  return owned(find_incident(services_.control.view(), id), who, "incident", id);
}

result<create_incident> control_incident_gateway::completed(const caller& who,
                                                            incident_draft draft) const {
  if (auto allowed = require_role(who, role::editor); !allowed) return allowed.failure();
  incident_template_spec words;
  if (!draft.from.is_nil()) {
    auto named = words_of(services_.control.view(), who, draft.from, services_.time.now());
    if (!named) return named.failure();
    words = *std::move(named);
  }
  create_incident body;
  body.id = services_.proposer.make_id<incident_id>();
  body.account = who.account;
  body.spec.title = std::move(words.title);
  body.spec.severity = words.severity;
  body.spec = draft.said.applied_to(std::move(body.spec));
  body.status = draft.said.status.value_or(words.status);
  body.message = std::move(draft.message).value_or(std::move(words.message));
  if (auto sound = validate(body.spec); !sound) return sound.failure();
  if (!body.message.empty()) {
    if (auto sound = validate_incident_message(body.message); !sound) return sound.failure();
    body.update = services_.proposer.make_id<incident_update_id>();
  }
  return body;
}

}  // namespace statushive
