#include "proto/model/automatic_incident.hpp"

#include <algorithm>
#include <map>

namespace statushive {
namespace {

translation words_for(failure_reason reason) {
  using enum failure_reason;
  switch (reason) {
    case url_invalid:
    case url_scheme:
    case blocked_address:
      return {"its address cannot be checked", "son adresse ne peut pas être vérifiée"};
    case dns_nxdomain:
    case dns_nodata:
    case dns_servfail:
    case dns_refused:
    case dns_timeout:
    case dns_failed: return {"its name does not resolve", "son nom ne se résout pas"};
    case connect_refused:
    case connect_failed: return {"it refuses connections", "il refuse les connexions"};
    case proxy_failed:
    case packet_loss:
    case host_unreachable:
    case connect_timeout: return {"it cannot be reached", "il est injoignable"};
    case tls_expired:
    case tls_chain_expired: return {"its certificate has expired", "son certificat a expiré"};
    case tls_expires_soon: return {"its certificate expires soon", "son certificat expire bientôt"};
    case tls_timeout:
    case tls_not_yet_valid:
    case tls_self_signed:
    case tls_untrusted_root:
    case tls_chain_incomplete:
    case tls_hostname_mismatch:
    case tls_revoked:
    case tls_invalid:
    case tls_not_tls:
    case tls_version:
    case tls_handshake:
    case tls_client_cert_required:
      return {"no secure connection can be made to it",
              "aucune connexion sécurisée n’est possible"};
    case slow_response:
    case response_timeout:
    case body_timeout: return {"it does not answer in time", "il ne répond pas à temps"};
    case connection_reset:
    case empty_reply:
    case body_truncated: return {"it breaks off its answers", "il interrompt ses réponses"};
    case http_protocol:
    case http_encoding:
    case headers_too_large:
    case body_too_large:
    case too_many_redirects:
    case redirect_blocked:
    case dns_mismatch:
    case wrong_protocol:
    case json_mismatch:
    case keyword_found:
    case keyword_missing:
      return {"its answer is not the expected one", "sa réponse n’est pas celle attendue"};
    case push_late: return {"it has not reported in time", "il n’a pas donné signe de vie à temps"};
    case push_failed: return {"it has reported a failure", "il a signalé un échec"};
    case service_error:
    case login_refused:
    case http_status: return {"it answers with an error", "il répond par une erreur"};
    case none:
    case network_unreachable:
    case push_awaited:
    case cancelled:
    case overloaded:
    case internal: return {"its checks fail", "ses vérifications échouent"};
  }
  return {"its checks fail", "ses vérifications échouent"};
}

translation words_for(monitor_state to) {
  switch (to) {
    case monitor_state::down: return {"The service is down: ", "Le service est en panne\u00a0: "};
    case monitor_state::up: return {"The service is up again.", "Le service est rétabli."};
    case monitor_state::degraded:
      return {"The service is up again, but slower than usual.",
              "Le service est rétabli, mais plus lent que d’habitude."};
    case monitor_state::maintenance:
      return {"Maintenance of the service has begun.", "La maintenance du service a commencé."};
    case monitor_state::paused:
    case monitor_state::pending:
      return {"The service is no longer watched.", "Le service n’est plus surveillé."};
    case monitor_state::unknown:
      return {"The state of the service is not known at the moment.",
              "L’état du service est inconnu pour le moment."};
  }
  return {};
}

/// Of all that monitors write, which is stored in English.
std::map<std::string, std::string> french_messages() {
  std::map<std::string, std::string> all;
  for (const auto& state : names_of_enum<monitor_state>.entries) {
    for (const auto& reason : names_of_enum<failure_reason>.entries) {
      all.emplace(automatic_message(state.first, reason.first),
                  automatic_message(state.first, reason.first, page_language::french));
    }
  }
  for (const auto& reason : names_of_enum<failure_reason>.entries) {
    all.emplace(late_outage_message(reason.first),
                late_outage_message(reason.first, page_language::french));
  }
  return all;
}

}  // namespace

std::string automatic_title(std::string_view monitor_name, page_language language) {
  return std::string(monitor_name).append(in_language({" is down", " est en panne"}, language));
}

std::string_view reason_words(failure_reason reason, page_language language) {
  return in_language(words_for(reason), language);
}

std::string automatic_message(monitor_state to, failure_reason reason, page_language language) {
  std::string message(in_language(words_for(to), language));
  if (to == monitor_state::down) message.append(reason_words(reason, language)).append(".");
  return message;
}

std::string late_outage_message(failure_reason reason, page_language language) {
  std::string message(in_language({"The service was down, and is up again. The checks reported: ",
                                   "Le service était en panne, et il est rétabli. "
                                   "Constat des vérifications\u00a0: "},
                                  language));
  return message.append(reason_words(reason, language)).append(".");
}

bool is_on_page(const incident& one, const status_page& page) {
  return one.spec.page == page.id ||
         std::ranges::any_of(page.spec.monitors, [&](const page_monitor& shown) {
           return std::ranges::count(one.spec.monitors, shown.id) > 0;
         });
}

std::string public_title(const incident& of, std::string_view shown_name, page_language language) {
  if (of.source != incident_source::monitor || !of.spec.title.ends_with(automatic_title(""))) {
    return of.spec.title;
  }
  if (shown_name.empty()) shown_name = in_language({"A service", "Un service"}, language);
  return automatic_title(shown_name, language);
}

std::string public_message(const incident_update& of, page_language language) {
  if (language == page_language::english || !of.author.is_nil()) return of.message;
  static const auto french = french_messages();
  const auto found = french.find(of.message);
  return found == french.end() ? of.message : found->second;
}

std::optional<incident_status> automatic_status(monitor_state to) {
  switch (to) {
    case monitor_state::down: return incident_status::investigating;
    case monitor_state::up:
    case monitor_state::degraded:
    case monitor_state::maintenance:
    case monitor_state::paused:
    case monitor_state::pending: return incident_status::resolved;
    case monitor_state::unknown: return {};
  }
  return {};
}

}  // namespace statushive
