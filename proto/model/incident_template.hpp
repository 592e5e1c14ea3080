#pragma once

#include <cstddef>
#include <string>

#include "proto/model/incident.hpp"
#include "proto/model/owned_resource.hpp"

namespace statushive {

/// The words of an incident, written before it happens.
struct incident_template_spec {
  std::string name;
  std::string title;
  incident_severity severity = incident_severity::minor;
  incident_status status = incident_status::investigating;
  std::string message;  ///< Of the first update; empty: none.

  static const record& rows();
  friend bool operator==(const incident_template_spec&, const incident_template_spec&) = default;

  static constexpr owned_kind kind{
      .stored = {.table = 0x5a, .command = 39},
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
};

using incident_template_patch = changes<incident_template_spec>;

using incident_template = owned_resource<incident_template_spec>;

}  // namespace statushive
