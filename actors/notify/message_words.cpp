#include "actors/notify/message_words.hpp"

#include <algorithm>

#include "actors/channels/message_style.hpp"
#include "actors/channels/safe_text.hpp"
#include "actors/zones/wall_clock.hpp"
#include "proto/model/automatic_incident.hpp"
#include "proto/model/checks/reasons.hpp"

namespace statushive::notify {
namespace {

/// `7 min`, `2 h 5 min`
std::string length_text(std::chrono::milliseconds length, page_language language) {
  const auto seconds =
      std::max<int64_t>(std::chrono::round<std::chrono::seconds>(length).count(), 0);
  const auto both = [](int64_t large, const char* unit, int64_t small, const char* small_unit) {
    return std::to_string(large) + unit +
           (small == 0 ? "" : ' ' + std::to_string(small) + small_unit);
  };
  if (seconds < 60) return std::to_string(seconds) + " s";
  if (seconds < 3600) return std::to_string(seconds / 60) + " min";
  if (seconds < 86400) return both(seconds / 3600, " h", seconds / 60 % 60, " min");
  return both(seconds / 86400, language == page_language::french ? " j" : " d", seconds / 3600 % 24,
              " h");
}

/// What is wrong with a subject, and that it is no more.
std::pair<translation, translation> phrases_of(alert_topic topic) {
  switch (topic) {
    case alert_topic::monitor:
      return {{"{} is down", "{} est en panne"},
              {"{} is up, was down for {}", "{} est rétabli après {} de panne"}};
    case alert_topic::incident:
      return {{"Incident: {}", "Incident\u00a0: {}"}, {"Resolved: {}", "Résolu\u00a0: {}"}};
    case alert_topic::certificate:
      return {{"The certificate of {} expires in {}", "Le certificat de {} expire dans {}"},
              {"The certificate of {} was renewed", "Le certificat de {} a été renouvelé"}};
    case alert_topic::node:
      return {{"Node {} needs attention", "Le nœud {} a un problème"},
              {"Node {} is well again", "Le nœud {} va de nouveau bien"}};
    case alert_topic::delivery:
      return {{"Channel {} is broken", "Le canal {} ne fonctionne pas"},
              {"Channel {} works again", "Le canal {} fonctionne de nouveau"}};
    case alert_topic::page: return {{"{}", "{}"}, {"Resolved: {}", "Résolu\u00a0: {}"}};
  }
  return {};
}

translation status_words(incident_status status) {
  switch (status) {
    case incident_status::investigating: return {"investigating", "en cours d’analyse"};
    case incident_status::identified: return {"identified", "cause identifiée"};
    case incident_status::monitoring: return {"monitoring", "sous surveillance"};
    case incident_status::resolved: return {"resolved", "résolu"};
  }
  return {};
}

/// `Blog, Wiki, Shop, …`: the first of the summary's subjects of which `is_meant` holds.
std::string names_in(const storm_summary& storm, size_t count,
                     bool (*is_meant)(const summary_line&)) {
  constexpr size_t names_max = 3;
  std::string names;
  size_t named = 0;
  for (const auto& line : storm.lines) {
    if (!is_meant(line) || named == std::min(count, names_max)) continue;
    names += (named++ == 0 ? "" : ", ") +
             channels::fitted(channels::one_line(line.facts.name), channels::markup::none, {40});
  }
  return named > 0 && named < count ? names + ", …" : names;
}

bool is_outage_line(const summary_line& line) {
  return line.kind == notification_kind::down;
}
bool is_recovery_line(const summary_line& line) {
  return line.kind == notification_kind::up;
}
bool is_other_line(const summary_line& line) {
  return !is_outage_line(line) && !is_recovery_line(line);
}

void remove_target(alert_facts& facts) {
  // A certificate is named after its host, and its detail is the monitor's name.
  if (facts.topic == alert_topic::certificate) {
    facts.name = facts.detail;
    facts.target.clear();
  }
  if (facts.topic != alert_topic::monitor) return;
  facts.target.clear();
  if (facts.reason != failure_reason::http_status) facts.detail.clear();
}

class message_writer {
 public:
  message_writer(const notification& message, page_language language, const std::string& zone)
      : message_(message), language_(language), clock_(zone) {}

  [[nodiscard]] message_words write() {
    const auto& facts = message_.facts;
    if (message_.summary) return summarise(*message_.summary);
    made_.title = made_.subject = title_of(message_.kind, facts);
    fill_placeholders(facts);
    if (message_.kind == confirmation) {
      made_.text =
          say({"Somebody asked for the updates of this status page to be sent to your address. If "
               "that was not you, do nothing.",
               "Quelqu’un a demandé que les mises à jour de cette page de statut soient envoyées à "
               "votre adresse. Si ce n’est pas vous, ne faites rien."});
    } else if (message_.kind == test) {
      add({"Sent", "Envoyé"}, time_text(facts.since));
    } else {
      const bool is_named = facts.topic == alert_topic::monitor || facts.status;
      if (is_named) made_.subject = '[' + say(tag()) + "] " + facts.name;
      list_facts(facts);
    }
    return std::move(made_);
  }

 private:
  using enum notification_kind;

  [[nodiscard]] std::string say(const translation& phrase,
                                std::initializer_list<std::string> values = {}) const {
    auto rest = in_language(phrase, language_);
    std::string text;
    for (const auto& value : values) {
      const auto mark = rest.find("{}");
      if (mark == rest.npos) break;
      text.append(rest.substr(0, mark)).append(value);
      rest.remove_prefix(mark + 2);
    }
    return text.append(rest);
  }

  /// `2026-12-25 14:02 CET (13:02 UTC)`
  [[nodiscard]] std::string time_text(timestamp moment) const {
    const auto here = clock_.at(moment);
    const auto local = rfc3339(timestamp(here.day.time_since_epoch() + here.of_day));
    const auto text = local.substr(0, 10) + ' ' + local.substr(11, 5) + ' ' + here.zone;
    return text + (here.zone == "UTC" ? "" : " (" + rfc3339(moment).substr(11, 5) + " UTC)");
  }

  void fill_placeholders(const alert_facts& facts) {
    made_.state = say(tag());
    made_.reason = reason_of(facts);
    made_.began = time_text(facts.since);
    if (facts.until) made_.ended = time_text(*facts.until);
    made_.duration = length_text(length_of(facts), language_);
  }

  [[nodiscard]] std::chrono::milliseconds length_of(const alert_facts& facts) const {
    return facts.until.value_or(message_.created_at) - facts.since;
  }

  [[nodiscard]] translation tag() const {
    if (message_.kind == test) return {"test", "essai"};
    if (message_.facts.is_late) return {"back after an outage", "rétabli après une panne"};
    if (message_.kind == unwatched) return {"unwatched", "non surveillé"};
    if (message_.kind == acknowledged) return {"acknowledged", "acquitté"};
    if (message_.facts.status) return status_words(*message_.facts.status);
    if (message_.kind == unstable) return {"unstable", "instable"};
    if (message_.kind == reminder) return {"still down", "toujours en panne"};
    return message_.kind == up ? translation{"up", "rétabli"} : translation{"down", "en panne"};
  }

  [[nodiscard]] translation phrase_for(notification_kind kind, alert_topic topic) const {
    switch (kind) {
      case up: return phrases_of(topic).second;
      case unwatched: return {"{} is no longer watched", "{} n’est plus surveillé"};
      case unstable: return {"{} is unstable", "{} est instable"};
      case acknowledged: return {"Acknowledged: {}", "Acquitté\u00a0: {}"};
      case test:
        return {"Test of channel {} from StatusHive, nothing is down",
                "Essai du canal {} par StatusHive, rien n’est en panne"};
      case confirmation:
        return {"Confirm your subscription to {}", "Confirmez votre abonnement à {}"};
      case reminder:
        if (topic != alert_topic::monitor) return {"Still open: {}", "Toujours en cours\u00a0: {}"};
        return {"{} is still down, for {}", "{} est toujours en panne, depuis {}"};
      default: return phrases_of(topic).first;
    }
  }

  [[nodiscard]] std::string title_of(notification_kind kind, const alert_facts& facts) const {
    auto phrase = phrase_for(kind, facts.topic);
    if (facts.is_late) {
      phrase = {"{} was down for {}, and is up again",
                "{} a été en panne pendant {}, et est rétabli"};
    } else if (channels::is_expiry(message_)) {
      phrase = {"The certificate of {} has expired", "Le certificat de {} a expiré"};
    } else if (kind == unwatched && facts.topic == alert_topic::certificate) {
      phrase = {"The certificate of {} is no longer checked",
                "Le certificat de {} n’est plus vérifié"};
    }
    return say(phrase, {facts.name, length_text(length_of(facts), language_)});
  }

  /// Checks say it in English.
  [[nodiscard]] std::string reason_of(const alert_facts& facts) const {
    if (facts.topic != alert_topic::monitor ||
        (language_ == page_language::english && !facts.detail.empty()))
      return facts.detail;
    return std::string(reason_words(facts.reason, language_)) +
           (facts.detail.empty() ? "" : " (" + message_in_french(facts.reason, facts.detail) + ')');
  }

  void add_line(const std::string& line) { made_.text += (made_.text.empty() ? "" : "\n") + line; }

  void add(const translation& name, const std::string& value) {
    if (value.empty()) return;
    made_.facts.emplace_back(say(name), value);
    add_line(say({"{}: {}", "{}\u00a0: {}"}, {say(name), value}));
  }

  [[nodiscard]] translation expiry_label() const {
    if (message_.kind == up) return {"Expiry of the old one", "Expiration de l’ancien"};
    if (channels::is_expiry(message_)) return {"Expired", "Expiré le"};
    return {"Expires", "Expire le"};
  }

  /// Times first: where a provider takes little, the end is cut.
  void list_facts(const alert_facts& facts) {
    if (message_.kind == acknowledged) add({"By", "Par"}, facts.acknowledged_by);
    if (facts.topic == alert_topic::certificate) {
      add(expiry_label(), time_text(facts.until.value_or(facts.since)));
      return add({"Monitor", "Moniteur"}, facts.detail);
    }
    add(facts.is_late ? translation{"From", "Début"} : translation{"Since", "Depuis"},
        time_text(facts.since));
    if (facts.until) add({"Until", "Jusqu’à"}, time_text(*facts.until));
    if (facts.status) {
      add({"Status", "Statut"}, say(status_words(*facts.status)));
      if (!facts.detail.empty()) add_line('\n' + facts.detail);
      return;
    }
    add({"Reason", "Cause"}, reason_of(facts));
    if (facts.failed_checks > 0 && (message_.kind == down || message_.kind == up)) {
      add({"Failed checks", "Vérifications en échec"},
          (message_.kind == up ? say({"about ", "environ "}) : "") +
              std::to_string(facts.failed_checks));
    }
    add({"Target", "Cible"}, facts.target);
    if (facts.is_late) {
      add_line(say({"This outage could only be reported after it had ended.",
                    "Cette panne n’a pu être signalée qu’après sa fin."}));
    }
    if (message_.kind != unstable) return;
    add_line(
        say({"It went down and up again and again. The next message comes after 10 minutes without "
             "a change.",
             "Il tombe et se rétablit sans cesse. Le prochain message viendra après 10 minutes "
             "sans changement."}));
  }

  [[nodiscard]] message_words summarise(const storm_summary& storm) {
    const auto count = [&](size_t number, const translation& phrase,
                           bool (*is_meant)(const summary_line&)) {
      if (number == 0) return;
      made_.title += (made_.title.empty() ? "" : ", ") + say(phrase, {std::to_string(number)});
      const auto names = is_meant != nullptr ? names_in(storm, number, is_meant) : std::string();
      if (!names.empty()) made_.title += " (" + names + ')';
    };
    const bool is_over = storm.still_down == 0 && storm.other == 0;
    count(storm.down, {"{} more down", "{} de plus en panne"}, is_outage_line);
    count(storm.up,
          is_over ? translation{"All {} are up again", "Les {} sont tous rétablis"}
                  : translation{"{} up again", "{} de nouveau en service"},
          is_recovery_line);
    count(storm.other, {"{} with other news", "{} avec d’autres nouvelles"}, is_other_line);
    if (storm.down == 0) count(storm.still_down, {"{} still down", "{} encore en panne"}, nullptr);
    made_.subject = say({"[summary] {}", "[résumé] {}"}, {made_.title});
    add({"As of", "À la date du"}, time_text(message_.created_at));
    for (const auto& [kind, facts] : storm.lines)
      add_line(kind == down || facts.is_late
                   ? say({"{}: {}", "{}\u00a0: {}"}, {title_of(kind, facts), reason_of(facts)})
                   : title_of(kind, facts));
    const size_t all = storm.down + storm.up + storm.other;
    if (storm.lines.size() == summary_lines_max && all > summary_lines_max) {
      add_line(say({"and {} more", "et {} de plus"}, {std::to_string(all - summary_lines_max)}));
    }
    return std::move(made_);
  }

  const notification& message_;
  const page_language language_;
  const wall_clock clock_;
  message_words made_;
};

}  // namespace

message_words words_of(const notification& message, page_language language,
                       const std::string& time_zone) {
  return message_writer(message, language, time_zone).write();
}

notification without_targets(notification message) {
  remove_target(message.facts);
  if (!message.summary) return message;
  for (auto& line : message.summary->lines)
    remove_target(line.facts);
  return message;
}

std::string dashboard_path_of(const notification& message) {
  const auto& facts = message.facts;
  if (message.summary) return {};
  if (facts.topic == alert_topic::monitor) return "monitors/" + facts.subject.str();
  return facts.topic == alert_topic::incident ? "incidents/" + facts.subject.str() : std::string();
}

std::string_view dashboard_label_of(const notification& message, page_language language) {
  if (dashboard_path_of(message).empty())
    return in_language({"Open the dashboard", "Ouvrir le tableau de bord"}, language);
  if (message.facts.topic == alert_topic::incident)
    return in_language({"View the incident", "Voir l’incident"}, language);
  return in_language({"View the monitor", "Voir le moniteur"}, language);
}

std::string type_of(const notification& message) {
  auto word = name_of(message.kind);
  if (message.facts.topic != alert_topic::monitor)
    word = word == "down" ? "opened" : word == "up" ? "resolved" : word;
  return std::string(name_of(message.facts.topic)).append(".").append(word);
}

bool asks_for_somebody(const notification& message) {
  using enum notification_kind;
  const auto kind = message.kind;
  return message.facts.topic != alert_topic::page && !message.facts.is_late &&
         (kind == down || kind == unstable || kind == reminder || kind == update);
}

}  // namespace statushive::notify
