#include <array>

#include "rest/documents/catalogue.hpp"

namespace statushive::rest {

std::span<const translation> french_fleet() {
  static constexpr auto all = std::to_array<translation>({
      {"list of integers", "liste d'entiers"},
      {"list of booleans", "liste de booléens"},
      {"list of times", "liste de dates"},
      {"list of lists of texts", "liste de listes de textes"},
      {"Of its first attempt.", "Celui de son premier essai."},
      {"One for each deletion, then for each creation.",
       "Un par suppression, puis un par création."},
      {"Deletes and creates many monitors, each by itself.",
       "Supprime et crée de nombreux moniteurs, chacun séparément."},
      {"Checks a monitor now, 30 times a minute.",
       "Vérifie un moniteur tout de suite, 30 fois par minute."},
      {"Shows the address that a push monitor's job fetches, also with `/start`, `/fail` or "
       "`/EXIT_CODE` behind it.",
       "Affiche l'adresse qu'appelle la tâche d'un moniteur push, suivie au besoin de `/start`, "
       "`/fail` ou `/EXIT_CODE`."},
      {"The monitors by name, then id.", "Les moniteurs par nom, puis par identifiant."},
      {"Of those that the account has.", "De ceux que possède le compte."},
      {"The outages, newest first.", "Les pannes, de la plus récente à la plus ancienne."},
      {"Leaves out those that ended before.", "Omet celles qui ont pris fin avant."},
      {"Leaves out those that began later.", "Omet celles qui ont commencé après."},
      {"Shows which monitors would alert nobody, and which channels fail.",
       "Affiche les moniteurs qui n'alerteraient personne et les canaux en échec."},
      {"The first of them, by name.", "Les premiers d'entre eux, par nom."},
      {"The active channels whose last attempt failed.",
       "Les canaux actifs dont la dernière tentative a échoué."},
      {"With `monitor_id`: the channels that the monitor alerts.",
       "Avec `monitor_id` : les canaux que le moniteur alerte."},
      {"The others.", "Les autres."},
      {"One for each node.", "Un élément par nœud."},
      {"Of the nodes that answer within a second.", "Des nœuds qui répondent en une seconde."},
      {"Oldest first; of transitions and notifications the latest 500.",
       "Du plus ancien au plus récent ; des transitions et notifications, les 500 dernières."},
      {"Why it was down, the longest first.",
       "Les causes de ses pannes, de la plus longue à la plus courte."},
      {"By address, with the caller.", "Par adresse, appelant compris."},
      {"Shows all monitors at once, with one list for each field.",
       "Affiche tous les moniteurs à la fois, avec une liste par champ."},
      {"Shows the latest 40 checks of each of several monitors.",
       "Affiche les 40 dernières vérifications de plusieurs moniteurs."},
      {"Lists when monitors were down or degraded, from the latest 1000 changes of each.",
       "Énumère les pannes et dégradations des moniteurs, d'après les 1000 derniers changements de "
       "chacun."},
      {"Changes up to 5000 monitors, each by itself.",
       "Modifie jusqu'à 5000 moniteurs, chacun séparément."},
      {"Checks once from each node and stores nothing: within 20 seconds, 30 times a minute.",
       "Vérifie une fois depuis chaque nœud sans rien enregistrer : en 20 secondes au plus, 30 "
       "fois par minute."},
      {"Shows how busy each node and how full its disk is.",
       "Affiche la charge de chaque nœud et l'occupation de son disque."},
      {"Lists what monitors, people and channels did about an incident.",
       "Énumère ce que moniteurs, personnes et canaux ont fait pour un incident."},
      {"Puts other incidents into an open one, which then ends when the last of its monitors is "
       "up.",
       "Fusionne d'autres incidents dans un incident ouvert, qui prend alors fin quand son dernier "
       "moniteur est en ligne."},
      {"Lists the users of one's own account.", "Énumère les utilisateurs de son propre compte."},
      {"Makes a draft of a page with changes, to look at for 10 minutes; nothing is stored.",
       "Crée le brouillon d'une page modifiée, visible pendant 10 minutes ; rien n'est "
       "enregistré."},
      {"JSON of 1 KiB and more comes as gzip where `Accept-Encoding` allows it.",
       "Le JSON de 1 Kio et plus est compressé en gzip si `Accept-Encoding` le permet."},
      {"The dashboard signs in with `POST /auth/v1/session`, gets access tokens from `POST "
       "/auth/v1/session/token` and signs out with `DELETE /auth/v1/session`. Only these know its "
       "cookie, and only for pages of the same origin.",
       "Le tableau de bord se connecte par `POST /auth/v1/session`, obtient ses jetons d'accès par "
       "`POST /auth/v1/session/token` et se déconnecte par `DELETE /auth/v1/session`. Seules ces "
       "routes connaissent son cookie, et seulement pour les pages de même origine."},
  });
  return all;
}

}  // namespace statushive::rest
