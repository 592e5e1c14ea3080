#include "rest/public/phrases.hpp"

#include <cassert>

namespace statushive::rest {
namespace {

// Spaces that do not break stand where French asks for them: U+00A0 before a colon, U+202F before
// other marks.

constexpr phrases english = {
    .months = {"January", "February", "March", "April", "May", "June", "July", "August",
               "September", "October", "November", "December"},
    .short_months = {"Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov",
                     "Dec"},
    .first_of_month = "1",
    .overall = {"All systems operational", "Maintenance in progress", "Degraded performance",
                "Partial outage", "Major outage", "Waiting for first results",
                "Monitoring is paused"},
    .states = {"Not checked yet", "Operational", "Degraded", "Down", "Maintenance", "Paused",
               "Unknown"},
    .incident_statuses = {"Investigating", "Identified", "Monitoring", "Resolved"},
    .severities = {"Minor", "Major", "Critical"},
    .skip = "Skip to the content",
    .as_of = "As of {}",
    .current_incidents = "Current incidents",
    .services = "Services",
    .no_services = "This page does not show any service yet.",
    .past_incidents = "Past incidents",
    .no_incidents = "No incidents",
    .since = "since {}",
    .days_ago = {"{} day ago", "{} days ago"},
    .today = "Today",
    .uptime = "{} uptime",
    .uptime_heading = "Uptime",
    .no_data = "No data",
    .bars = "Last {} days: {}, {}",
    .days_with_trouble = {"{} day with trouble", "{} days with trouble"},
    .day_figures = "{}: {}",
    .down_for = "down for {}",
    .history = "History",
    .history_and_times = "History and response times",
    .last_24_hours = "24 hours",
    .last_days = {"{} day", "{} days"},
    .response_time = "Response time in the last 24 hours",
    .response_figures = "{} on average, {} at least, {} at most",
    .day = "Day",
    .downtime = "Downtime",
    .failed_checks = "Failed checks",
    .share_of_checks = "{} of {}",
    .affected = "Affected: {}",
    .lasted = "Lasted {}",
    .postmortem = "Postmortem",
    .earlier_updates = {"{} earlier update is not shown.", "{} earlier updates are not shown."},
    .older_incidents = "Older incidents",
    .back_to = "Back to {}",
    .times_in = "Time zone: {}.",
    .days_in_utc = "Daily figures are for days in UTC.",
    .feed = "Atom feed",
    .subscribe = "Updates by e-mail",
    .connection_lost = "Connection lost. This is the status as of {}.",
    .page_updated = "The page was updated: {}",
    .password_title = "This page is protected",
    .password_prompt = "Enter the password that you were given to see the status of {}.",
    .password = "Password",
    .password_wrong = "That is not the password.",
    .open_page = "Open the page",
    .not_found_title = "There is no status page here",
    .not_found = "The address may be mistyped, or the page was moved or is not public.",
    .start_title = "StatusHive is running here",
    .start =
        "This server watches sites and shows how they are. Each status page has an address of its "
        "own, such as /status/acme: ask whoever sent you here for it.",
    .start_for_operators =
        "Do you run this server? Its dashboard, if it was built with one, is at its own address.",
    .documentation = "Documentation of the API",
    .feed_title = "{}: incidents",
};

constexpr phrases french = {
    .months = {"janvier", "février", "mars", "avril", "mai", "juin", "juillet", "août", "septembre",
               "octobre", "novembre", "décembre"},
    .short_months = {"janv.", "févr.", "mars", "avr.", "mai", "juin", "juil.", "août", "sept.",
                     "oct.", "nov.", "déc."},
    .first_of_month = "1er",
    .overall = {"Tous les systèmes sont opérationnels", "Maintenance en cours",
                "Performances dégradées", "Panne partielle", "Panne majeure",
                "En attente des premiers résultats", "La surveillance est en pause"},
    .states = {"Pas encore vérifié", "Opérationnel", "Dégradé", "En panne", "En maintenance",
               "En pause", "Inconnu"},
    .incident_statuses = {"En cours d’analyse", "Identifié", "Sous surveillance", "Résolu"},
    .severities = {"Mineur", "Majeur", "Critique"},
    .skip = "Aller au contenu",
    .as_of = "Situation au {}",
    .current_incidents = "Incidents en cours",
    .services = "Services",
    .no_services = "Cette page n’affiche encore aucun service.",
    .past_incidents = "Incidents passés",
    .no_incidents = "Aucun incident",
    .since = "depuis le {}",
    .days_ago = {"Il y a {} jour", "Il y a {} jours"},
    .today = "Aujourd’hui",
    .uptime = "{} de disponibilité",
    .uptime_heading = "Disponibilité",
    .no_data = "Aucune donnée",
    .bars = "{} derniers jours\u00a0: {}, {}",
    .days_with_trouble = {"{} jour avec des problèmes", "{} jours avec des problèmes"},
    .day_figures = "{}\u00a0: {}",
    .down_for = "en panne pendant {}",
    .history = "Historique",
    .history_and_times = "Historique et temps de réponse",
    .last_24_hours = "24 heures",
    .last_days = {"{} jour", "{} jours"},
    .response_time = "Temps de réponse des dernières 24 heures",
    .response_figures = "{} en moyenne, {} au minimum, {} au maximum",
    .day = "Jour",
    .downtime = "Interruption",
    .failed_checks = "Vérifications échouées",
    .share_of_checks = "{} sur {}",
    .affected = "Services touchés\u00a0: {}",
    .lasted = "Durée\u00a0: {}",
    .postmortem = "Analyse après incident",
    .earlier_updates = {"{} message antérieur n’est pas affiché.",
                        "{} messages antérieurs ne sont pas affichés."},
    .older_incidents = "Incidents plus anciens",
    .back_to = "Retour à {}",
    .times_in = "Fuseau horaire\u00a0: {}.",
    .days_in_utc = "Les chiffres quotidiens portent sur des jours UTC.",
    .feed = "Flux Atom",
    .subscribe = "Mises à jour par e-mail",
    .connection_lost = "Connexion perdue. Voici la situation au {}.",
    .page_updated = "La page a été mise à jour\u00a0: {}",
    .password_title = "Cette page est protégée",
    .password_prompt = "Saisissez le mot de passe qui vous a été remis pour voir l’état de {}.",
    .password = "Mot de passe",
    .password_wrong = "Ce n’est pas le bon mot de passe.",
    .open_page = "Ouvrir la page",
    .not_found_title = "Il n’y a pas de page d’état ici",
    .not_found =
        "L’adresse est peut-être mal saisie, ou la page a été déplacée ou n’est pas "
        "publique.",
    .start_title = "StatusHive fonctionne ici",
    .start =
        "Ce serveur surveille des sites et montre leur état. Chaque page d’état a sa propre "
        "adresse, par exemple /status/acme\u00a0: demandez-la à la personne qui vous a envoyé ici.",
    .start_for_operators =
        "Vous gérez ce serveur\u202f? Son tableau de bord, s’il en a un, est à sa propre adresse.",
    .documentation = "Documentation de l’API",
    .feed_title = "{}\u00a0: incidents",
};

}  // namespace

const phrases& phrases_of(page_language language) {
  return language == page_language::french ? french : english;
}

std::string filled(std::string_view pattern, std::initializer_list<std::string_view> values) {
  std::string text;
  for (const auto value : values) {
    const auto gap = pattern.find("{}");
    assert(gap != std::string_view::npos);
    text.append(pattern.substr(0, gap)).append(value);
    pattern.remove_prefix(gap + 2);
  }
  return text.append(pattern);
}

}  // namespace statushive::rest
