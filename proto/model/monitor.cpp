#include "proto/model/monitor.hpp"

#include <algorithm>

#include "proto/model/checks/accepted_statuses.hpp"
#include "proto/model/checks/check_rows.hpp"
#include "proto/model/owned_resource.hpp"
#include "proto/model/checks/check_types.hpp"
#include "proto/vocabulary/concatenated.hpp"

namespace statushive {
namespace {

using enum field_use;
using spec = monitor_spec;

constexpr row common_rows[] = {
    {1,
     at<&spec::name>,
     {.name = "name",
      .use = required,
      .low = 1,
      .high = name_characters_max,
      .meaning = {"What people call the monitor.", "Le nom donné au moniteur."},
      .example = "\"Shop\""}},
    {2,
     at<&spec::type>,
     {.name = "type",
      .use = optional,
      .fallback = "\"http\"",
      .meaning = {"What kind of check it is; fixed, and implied by the scheme of `url`.",
                  "Le genre de vérification que fait le moniteur, pour toujours ; le schéma de "
                  "`url` l'implique."}},
     {.since_level = 4}},
    {3,
     at<&spec::url>,
     {.name = "url",
      .form = text_form::url,
      .use = required,
      .low = 1,
      .high = url_characters_max,
      .meaning =
          {"What is checked, such as `https://HOST/PATH` or `tcp://HOST:PORT`; it must be "
           "public, unless the operator allows its range.",
           "L'adresse à vérifier, comme `https://HOST/PATH` ou `tcp://HOST:PORT` ; elle doit être "
           "publique, sauf si l'exploitant autorise sa plage."},
      .example = "\"https://example.com\""}},
    {4,
     at<&spec::method>,
     {.name = "method",
      .use = optional,
      .fallback = "\"GET\"",
      .meaning = {"The request method of the check.", "La méthode HTTP de la vérification."}}},
    {5,
     at<&spec::interval>,
     {.name = "interval_seconds",
      .use = optional,
      .low = 1,
      .high = interval_max.count(),
      .fallback = "60, or the plan's shortest interval if that is longer",
      .meaning = {"Seconds from one check to the next; the plan sets how few there may be.",
                  "Le nombre de secondes d'une vérification à la suivante ; le forfait en fixe le "
                  "minimum."},
      .example = "300"}},
    {6,
     at<&spec::timeout>,
     {.name = "timeout_ms",
      .use = optional,
      .low = timeout_min.count(),
      .high = timeout_max.count(),
      .fallback = "10000",
      .meaning = {"Milliseconds after which a check without an answer has failed.",
                  "Le nombre de millisecondes au bout desquelles une vérification sans réponse a "
                  "échoué."}}},
    {7,
     at<&spec::expected_status>,
     {.name = "expected_status",
      .use = optional,
      .low = status_min,
      .high = status_max,
      .fallback = "200",
      .meaning = {"The older form of `accepted_statuses`, for one status; 200 stands for "
                  "`200-299`.",
                  "L'ancienne forme de `accepted_statuses`, pour un seul statut ; 200 vaut "
                  "`200-299`."}}},
    {15, at<&spec::accepted_statuses>, {}, {.since_level = 4}},
    {16,
     at<&spec::send>,
     {.name = "send",
      .form = text_form::exact,
      .use = optional,
      .is_nullable = true,
      .high = exchange_characters_max,
      .fallback = "null",
      .meaning = {"What a tcp check sends.", "Ce qu'une vérification tcp envoie."},
      .example = "null"},
     {.since_level = 4}},
    {17,
     at<&spec::expect>,
     {.name = "expect",
      .form = text_form::exact,
      .use = optional,
      .is_nullable = true,
      .high = exchange_characters_max,
      .fallback = "null",
      .meaning =
          {"What a tcp check must receive, or a record that a dns check must find.",
           "Ce qu'une vérification tcp doit recevoir, ou un enregistrement que dns doit trouver."},
      .example = "null"},
     {.since_level = 4}},
    {18,
     at<&spec::recover_after>,
     {.name = "recover_after",
      .use = optional,
      .low = 1,
      .high = 10,
      .fallback = "1",
      .meaning = {"How many checks in a row must succeed to end an outage.",
                  "Le nombre de vérifications réussies de suite qui mettent fin à une panne."}},
     {.how = storing::unless_default, .since_level = 5}},
    {48,
     at<&spec::description>,
     {.name = "description",
      .form = text_form::lines,
      .use = optional,
      .is_nullable = true,
      .is_sparse = true,
      .high = 2000,
      .fallback = "null",
      .meaning = {"Plain text for your team, which alert templates can include.",
                  "Un texte pour votre équipe, que les modèles d'alerte peuvent inclure."}},
     {.since_level = reliable_alerts_level}},
    {9,
     at<&spec::retries>,
     {.name = "retries",
      .use = optional,
      .high = retries_max,
      .fallback = "0",
      .meaning = {"How often a failed check is repeated before the monitor counts as down.",
                  "Le nombre de fois qu'une vérification échouée est répétée avant que le moniteur "
                  "soit considéré comme hors ligne."}}},
    {10,
     at<&spec::retry_interval>,
     {.name = "retry_interval_seconds",
      .use = optional,
      .is_nullable = true,
      .low = 1,
      .high = interval_max.count(),
      .fallback = "null",
      .meaning = {"Seconds from a failed check to its repetition, at most `interval_seconds`; null "
                  "spreads the repetitions over the interval, a minute apart at most.",
                  "Le nombre de secondes entre une vérification échouée et sa répétition, au plus "
                  "`interval_seconds` ; null répartit les répétitions sur l'intervalle, à une "
                  "minute l'une de l'autre au plus."},
      .example = "20"}},
    {13,
     at<&spec::confirmations>,
     {.name = "confirm",
      .use = optional,
      .high = confirmations_max,
      .fallback = "1",
      .meaning =
          {"How many other nodes must see the failure too before the monitor counts as "
           "down, if the cluster has so many; with 0 nobody looks again.",
           "Combien d'autres nœuds doivent constater l'échec aussi avant que le moniteur "
           "soit considéré comme hors ligne, si le cluster en a autant ; avec 0, personne ne "
           "vérifie de nouveau."}},
     {.how = storing::unless_default, .since_level = 2}},
    {11,
     at<&spec::opens_incidents>,
     {.name = "opens_incidents",
      .use = optional,
      .fallback = "true",
      .meaning = {"Whether an incident is opened when the monitor goes down, and resolved when it "
                  "is up again.",
                  "Si un incident est ouvert quand le moniteur passe hors ligne, et résolu quand "
                  "il est de nouveau en ligne."}},
     {.how = storing::unless_default}},
    {12,
     at<&spec::incident_severity>,
     {.name = "incident_severity",
      .use = optional,
      .fallback = "\"major\"",
      .meaning = {"How severe the incidents are that the monitor opens.",
                  "La gravité des incidents que le moniteur ouvre."}},
     {.how = storing::unless_default}},
    {14,
     at<&spec::tags>,
     {.name = "tags",
      .use = optional,
      .high = tags_max,
      .element_low = 1,
      .element_high = tag_characters_max,
      .fallback = "[]",
      .meaning = {"Words to find the monitor by, such as a team or a place.",
                  "Des mots pour retrouver le moniteur, comme une équipe ou un lieu."},
      .example = "[\"shop\"]"},
     {.since_level = 3}},
    {8,
     at<&spec::active>,
     {.name = "active",
      .use = optional,
      .fallback = "true",
      .meaning = {"Whether the monitor is checked; `false` pauses it.",
                  "Si le moniteur est vérifié ; `false` le met en pause."}}},
};

constexpr auto spec_rows = concatenated(std::to_array(common_rows), check_rows);

}  // namespace

const record& monitor_spec::rows() {
  return record::of<monitor_spec, spec_rows, "monitor">();
}
const record& monitor_standing::rows() {
  return record::numbered<"monitor standing", &monitor_standing::state, &monitor_standing::version,
                          &monitor_standing::since, &monitor_standing::reason>();
}
const record& monitor::rows() {
  return record::numbered<"monitor", &monitor::id, &monitor::account, &monitor::number,
                          &monitor::spec, &monitor::standing, &monitor::created_at,
                          &monitor::updated_at, &monitor::revision, &monitor::wanted_interval,
                          &monitor::is_paused_by_plan>();
}

std::chrono::seconds default_interval_of(plan p) {
  return std::max(default_interval, limits_of(p).shortest_interval);
}

std::chrono::seconds retry_interval_of(const monitor_spec& spec) {
  if (spec.retry_interval > std::chrono::seconds(0)) return spec.retry_interval;
  return std::clamp(spec.interval / (spec.retries + 1), std::chrono::seconds(1),
                    std::chrono::seconds(60));
}

monitor_spec changed(monitor_spec spec, const monitor_patch& by) {
  const auto expected_before = spec.expected_status;
  spec = by.applied_to(std::move(spec));
  if (by.find(&monitor_spec::accepted_statuses)) {
    if (const auto first = first_accepted(spec.accepted_statuses)) spec.expected_status = first;
  } else if (spec.expected_status != expected_before) {
    spec.accepted_statuses.clear();
  }
  return spec;
}

std::string accepted_statuses_of(const monitor_spec& spec) {
  if (!spec.accepted_statuses.empty()) return spec.accepted_statuses;
  return spec.expected_status == monitor_spec().expected_status
             ? std::string(default_accepted_statuses)
             : std::to_string(spec.expected_status);
}

result<void> validate(const monitor_spec& spec) {
  if (auto in_range = check_ranges(spec); !in_range) return in_range;
  if (auto fitting = validate_for_type(spec); !fitting) return fitting;
  if (!spec.accepted_statuses.empty()) {
    if (auto valid = validate_accepted_statuses(spec.accepted_statuses); !valid) return valid;
  }
  for (auto tag = spec.tags.begin(); tag != spec.tags.end(); ++tag) {
    if (std::find(spec.tags.begin(), tag, *tag) != tag)
      return invalid_field("tags", "has \"" + *tag + "\" more than once");
  }
  if (spec.retry_interval <= spec.interval) return {};
  return invalid_field("retry_interval_seconds",
                       "is " + std::to_string(spec.retry_interval.count()) + ", 1 to " +
                           std::to_string(spec.interval.count()) + " is allowed");
}

result<void> validate_target(const monitor_spec& spec, const address_policy& policy) {
  const auto target = target_of(spec.type, spec.url);
  if (!target) return target.failure();
  if (!target->literal || !is_contacted(spec.type)) return {};
  if (const auto why = policy.refusal(*target->literal)) {
    return std::move(invalid_field("url", "points to " + target->literal->str() + " (" +
                                              std::string(*why) +
                                              "), only public addresses are allowed"))
        .hinting("the operator can allow address ranges: allow_targets");
  }
  return {};
}

result<void> validate_interval(const monitor_spec& spec, plan p) {
  const auto shortest = limits_of(p).shortest_interval;
  if (spec.interval >= shortest) return {};
  return error(errc::permission_denied, "plan_limit",
               "interval_seconds is " + std::to_string(spec.interval.count()) + ", the plan " +
                   std::string(name_of(p)) + " allows " + std::to_string(shortest.count()) +
                   " or more")
      .at("interval_seconds")
      .limited_by({"interval_seconds", static_cast<uint64_t>(shortest.count()),
                   static_cast<uint64_t>(spec.interval.count())});
}

bool is_legal_transition(monitor_state from, monitor_state to) {
  using enum monitor_state;
  const auto is_observed = [](monitor_state s) { return s == up || s == degraded || s == down; };
  switch (from) {
    case pending: return is_observed(to) || to == paused || to == maintenance || to == unknown;
    case up:
    case degraded:
    case down: return to != from && to != pending;
    case maintenance:
    case unknown: return to != from;
    case paused: return to == pending;
  }
  return false;
}

std::optional<monitor_state> next_state(monitor_state state, check_result result) {
  if (state == monitor_state::paused || state == monitor_state::maintenance) return {};
  const auto asked_for = [&]() -> std::optional<monitor_state> {
    switch (result) {
      case check_result::up: return monitor_state::up;
      case check_result::degraded: return monitor_state::degraded;
      case check_result::down: return monitor_state::down;
      case check_result::no_data: return {};
    }
    return {};
  }();
  if (!asked_for || *asked_for == state) return {};
  return asked_for;
}

}  // namespace statushive
