#include "rest/json/notifications/channel_fields.hpp"

#include "actors/gateway/list_bounds.hpp"
#include "proto/fields/answer_field.hpp"
#include "proto/fields/optional_values.hpp"
#include "rest/json/paging.hpp"

namespace statushive::rest {
namespace {

using enum field_type;
using enum field_use;

const resource<channel_setting>& setting_resource() {
  static constexpr resource_field<channel_setting, nothing> table[] = {
      {{.name = "name",
        .high = 40,
        .meaning = {"Its name in `settings`.", "Son nom dans `settings`."},
        .example = R"("url")"},
       [](json_writer& to, const channel_setting& from) { to.value(from.name); }},
      {{.name = "kind",
        .type = choice,
        .choices = choice_names<setting_kind>,
        .meaning = {"What it takes.", "Ce qu'il accepte."},
        .example = R"("url")"},
       [](json_writer& to, const channel_setting& from) { to.value(name_of(from.kind)); }},
      {{.name = "required",
        .type = boolean,
        .meaning = {"Whether it must be given.", "S'il est obligatoire."}},
       [](json_writer& to, const channel_setting& from) { to.value(from.is_required); }},
      {{.name = "secret",
        .type = boolean,
        .meaning = {"Whether it is never shown.", "S'il n'est jamais affiché."}},
       [](json_writer& to, const channel_setting& from) { to.value(from.is_secret); }},
      {{.name = "choices",
        .type = list,
        .meaning = {"What may be chosen.", "Les choix possibles."},
        .example = R"([])"},
       [](json_writer& to, const channel_setting& from) {
         to.open_array();
         for (const auto& one : from.choices)
           to.value(one);
         to.close_array();
       }},
      {{.name = "default",
        .is_nullable = true,
        .high = 8192,
        .meaning = {"What its absence means.", "Ce que signifie son absence."}},
       [](json_writer& to, const channel_setting& from) { show_or_null(to, from.fallback); }},
      {{.name = "example",
        .is_nullable = true,
        .high = 8192,
        .meaning = {"A value of the right form.", "Une valeur de la bonne forme."}},
       [](json_writer& to, const channel_setting& from) { show_or_null(to, from.example); }},
      {{.name = "description",
        .is_nullable = true,
        .high = 8192,
        .meaning = {"What it is and where to get it.", "Ce que c'est et où le trouver."}},
       [](json_writer& to, const channel_setting& from) { show_or_null(to, from.description); }},
      {{.name = "advanced",
        .type = boolean,
        .meaning = {"Whether it is rarely needed.", "S'il est rarement nécessaire."}},
       [](json_writer& to, const channel_setting& from) { to.value(from.is_advanced); }},
  };
  static constexpr resource<channel_setting> all(table);
  return all;
}

const resource<channel_form>& type_resource() {
  static constexpr resource_field<channel_form, nothing> table[] = {
      {{.name = "name",
        .high = 40,
        .meaning = {"A channel's `type`.", "Le `type` d'un canal."},
        .example = R"("slack")"},
       [](json_writer& to, const channel_form& from) { to.value(from.name); }},
      {{.name = "label",
        .high = 8192,
        .meaning = {"What people call it.", "Son nom usuel."},
        .example = R"("Slack")"},
       [](json_writer& to, const channel_form& from) { to.value(from.label); }},
      {{.name = "repeat",
        .high = 8,
        .meaning = {"What people see of a repeat: `merged`, `replaced` or `visible`.",
                    "Ce que l'on voit d'une répétition : `merged`, `replaced` ou `visible`."},
        .example = R"("visible")"},
       [](json_writer& to, const channel_form& from) { to.value(from.repeat); }},
      list_field<channel_form, setting_resource, &channel_form::settings>(
          "settings", "What a channel of the type is given."),
  };
  static constexpr resource<channel_form> all(table);
  return all;
}

const resource<subscriber>& subscriber_resource() {
  static constexpr resource_field<subscriber, nothing> table[] = {
      {{.name = "id",
        .type = id,
        .meaning = {"As notifications name them.", "Tel que les notifications le désignent."}},
       [](json_writer& to, const subscriber& from) { to.value(from.id); }},
      {{.name = "email",
        .high = email_characters_max,
        .meaning = {"Where the updates go.", "Où vont les mises à jour."},
        .example = R"("you@example.com")"},
       [](json_writer& to, const subscriber& from) { to.value(from.email); }},
      {{.name = "confirmed",
        .type = boolean,
        .meaning = {"Who does not confirm is forgotten after 48 hours.",
                    "Qui ne confirme pas est oublié après 48 heures."}},
       [](json_writer& to, const subscriber& from) { to.value(from.is_confirmed); }},
      {{.name = "asked_at",
        .type = time,
        .meaning = {"When they asked.", "La date de sa demande."}},
       [](json_writer& to, const subscriber& from) { to.value(from.asked_at); }},
  };
  static constexpr resource<subscriber> all(table);
  return all;
}

}  // namespace

const resource<std::vector<channel_form>>& channel_type_list_resource() {
  static constexpr resource_field<std::vector<channel_form>, nothing> table[] = {
      list_field<std::vector<channel_form>, type_resource>(
          "channel_types", "The types that the answering node knows."),
  };
  static constexpr resource<std::vector<channel_form>> all(table);
  return all;
}

const resource<nothing, json_text>& trial_resource() {
  static constexpr resource_field<nothing, json_text> table[] = {
      {{.name = "settings",
        .type = object,
        .use = optional,
        .is_secret = true,
        .fallback = "{}",
        .meaning = {"Settings to try in place of the channel's, without saving them.",
                    "Des réglages à essayer à la place de ceux du canal, sans les enregistrer."}},
       nullptr,
       [](json_text& into, const json_value& value) { into.text = value.str(); }},
  };
  static constexpr resource<nothing, json_text> all(table);
  return all;
}

const resource<subscriber_list>& subscriber_list_resource() {
  static constexpr resource_field<subscriber_list, nothing> table[] = {
      list_field<subscriber_list, subscriber_resource, &subscriber_list::subscribers>(
          "subscribers", "The subscribers, by address.", owned_list_limit_max),
      total_field<subscriber_list, &subscriber_list::total>(),
  };
  static constexpr resource<subscriber_list> all(table);
  return all;
}

const resource<nothing, owned_query>& subscriber_query_resource() {
  static constexpr resource_field<nothing, owned_query> table[] = {
      limit_parameter<owned_query>(owned_list_limit_max),
      offset_parameter<owned_query>(list_offset_max),
  };
  static constexpr resource<nothing, owned_query> all(table);
  return all;
}

const resource<nothing, std::string>& unsubscription_resource() {
  static constexpr resource_field<nothing, std::string> table[] = {
      {{.name = "email",
        .form = text_form::email,
        .use = required,
        .low = 3,
        .high = email_characters_max,
        .meaning = {"The subscriber's address.", "L'adresse de l'abonné."}},
       nullptr,
       [](std::string& into, const json_value& value) { into = *value.text(); }},
  };
  static constexpr resource<nothing, std::string> all(table);
  return all;
}

}  // namespace statushive::rest
