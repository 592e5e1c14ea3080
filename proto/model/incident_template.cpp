#include "proto/model/incident_template.hpp"

namespace statushive {
namespace {

using enum field_use;
using spec = incident_template_spec;

constexpr row spec_rows[] = {
    {1,
     at<&spec::name>,
     {.name = "name",
      .use = required,
      .low = 1,
      .high = owned_name_characters_max,
      .meaning = {"What people call the template.", "Le nom donné au modèle."},
      .example = "\"Payment provider down\""}},
    {2,
     at<&spec::title>,
     {.name = "title",
      .use = required,
      .low = 1,
      .high = incident_title_characters_max,
      .meaning = {"The title of an incident that is made from it.",
                  "Le titre d'un incident qui en est issu."},
      .example = "\"Payments fail\""}},
    {3,
     at<&spec::severity>,
     {.name = "severity",
      .use = optional,
      .fallback = "\"minor\"",
      .meaning = {"The severity of such an incident.", "La gravité d'un tel incident."}}},
    {4,
     at<&spec::status>,
     {.name = "status",
      .use = optional,
      .fallback = "\"investigating\"",
      .meaning = {"The first status of such an incident.",
                  "Le premier statut d'un tel incident."}}},
    {5,
     at<&spec::message>,
     {.name = "message",
      .form = text_form::lines,
      .use = optional,
      .is_nullable = true,
      .low = 1,
      .high = incident_message_characters_max,
      .fallback = "null",
      .meaning = {"The text of such an incident's first update; null for none.",
                  "Le texte de la première mise à jour d'un tel incident ; null pour aucune."},
      .example = "\"Our payment provider has an outage.\""}},
};

}  // namespace

const record& incident_template_spec::rows() {
  return record::of<incident_template_spec, spec_rows, "incident template">();
}

const owned_kind& incident_template_spec::kind() {
  static constexpr owned_kind about{
      .noun = "incident template",
      .collection = "/api/incident-templates",
      .one = "incident_template",
      .many = "incident_templates",
      .full = "too_many_incident_templates",
      .per_account_max = 200,
      .example = R"({"name":"Payments","title":"Payments fail"})",
      .columns = "name status severity title",
      .effect = "makes incidents",
      .group = {"Incident templates", "Modèles d'incident"},
      .lists = {"Lists the account's templates of incidents, by name.",
                "Énumère les modèles d'incident du compte, par nom."},
      .creates = {"Creates a template: the words of an incident before it happens.",
                  "Crée un modèle : les mots d'un incident avant qu'il ne survienne."},
      .shows = {"Shows a template.", "Affiche un modèle."},
      .updates = {"Changes a template, but no incident that was made from it.",
                  "Modifie un modèle, mais aucun des incidents qui en sont issus."},
      .deletes = {"Deletes a template, but no incident that was made from it.",
                  "Supprime un modèle, mais aucun des incidents qui en sont issus."}};
  return about;
}

result<void> validate(const incident_template_spec& spec) {
  return check_ranges(spec);
}

}  // namespace statushive
