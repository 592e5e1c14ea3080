#include <array>

#include "rest/documents/catalogue.hpp"

namespace statushive::rest {
namespace french_incidents_cpp {
namespace {

/// What the routes and fields of incidents, their templates and status pages mean.
constexpr auto texts = std::to_array<translation>({
    // Incidents
    {"Incidents", "Incidents"},
    {"Lists the account's incidents, newest first.",
     "Énumère les incidents du compte, du plus récent au plus ancien."},
    {"Opens an incident, with its first update if the body has a `message`.",
     "Ouvre un incident, avec une première mise à jour si le corps contient un `message`."},
    {"Shows an incident with all its updates.",
     "Affiche un incident avec toutes ses mises à jour."},
    {"Changes an incident; fields that are absent stay as they are.",
     "Modifie un incident ; les champs absents restent inchangés."},
    {"Adds an update to an incident, which gets its status.",
     "Ajoute une mise à jour à un incident, qui en prend le statut."},
    {"Deletes an incident with all its updates.",
     "Supprime un incident avec toutes ses mises à jour."},
    {"The incident.", "L'incident."},
    {"The incident, with its updates.", "L'incident, avec ses mises à jour."},
    {"The new update.", "La nouvelle mise à jour."},
    {"The account's incidents, newest first.",
     "Les incidents du compte, du plus récent au plus ancien."},
    {"the template's; needed without one", "celui du modèle ; indispensable sans modèle"},
    {"How much it hurts.", "Sa gravité."},
    {"no update", "aucune mise à jour"},
    {"no template", "aucun modèle"},
    {"What was said about it, oldest first.",
     "Ce qui en a été dit, du plus ancien au plus récent."},

    // Owned resources
    {"It, as it is now.", "La ressource, telle qu'elle est."},
    {"The account's, by name, then id.", "Celles du compte, par nom, puis par identifiant."},

    // Status pages
    {"Lists the account's status pages, by name.",
     "Énumère les pages de statut du compte, par nom."},
    {"Creates a status page, which is there for its readers at once.",
     "Crée une page de statut, aussitôt disponible pour ses lecteurs."},
    {"Shows a status page with its monitors.", "Affiche une page de statut avec ses moniteurs."},
    {"Changes a status page; fields that are absent stay as they are.",
     "Modifie une page de statut ; les champs absents restent inchangés."},
    {"Deletes a status page; its monitors and incidents stay.",
     "Supprime une page de statut ; ses moniteurs et ses incidents restent."},
    {"The status page.", "La page de statut."},
    {"The monitors that it shows, in its order.", "Les moniteurs qu'elle affiche, dans son ordre."},
    {"The account's status pages, by name, then id.",
     "Les pages de statut du compte, par nom, puis par identifiant."},
    {"made from the name", "tiré du nom"},
    {"The language of the page's own words.", "La langue des textes propres à la page."},
});

}  // namespace
}  // namespace french_incidents_cpp

std::span<const translation> french_incidents() {
  return french_incidents_cpp::texts;
}

}  // namespace statushive::rest
