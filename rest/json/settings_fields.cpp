#include "rest/json/settings_fields.hpp"

#include <array>

#include "proto/fields/answer_field.hpp"
#include "proto/fields/optional_values.hpp"

namespace statushive::rest {
namespace {

using enum field_type;
using enum field_use;
using input = settings_input;

void show_ranges(json_writer& to, const settings& from) {
  to.open_array();
  for (const auto& range : from.allow_targets)
    to.value(range.str());
  to.close_array();
}

void show_origins(json_writer& to, const settings& from) {
  to.open_array();
  for (const auto& origin : from.cors_origins)
    to.value(origin);
  to.close_array();
}

std::vector<std::string> texts_of(const json_value& list) {
  std::vector<std::string> texts;
  for (const auto& one : *list.elements())
    texts.push_back(*one.text());
  return texts;
}

constexpr resource_field<settings, input> settings_table[] = {
    {{.name = "allow_targets",
      .type = list,
      .use = optional,
      .high = allow_targets_max,
      .element = text,
      .meaning = {"Ranges of addresses, such as `10.0.0.0/8`, that checks may reach although they "
                  "are not public.",
                  "Les plages d'adresses, comme `10.0.0.0/8`, que les vérifications peuvent "
                  "atteindre bien qu'elles ne soient pas publiques."},
      .example = "[\"10.0.0.0/8\"]"},
     show_ranges,
     [](input& into, const json_value& value) { into.allow_targets = texts_of(value); }},
    {{.name = "default_plan",
      .type = choice,
      .use = optional,
      .choices = choice_names<plan>,
      .meaning = {"The plan of accounts that are created without one.",
                  "Le forfait des comptes créés sans en indiquer."}},
     [](json_writer& to, const settings& from) { to.value(name_of(from.default_plan)); },
     [](input& into, const json_value& value) {
       into.others.default_plan = enum_named<plan>(*value.text());
     }},
    {{.name = "require_apikey",
      .type = boolean,
      .use = optional,
      .meaning = {"Whether requests under `/api` and `/auth` must carry the header `apikey`.",
                  "Si les requêtes sous `/api` et `/auth` doivent porter l'en-tête `apikey`."},
      .example = "false"},
     [](json_writer& to, const settings& from) { to.value(from.require_apikey); },
     [](input& into, const json_value& value) { into.others.require_apikey = value.boolean(); }},
    {{.name = "anon_key",
      .type = text,
      .use = optional,
      .is_nullable = true,
      .low = anon_key_characters_min,
      .high = anon_key_characters_max,
      .meaning = {"What the header `apikey` must hold where it is required: letters, digits, `-` "
                  "and `_`; it is no secret, for it stands in web pages.",
                  "Ce que doit contenir l'en-tête `apikey` là où il est exigé : lettres, chiffres, "
                  "`-` et `_` ; ce n'est pas un secret, puisqu'il figure dans des pages web."},
      .example = "\"kT3vXw9sQ2mB7nRp5zLc8dYf4hJg6aVe\""},
     [](json_writer& to, const settings& from) {
       from.anon_key.empty() ? to.null() : to.value(from.anon_key);
     },
     [](input& into, const json_value& value) {
       into.others.anon_key = value.is_null() ? std::string() : *value.text();
     }},
    {{.name = "cors_origins",
      .type = list,
      .form = text_form::origin,
      .use = optional,
      .high = cors_origins_max,
      .element = text,
      .meaning = {"Origins such as `https://app.example.com` whose pages may call the API from a "
                  "browser; `*` stands for all of them.",
                  "Les origines, comme `https://app.example.com`, dont les pages peuvent appeler "
                  "l'API depuis un navigateur ; `*` les désigne toutes."},
      .example = "[\"https://app.example.com\"]"},
     show_origins,
     [](input& into, const json_value& value) { into.others.cors_origins = texts_of(value); }},
    {{.name = "shard_count",
      .type = integer,
      .low = 1,
      .high = shard_count_max,
      .meaning =
          {"Into how many parts the monitors are divided; fixed when the cluster is created.",
           "En combien de parts les moniteurs sont répartis ; fixé à la création du cluster."},
      .example = "64"},
     [](json_writer& to, const settings& from) { to.value(from.shard_count); }},
    {{.name = "replication_factor",
      .type = integer,
      .use = optional,
      .low = 1,
      .high = replicas_max,
      .meaning =
          {"On how many nodes the heartbeats of a monitor are kept, if there are so many.",
           "Sur combien de nœuds les relevés d'un moniteur sont conservés, s'il y en a autant."},
      .example = "2"},
     [](json_writer& to, const settings& from) { to.value(from.replication_factor); },
     [](input& into, const json_value& value) {
       into.others.replication_factor = static_cast<uint8_t>(*value.integer());
     }},
    {{.name = "timing",
      .type = choice,
      .use = optional,
      .choices = choice_names<timing_profile>,
      .meaning = {"How fast the cluster takes a silent node for lost: `lan` is faster, for nodes "
                  "that are close to each other.",
                  "La rapidité avec laquelle le cluster tient pour perdu un nœud silencieux : "
                  "`lan` est plus rapide, pour des nœuds proches les uns des autres."}},
     [](json_writer& to, const settings& from) { to.value(name_of(from.timing)); },
     [](input& into, const json_value& value) {
       into.others.timing = enum_named<timing_profile>(*value.text());
     }},
    {{.name = "notification_proxy",
      .type = text,
      .use = optional,
      .is_nullable = true,
      .high = url_characters_max,
      .meaning = {"The HTTP or SOCKS5 proxy of channels that name none, without a login.",
                  "Le proxy HTTP ou SOCKS5, sans identifiants, des canaux qui n'en indiquent pas."},
      .example = "\"http://proxy.example.com:3128\""},
     [](json_writer& to, const settings& from) { show_or_null(to, from.notification_proxy); },
     [](input& into, const json_value& value) {
       into.others.notification_proxy = taken_text(value);
     }},
};

constexpr resource_field<settings, nothing> one_settings_table[] = {
    object_field<settings, settings_resource>("settings", "The cluster's settings."),
};

constexpr resource<settings, input> all_settings(settings_table);
constexpr resource<settings> one_settings(one_settings_table);

}  // namespace

result<settings_patch> settings_input::patch() const {
  auto wanted = others;
  if (!allow_targets) return wanted;
  wanted.allow_targets.emplace();
  for (const auto& range : *allow_targets) {
    const auto parsed = cidr::parse(range);
    if (!parsed) {
      return invalid_field("allow_targets[" + std::to_string(wanted.allow_targets->size()) + ']',
                           "is " + json_value(range).summary() +
                               ", a range is such as 10.0.0.0/8, with no bits behind its prefix");
    }
    wanted.allow_targets->push_back(*parsed);
  }
  return wanted;
}

const resource<settings, settings_input>& settings_resource() {
  return all_settings;
}
const resource<settings>& one_settings_resource() {
  return one_settings;
}

}  // namespace statushive::rest
