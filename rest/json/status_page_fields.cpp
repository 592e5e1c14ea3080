#include "rest/json/status_page_fields.hpp"

#include "actors/gateway/list_bounds.hpp"
#include "proto/fields/answer_field.hpp"
#include "proto/fields/optional_values.hpp"
#include "proto/model/user.hpp"
#include "rest/json/monitor_fields.hpp"
#include "rest/json/paging.hpp"

namespace statushive::rest {
namespace status_page_fields_cpp {
namespace {

using enum field_type;
using enum field_use;
using shown = status_page;
using wanted = status_page_changes;

constexpr int64_t group_id_characters_max = 64;
constexpr int64_t time_zone_characters_max = 64;
constexpr int64_t domain_characters_max = 253;
/// In base64, with the longest `data:image/svg+xml;base64,`.
constexpr int64_t logo_characters_max = (page_logo_bytes_max + 2) / 3 * 4 + 64;

constexpr resource_field<page_group, page_group> group_table[] = {
    {{.name = "id",
      .type = text,
      .form = text_form::lower_case,
      .use = required,
      .low = 1,
      .high = group_id_characters_max,
      .meaning = {"The owner's own name for it, of `a` to `z`, `0` to `9` and `-`; no two groups "
                  "of a page have the same.",
                  "Le nom que lui donne son propriétaire, composé de `a` à `z`, de `0` à `9` et de "
                  "`-` ; il est unique dans la page."},
      .example = "\"shops\""},
     [](json_writer& to, const page_group& from) { to.value(from.id); },
     [](page_group& into, const json_value& value) { into.id = *value.text(); }},
    {{.name = "name",
      .type = text,
      .use = required,
      .low = 1,
      .high = page_name_characters_max,
      .meaning = {"The heading above its monitors.", "Le titre au-dessus de ses moniteurs."},
      .example = "\"Shops\""},
     [](json_writer& to, const page_group& from) { to.value(from.name); },
     [](page_group& into, const json_value& value) { into.name = *value.text(); }},
    {{.name = "description",
      .type = text,
      .use = optional,
      .is_nullable = true,
      .low = 1,
      .high = page_description_characters_max,
      .fallback = "null",
      .meaning = {"What stands below the heading.", "Ce qui figure sous le titre."}},
     [](json_writer& to, const page_group& from) { show_or_null(to, from.description); },
     [](page_group& into, const json_value& value) { into.description = taken_text(value); }},
    {{.name = "parent_id",
      .type = text,
      .form = text_form::lower_case,
      .use = optional,
      .is_nullable = true,
      .low = 1,
      .high = group_id_characters_max,
      .fallback = "null",
      .meaning = {"The group that it is part of, which stands before it.",
                  "Le groupe dont il fait partie, qui figure avant lui."}},
     [](json_writer& to, const page_group& from) { show_or_null(to, from.parent); },
     [](page_group& into, const json_value& value) { into.parent = taken_text(value); }},
};

constexpr resource_field<page_monitor, page_monitor> setting_table[] = {
    {{.name = "monitor_id",
      .type = id,
      .use = required,
      .meaning = {"One of the page's monitors, each once.",
                  "L'un des moniteurs de la page, chacun une fois."}},
     [](json_writer& to, const page_monitor& from) { to.value(from.id); },
     [](page_monitor& into, const json_value& value) { into.id = taken_id<monitor_id>(value); }},
    {{.name = "name",
      .type = text,
      .use = optional,
      .is_nullable = true,
      .low = 1,
      .high = page_name_characters_max,
      .fallback = "null",
      .meaning = {"What the page calls it; null for the monitor's own name.",
                  "Le nom que lui donne la page ; null pour le nom du moniteur."}},
     [](json_writer& to, const page_monitor& from) { show_or_null(to, from.name); },
     [](page_monitor& into, const json_value& value) { into.name = taken_text(value); }},
    {{.name = "description",
      .type = text,
      .use = optional,
      .is_nullable = true,
      .low = 1,
      .high = page_description_characters_max,
      .fallback = "null",
      .meaning = {"What the page says about it.", "Ce que la page en dit."}},
     [](json_writer& to, const page_monitor& from) { show_or_null(to, from.description); },
     [](page_monitor& into, const json_value& value) { into.description = taken_text(value); }},
    {{.name = "group_id",
      .type = text,
      .form = text_form::lower_case,
      .use = optional,
      .is_nullable = true,
      .low = 1,
      .high = group_id_characters_max,
      .fallback = "null",
      .meaning = {"The group in which it stands; null for above all groups.",
                  "Le groupe où il figure ; null pour le placer au-dessus de tous les groupes."}},
     [](json_writer& to, const page_monitor& from) { show_or_null(to, from.group); },
     [](page_monitor& into, const json_value& value) { into.group = taken_text(value); }},
};

constexpr resource<page_group, page_group> groups(group_table);
constexpr resource<page_monitor, page_monitor> settings(setting_table);

const resource<page_group, page_group>& group_resource() {
  return groups;
}
const resource<page_monitor, page_monitor>& setting_resource() {
  return settings;
}

template <class Element, class Fields>
void show_all(json_writer& to, const std::vector<Element>& elements, const Fields& as) {
  to.open_array();
  for (const auto& one : elements)
    as.show(to, one);
  to.close_array();
}

template <class Element>
std::vector<Element> take_all(const json_value& value, const resource<Element, Element>& as) {
  std::vector<Element> all;
  for (const auto& one : *value.elements())
    all.push_back(as.take(one));
  return all;
}

void show_monitor_ids(json_writer& to, const shown& from) {
  to.open_array();
  for (const auto& one : from.spec.monitors)
    to.value(one.id);
  to.close_array();
}

void show_logo_url(json_writer& to, const shown& from) {
  from.spec.logo ? to.value("/status/" + from.spec.slug + "/logo") : to.null();
}

void show_domains(json_writer& to, const shown& from) {
  to.open_array();
  for (const auto& one : from.spec.domains)
    to.value(one);
  to.close_array();
}

void take_domains(wanted& into, const json_value& value) {
  auto& domains = into.patch[&status_page_spec::domains];
  domains.clear();
  for (const auto& one : *value.elements())
    domains.push_back(*one.text());
}

constexpr resource_field<shown, wanted> page_table[] = {
    {{.name = "id",
      .type = id,
      .meaning = {"The status page's id, which never changes.",
                  "L'identifiant de la page de statut, qui ne change jamais."}},
     [](json_writer& to, const shown& from) { to.value(from.id); }},
    {{.name = "name",
      .type = text,
      .use = required,
      .low = 1,
      .high = page_name_characters_max,
      .meaning = {"The page's heading.", "Le titre de la page."},
      .example = "\"My Status\""},
     [](json_writer& to, const shown& from) { to.value(from.spec.name); },
     [](wanted& into, const json_value& value) {
       into.patch[&status_page_spec::name] = *value.text();
     }},
    {{.name = "slug",
      .type = text,
      .form = text_form::lower_case,
      .use = optional,
      .low = slug_bytes_min,
      .high = slug_bytes_max,
      .fallback = "made from the name",
      .meaning = {"The page's name in its address, of `a` to `z`, `0` to `9` and, but at the ends, "
                  "`-`; no two pages have the same.",
                  "Le nom de la page dans son adresse, composé de `a` à `z`, de `0` à `9` et, sauf "
                  "aux extrémités, de `-` ; deux pages n'ont jamais le même."},
      .example = "\"my-status\""},
     [](json_writer& to, const shown& from) { to.value(from.spec.slug); },
     [](wanted& into, const json_value& value) {
       into.patch[&status_page_spec::slug] = *value.text();
     }},
    {{.name = "theme",
      .type = choice,
      .use = optional,
      .choices = choice_names<page_theme>,
      .fallback = "\"auto\"",
      .meaning = {"The page's colours; `auto` goes by what the reader's system prefers.",
                  "Les couleurs de la page ; `auto` suit la préférence du système du lecteur."}},
     [](json_writer& to, const shown& from) { to.value(name_of(from.spec.theme)); },
     [](wanted& into, const json_value& value) {
       into.patch[&status_page_spec::theme] = *enum_named<page_theme>(*value.text());
     }},
    {{.name = "is_public",
      .type = boolean,
      .use = optional,
      .fallback = "true",
      .meaning = {"Whether others than the account's users can see the page.",
                  "Si d'autres que les utilisateurs du compte peuvent voir la page."}},
     [](json_writer& to, const shown& from) { to.value(from.spec.is_public); },
     [](wanted& into, const json_value& value) {
       into.patch[&status_page_spec::is_public] = *value.boolean();
     }},
    {{.name = "monitor_ids",
      .type = list,
      .use = optional,
      .high = page_monitors_max,
      .element = id,
      .fallback = "[]",
      .meaning = {"The account's monitors that the page shows, in that order.",
                  "Les moniteurs du compte que la page affiche, dans cet ordre."}},
     show_monitor_ids,
     [](wanted& into, const json_value& value) { into.monitors = taken_ids<monitor_id>(value); }},
    {{.name = "description",
      .type = text,
      .use = optional,
      .is_nullable = true,
      .low = 1,
      .high = page_description_characters_max,
      .fallback = "null",
      .meaning = {"What stands below the page's heading.",
                  "Ce qui figure sous le titre de la page."}},
     [](json_writer& to, const shown& from) { show_or_null(to, from.spec.description); },
     [](wanted& into, const json_value& value) {
       into.patch[&status_page_spec::description] = taken_text(value);
     }},
    {{.name = "groups",
      .type = list,
      .use = optional,
      .high = page_groups_max,
      .element = object,
      .members = shown_by<group_resource>,
      .fallback = "[]",
      .meaning = {"Headings for monitors, in the order of the page, each after the one that it is "
                  "part of.",
                  "Des titres pour les moniteurs, dans l'ordre de la page, chacun après celui dont "
                  "il fait partie."},
      .example = R"([{"id":"shops","name":"Shops","description":null,"parent_id":null}])"},
     [](json_writer& to, const shown& from) { show_all(to, from.spec.groups, groups); },
     [](wanted& into, const json_value& value) {
       into.patch[&status_page_spec::groups] = take_all(value, groups);
     }},
    {{.name = "monitor_settings",
      .type = list,
      .use = optional,
      .high = page_monitors_max,
      .element = object,
      .members = shown_by<setting_resource>,
      .fallback = "[]",
      .meaning = {"How the page shows its monitors, in the order of `monitor_ids`; a body may "
                  "leave out those of which it has nothing to say.",
                  "La façon dont la page affiche ses moniteurs, dans l'ordre de `monitor_ids` ; un "
                  "corps peut omettre ceux dont il n'a rien à dire."}},
     [](json_writer& to, const shown& from) { show_all(to, from.spec.monitors, settings); },
     [](wanted& into, const json_value& value) { into.settings = take_all(value, settings); }},
    {{.name = "logo",
      .type = text,
      .use = optional,
      .is_nullable = true,
      .low = 1,
      .high = logo_characters_max,
      .fallback = "null",
      .meaning = {"A picture for the page's head as a data URI in base64: PNG, JPEG, WebP, GIF or "
                  "SVG of up to 64 KiB.",
                  "Une image pour l'en-tête de la page, sous forme d'URI de données en base64 : "
                  "PNG, JPEG, WebP, GIF ou SVG de 64 Kio au plus."},
      .example = "\"data:image/gif;base64,R0lGODlhAQABAAAAACwAAAAAAQABAAACAkwBADs=\""},
     nullptr,
     [](wanted& into, const json_value& value) { into.logo = taken_text(value); }},
    {{.name = "logo_url",
      .type = text,
      .is_nullable = true,
      .meaning = {"The path of that picture; null without one.",
                  "Le chemin de cette image ; null sans image."},
      .example = "\"/status/my-status/logo\""},
     show_logo_url},
    {{.name = "accent_color",
      .type = text,
      .form = text_form::lower_case,
      .use = optional,
      .is_nullable = true,
      .low = 7,
      .high = 7,
      .fallback = "null",
      .meaning = {"A colour for links and marks, as `#rrggbb`; null for the product's own.",
                  "Une couleur pour les liens et les repères, sous la forme `#rrggbb` ; null pour "
                  "celle du produit."},
      .example = "\"#0a7d33\""},
     [](json_writer& to, const shown& from) { show_or_null(to, from.spec.accent_color); },
     [](wanted& into, const json_value& value) {
       into.patch[&status_page_spec::accent_color] = taken_text(value);
     }},
    {{.name = "time_zone",
      .type = text,
      .use = optional,
      .low = 1,
      .high = time_zone_characters_max,
      .fallback = "\"UTC\"",
      .meaning = {"The IANA name of the zone in which the page tells times.",
                  "Le nom IANA du fuseau horaire dans lequel la page indique les heures."},
      .example = "\"Europe/Paris\""},
     [](json_writer& to, const shown& from) { to.value(from.spec.time_zone); },
     [](wanted& into, const json_value& value) {
       into.patch[&status_page_spec::time_zone] = *value.text();
     }},
    {{.name = "language",
      .type = choice,
      .use = optional,
      .choices = choice_names<page_language>,
      .fallback = "\"en\"",
      .meaning = {"The language of the page's own words."}},
     [](json_writer& to, const shown& from) { to.value(name_of(from.spec.language)); },
     [](wanted& into, const json_value& value) {
       into.patch[&status_page_spec::language] = *enum_named<page_language>(*value.text());
     }},
    {{.name = "domains",
      .type = list,
      .form = text_form::host,
      .use = optional,
      .high = page_domains_max,
      .element = text,
      .element_low = 1,
      .element_high = domain_characters_max,
      .fallback = "[]",
      .meaning =
          {"Host names under which the node shows the page, too; no two pages have the same.",
           "Des noms d'hôte sous lesquels le nœud affiche aussi la page ; deux pages n'ont jamais "
           "le même."},
      .example = "[\"status.example.com\"]"},
     show_domains,
     take_domains},
    {{.name = "password",
      .type = text,
      .use = optional,
      .is_nullable = true,
      .is_secret = true,
      .low = password_characters_min,
      .high = password_characters_max,
      .fallback = "null",
      .meaning = {"What readers of the page must know, which no answer shows; null for nothing.",
                  "Ce que les lecteurs de la page doivent connaître, et qu'aucune réponse "
                  "n'affiche ; null pour rien."}},
     nullptr,
     [](wanted& into, const json_value& value) { into.password = taken_text(value); }},
    {{.name = "has_password",
      .type = boolean,
      .meaning = {"Whether readers are asked for a password.",
                  "Si un mot de passe est demandé aux lecteurs."},
      .example = "false"},
     [](json_writer& to, const shown& from) { to.value(!from.spec.password_hash.empty()); }},
    {{.name = "show_response_times",
      .type = boolean,
      .use = optional,
      .fallback = "true",
      .meaning = {"Whether the page has response times.",
                  "Si la page affiche les temps de réponse."}},
     [](json_writer& to, const shown& from) { to.value(from.spec.shows_response_times); },
     [](wanted& into, const json_value& value) {
       into.patch[&status_page_spec::shows_response_times] = *value.boolean();
     }},
    {{.name = "indexed",
      .type = boolean,
      .use = optional,
      .fallback = "true",
      .meaning = {"Whether search engines may list the page.",
                  "Si les moteurs de recherche peuvent répertorier la page."}},
     [](json_writer& to, const shown& from) { to.value(from.spec.is_indexed); },
     [](wanted& into, const json_value& value) {
       into.patch[&status_page_spec::is_indexed] = *value.boolean();
     }},
    {{.name = "frameable",
      .type = boolean,
      .use = optional,
      .fallback = "true",
      .meaning = {"Whether other sites may show the page in a frame.",
                  "Si d'autres sites peuvent afficher la page dans un cadre."}},
     [](json_writer& to, const shown& from) { to.value(from.spec.is_frameable); },
     [](wanted& into, const json_value& value) {
       into.patch[&status_page_spec::is_frameable] = *value.boolean();
     }},
    {{.name = "created_at",
      .type = time,
      .meaning = {"When the page was created.", "Quand la page a été créée."}},
     [](json_writer& to, const shown& from) { to.value(from.created_at); }},
    {{.name = "updated_at",
      .type = time,
      .meaning = {"When the page last changed.", "La dernière modification de la page."}},
     [](json_writer& to, const shown& from) { to.value(from.updated_at); }},
};

constexpr resource_field<nothing, status_page_query> query_table[] = {
    name_parameter<status_page_query>(page_name_characters_max),
    limit_parameter<status_page_query>(status_page_list_limit_max),
    offset_parameter<status_page_query>(list_offset_max),
};

constexpr resource_field<shown, nothing> one_page_table[] = {
    object_field<shown, status_page_resource>("status_page", "The status page."),
};
constexpr resource_field<status_page_details, nothing> details_table[] = {
    object_field<status_page_details, status_page_resource, &status_page_details::page>(
        "status_page", "The status page."),
    list_field<status_page_details, monitor_resource, &status_page_details::monitors>(
        "monitors", "The monitors that it shows, in its order."),
};
constexpr resource_field<status_page_list, nothing> list_table[] = {
    list_field<status_page_list, status_page_resource, &status_page_list::pages>(
        "status_pages", "The account's status pages, by name, then id.",
        status_page_list_limit_max),
    total_field<status_page_list, &status_page_list::total>(),
};

constexpr resource<shown, wanted> pages(page_table);
constexpr resource<nothing, status_page_query> queries(query_table);
constexpr resource<shown> one_pages(one_page_table);
constexpr resource<status_page_details> details(details_table);
constexpr resource<status_page_list> lists(list_table);

}  // namespace
}  // namespace status_page_fields_cpp

const resource<status_page, status_page_changes>& status_page_resource() {
  return status_page_fields_cpp::pages;
}
const resource<nothing, status_page_query>& status_page_query_resource() {
  return status_page_fields_cpp::queries;
}
const resource<status_page>& one_status_page_resource() {
  return status_page_fields_cpp::one_pages;
}
const resource<status_page_details>& status_page_details_resource() {
  return status_page_fields_cpp::details;
}
const resource<status_page_list>& status_page_list_resource() {
  return status_page_fields_cpp::lists;
}

const resource<page_draft>& draft_resource() {
  static constexpr resource_field<page_draft, nothing> table[] = {
      plain_field<page_draft, &page_draft::token>(
          {.name = "draft",
           .meaning = {"Any node shows the page to a form that posts this as `draft` to "
                       "`/status/preview`.",
                       "Tout nœud affiche la page au formulaire qui envoie ceci, sous le nom "
                       "`draft`, à `/status/preview`."},
           .example = R"("CpYBChABk1g6...")"}),
      plain_field<page_draft, &page_draft::expires_at>(
          {.name = "expires_at",
           .type = time,
           .meaning = {"When it stops working.", "Sa fin de validité."}}),
  };
  static constexpr resource<page_draft> all(table);
  return all;
}

}  // namespace statushive::rest
