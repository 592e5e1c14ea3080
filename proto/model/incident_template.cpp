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

}  // namespace statushive
