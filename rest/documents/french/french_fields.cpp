#include <array>

#include "rest/documents/catalogue.hpp"

namespace statushive::rest {
namespace french_fields_cpp {
namespace {

/// What fields and parameters mean, and what their absence does.
constexpr auto texts = std::to_array<translation>({
    // Of several resources
    {"Always `true`.", "Toujours `true`."},
    {"list of UUIDs", "liste d'UUID"},
    {"list of texts", "liste de textes"},
    {"object", "objet"},
    {"The API key.", "La clé d'API."},
    {"The user.", "L'utilisateur."},
    {"The monitor.", "Le moniteur."},

    // Sessions
    {"Who logged in.", "Qui a ouvert la session."},
    {"Who asks.", "Qui fait la requête."},
    {"What the plan of the user's account allows.",
     "Ce que permet le forfait du compte de l'utilisateur."},

    // Monitors
    {"The account's monitors, by name, then id.",
     "Les moniteurs du compte, par nom, puis par identifiant."},
    {"What its checks found.", "Le bilan de ses vérifications."},
    {"60, or the plan's shortest interval if that is longer",
     "60, ou l'intervalle minimal du forfait s'il est plus long"},
    {"all of them", "tous"},

    // Heartbeats
    {"The latest ones, newest first.", "Les derniers, du plus récent au plus ancien."},
    {"only heartbeats with a result", "seulement les relevés avec un résultat"},
    {"Leaves out heartbeats whose slot is before this time.",
     "Omet les relevés dont le créneau précède cette date."},
    {"Leaves out heartbeats whose slot is at this time or later.",
     "Omet les relevés dont le créneau est à cette date ou après."},
    {"as far back as the plan shows", "aussi loin que le montre le forfait"},
    {"now", "maintenant"},
    {"the newest ones", "les plus récents"},

    // Statistics and series
    {"What the checks found.", "Le bilan des vérifications."},
    {"Mean response time of the checks that found it up, in milliseconds; null without one.",
     "Le temps de réponse moyen des vérifications qui l'ont trouvé en ligne, en millisecondes ; "
     "null sans aucune."},
    {"The shortest of these response times.", "Le plus court de ces temps de réponse."},
    {"The longest of these response times.", "Le plus long de ces temps de réponse."},
    {"Half of these response times are at most this.",
     "La moitié de ces temps de réponse ne le dépasse pas."},
    {"95 of 100 of these response times are at most this.",
     "95 % de ces temps de réponse ne le dépassent pas."},
    {"99 of 100 of these response times are at most this.",
     "99 % de ces temps de réponse ne le dépassent pas."},
    {"How many checks there were, by what they found.",
     "Le nombre de vérifications, selon leur constat."},
    {"All of them, those without data included.", "Toutes, y compris celles sans données."},
    {"Checks that found it up.", "Les vérifications qui l'ont trouvé en ligne."},
    {"Checks that found it up, but degraded.",
     "Les vérifications qui l'ont trouvé en ligne, mais dégradé."},
    {"Checks that found it down.", "Les vérifications qui l'ont trouvé hors ligne."},
    {"Checks that the checking node's own trouble left without a result.",
     "Les vérifications restées sans résultat à cause d'un problème du nœud lui-même."},
    {"What the checks found, step by step.", "Le bilan des vérifications, pas à pas."},
    {"The steps that have checks, oldest first.",
     "Les pas qui ont des vérifications, du plus ancien au plus récent."},
    {"Where the series begins; the step that it falls into is there as a whole.",
     "Le début de la série ; le pas dans lequel il tombe y figure en entier."},
    {"Where the series ends; the step that it falls into is there as a whole.",
     "La fin de la série ; le pas dans lequel elle tombe y figure en entier."},
    {"a day before `to`", "un jour avant `to`"},
    {"the shortest one that makes at most 200 points",
     "le plus court qui donne 200 points au plus"},

    // API keys
    {"The caller's API keys, by name, then id.",
     "Les clés d'API de l'appelant, par nom, puis par identifiant."},
    {"The API key, with its token.", "La clé d'API, avec son jeton."},

    // Users
    {"The users, by e-mail address.", "Les utilisateurs, par adresse e-mail."},
    {"the cluster's `default_plan`", "le `default_plan` du cluster"},
    {"a new account", "un nouveau compte"},
    {"all accounts", "tous les comptes"},

    // Audit
    {"The changes, newest first.", "Les modifications, de la plus récente à la plus ancienne."},
    {"Who made the change.", "Qui a fait la modification."},
    {"all resources", "toutes les ressources"},
    {"all actions", "toutes les actions"},

    // What a node stores
    {"What the answering node stores.", "Ce que conserve le nœud qui répond."},
    {"Bytes that the heartbeats' files take.", "Octets qu'occupent les fichiers des relevés."},
    {"Bytes that the files of the cluster's state and log take.",
     "Octets qu'occupent les fichiers de l'état et du journal du cluster."},
    {"Room that is left on the disk.", "Place restante sur le disque."},
    {"With less room than this the node writes nothing.",
     "S'il reste moins de place que cela, le nœud n'écrit rien."},
    {"Heartbeats in memory and the journal that are not sealed yet.",
     "Relevés en mémoire et dans le journal qui ne sont pas encore scellés."},
    {"Hours of the journal that are kept.", "Heures du journal qui sont conservées."},
    {"Parts of the heartbeats that were found damaged since the node started.",
     "Parties des relevés trouvées endommagées depuis le démarrage du nœud."},

    // Backups
    {"a backup that needs no other", "une sauvegarde qui n'en suppose aucune autre"},
});

}  // namespace
}  // namespace french_fields_cpp

std::span<const translation> french_fields() {
  return french_fields_cpp::texts;
}

}  // namespace statushive::rest
