#include "rest/json/notifications/notification_fields.hpp"

#include "actors/gateway/list_bounds.hpp"
#include "proto/fields/answer_field.hpp"
#include "proto/fields/optional_values.hpp"
#include "rest/json/paging.hpp"

namespace statushive::rest {
namespace {

using enum field_type;
using enum field_use;

const std::vector<delivery_attempt>& attempts_of(const shown_notification& one) {
  return one.message.attempts;
}

std::optional<int64_t> latency_of(const notification& message) {
  if (message.state != notification_state::accepted || message.attempts.empty()) return {};
  return std::max<int64_t>((message.attempts.back().at - message.created_at).count(), 0);
}

const resource<delivery_attempt>& attempt_resource() {
  static constexpr resource_field<delivery_attempt, nothing> table[] = {
      {{.name = "at", .type = time, .meaning = {"When it ended.", "Quand elle a pris fin."}},
       [](json_writer& to, const delivery_attempt& from) { to.value(from.at); }},
      {{.name = "node",
        .low = 8,
        .high = 8,
        .meaning = {"The node that sent.", "Le nœud qui a envoyé."},
        .example = R"("6f2a91c0")"},
       [](json_writer& to, const delivery_attempt& from) { to.value(from.node); }},
      {{.name = "outcome",
        .type = choice,
        .choices = choice_names<delivery_outcome>,
        .meaning = {"What the answer means.", "Ce que signifie la réponse."}},
       [](json_writer& to, const delivery_attempt& from) { to.value(name_of(from.outcome)); }},
      {{.name = "status",
        .type = integer,
        .is_nullable = true,
        .high = UINT16_MAX,
        .meaning = {"Of HTTP or SMTP; null without an answer.",
                    "HTTP ou SMTP ; null sans réponse."},
        .example = R"(200)"},
       [](json_writer& to, const delivery_attempt& from) {
         from.status == 0 ? to.null() : to.value(from.status);
       }},
      {{.name = "words",
        .is_nullable = true,
        .high = attempt_words_max,
        .meaning = {"What the provider said, or why it said nothing.",
                    "Ce que le fournisseur a dit, ou pourquoi il n'a rien dit."}},
       [](json_writer& to, const delivery_attempt& from) { show_or_null(to, from.words); }},
      {{.name = "duration_ms",
        .type = integer,
        .high = INT64_MAX,
        .meaning = {"How long it took.", "Sa durée."}},
       [](json_writer& to, const delivery_attempt& from) { to.value(from.took.count()); }},
      {{.name = "blocked_address",
        .is_nullable = true,
        .high = 64,
        .meaning = {"An address that `allow_targets` must open first.",
                    "Une adresse que `allow_targets` doit d'abord ouvrir."},
        .example = R"(null)"},
       [](json_writer& to, const delivery_attempt& from) {
         show_or_null(to, from.blocked_address);
       }},
  };
  static constexpr resource<delivery_attempt> all(table);
  return all;
}

const resource<shown_notification>& notification_resource() {
  static constexpr resource_field<shown_notification, nothing> table[] = {
      {{.name = "id",
        .type = id,
        .meaning = {"Its id, which every repeat has as its key.",
                    "Son identifiant, qui sert de clé à chaque répétition."}},
       [](json_writer& to, const shown_notification& from) { to.value(from.message.id); }},
      {{.name = "channel_id",
        .type = id,
        .meaning = {"The channel that it is for.", "Le canal destinataire."}},
       [](json_writer& to, const shown_notification& from) { to.value(from.message.channel); }},
      {{.name = "channel_name",
        .is_nullable = true,
        .high = owned_name_characters_max,
        .meaning = {"Null when the channel is deleted.", "Null si le canal est supprimé."},
        .example = R"("Ops")"},
       [](json_writer& to, const shown_notification& from) {
         show_or_null(to, from.channel_name);
       }},
      {{.name = "subscriber_id",
        .type = id,
        .is_nullable = true,
        .meaning = {"The page's subscriber that it is for.",
                    "L'abonné de la page à qui elle est destinée."},
        .example = R"(null)"},
       [](json_writer& to, const shown_notification& from) {
         show_or_null(to, from.message.subscriber);
       }},
      {{.name = "subject_id",
        .type = id,
        .is_nullable = true,
        .meaning = {"The monitor, incident or channel that it is about; null for a summary.",
                    "Le moniteur, l'incident ou le canal concerné ; null pour un résumé."}},
       [](json_writer& to, const shown_notification& from) {
         show_or_null(to, from.message.facts.subject);
       }},
      {{.name = "type",
        .high = 40,
        .meaning = {"What it tells, as webhooks get it.",
                    "Ce qu'elle annonce, tel que les webhooks le reçoivent."},
        .example = R"("monitor.down")"},
       [](json_writer& to, const shown_notification& from) { to.value(from.type); }},
      {{.name = "title",
        .high = 1000,
        .meaning = {"Its first line.", "Sa première ligne."},
        .example = R"("Shop is down")"},
       [](json_writer& to, const shown_notification& from) { to.value(from.title); }},
      {{.name = "text",
        .high = 100'000,
        .meaning = {"The rest of it.", "La suite."},
        .example = R"("Since: 2026-11-23 08:30 UTC")"},
       [](json_writer& to, const shown_notification& from) { to.value(from.text); }},
      {{.name = "state",
        .type = choice,
        .choices = choice_names<notification_state>,
        .meaning = {"What is `gathered` or `superseded`, a later message tells.",
                    "Ce qui est `gathered` ou `superseded` est dit par un message ultérieur."}},
       [](json_writer& to, const shown_notification& from) {
         to.value(name_of(from.message.state));
       }},
      {{.name = "created_at",
        .type = time,
        .meaning = {"When it was decided on.", "Quand elle a été décidée."}},
       [](json_writer& to, const shown_notification& from) { to.value(from.message.created_at); }},
      {{.name = "latency_ms",
        .type = integer,
        .is_nullable = true,
        .high = INT64_MAX,
        .meaning = {"From then until the provider accepted it.",
                    "De là jusqu'à son acceptation par le fournisseur."}},
       [](json_writer& to, const shown_notification& from) { to.value(latency_of(from.message)); }},
      {{.name = "attempt_count",
        .type = integer,
        .high = INT64_MAX,
        .meaning = {"How often it was tried.", "Le nombre de tentatives."}},
       [](json_writer& to, const shown_notification& from) {
         to.value(from.message.attempt_count);
       }},
      list_field<shown_notification, attempt_resource, attempts_of>(
          "attempts", "The latest attempts, oldest first.", attempts_kept),
  };
  static constexpr resource<shown_notification> all(table);
  return all;
}

}  // namespace

const resource<shown_notification>& one_notification_resource() {
  static constexpr resource_field<shown_notification, nothing> table[] = {
      object_field<shown_notification, notification_resource>("notification", "It, as it is now."),
  };
  static constexpr resource<shown_notification> all(table);
  return all;
}

const resource<notification_list>& notification_list_resource() {
  static constexpr resource_field<notification_list, nothing> table[] = {
      list_field<notification_list, notification_resource, &notification_list::notifications>(
          "notifications", "The notifications, newest first.", owned_list_limit_max),
      total_field<notification_list, &notification_list::total>(),
  };
  static constexpr resource<notification_list> all(table);
  return all;
}

const resource<nothing, notification_query>& notification_query_resource() {
  static constexpr resource_field<nothing, notification_query> table[] = {
      {{.name = "channel_id",
        .type = id,
        .use = optional,
        .fallback = "all of them",
        .meaning = {"Shows only those for this channel.", "N'affiche que celles de ce canal."}},
       nullptr,
       [](notification_query& into, const json_value& value) {
         into.channel = taken_id<channel_id>(value);
       }},
      {{.name = "subject_id",
        .type = id,
        .use = optional,
        .fallback = "all of them",
        .meaning = {"Shows only those about this monitor, incident or channel.",
                    "N'affiche que celles qui concernent ce moniteur, cet incident ou ce canal."}},
       nullptr,
       [](notification_query& into, const json_value& value) {
         into.subject = taken_id<subject_id>(value);
       }},
      {{.name = "state",
        .type = choice,
        .use = optional,
        .choices = choice_names<notification_state>,
        .fallback = "all of them",
        .meaning = {"Shows only those in this state.", "N'affiche que celles dans cet état."}},
       nullptr,
       [](notification_query& into, const json_value& value) {
         into.state = enum_named<notification_state>(*value.text());
       }},
      limit_parameter<notification_query>(owned_list_limit_max),
      offset_parameter<notification_query>(list_offset_max),
  };
  static constexpr resource<nothing, notification_query> all(table);
  return all;
}

const resource<nothing, channel_spec>& unsaved_channel_resource() {
  static constexpr resource_field<nothing, channel_spec> table[] = {
      {{.name = "type",
        .form = text_form::lower_case,
        .use = required,
        .low = 1,
        .high = 40,
        .meaning = {"One of the channel types.", "L'un des types de canal."},
        .example = R"("webhook")"},
       nullptr,
       [](channel_spec& into, const json_value& value) { into.type = *value.text(); }},
      {{.name = "settings",
        .type = object,
        .use = optional,
        .is_secret = true,
        .fallback = "{}",
        .meaning = {"The settings of that type.", "Les réglages de ce type."}},
       nullptr,
       [](channel_spec& into, const json_value& value) { into.settings.text = value.str(); }},
  };
  static constexpr resource<nothing, channel_spec> all(table);
  return all;
}

}  // namespace statushive::rest
