#include "proto/model/checks/reasons.hpp"

#include <algorithm>
#include <cassert>
#include <vector>

namespace statushive {
namespace {

using enum failure_reason;

constexpr std::string_view hole = "{}";
constexpr translation redirected{"{} (after {} redirect{})", "{} (après {} redirection{})"};

constexpr reason_sentence sentences[] = {
    {url_invalid, "", {"The {}", "Adresse non valide\u00a0: {}"}},
    {url_scheme, "", {"The {}", "Adresse non valide\u00a0: {}"}},
    {blocked_address,
     "",
     {"This server may not contact {} ({})", "Ce serveur n’a pas le droit de contacter {} ({})"}},
    {blocked_address,
     "name",
     {"{} resolves to {} ({}), which this server may not contact",
      "{} mène à {} ({}), que ce serveur n’a pas le droit de contacter"}},
    {dns_nxdomain, "", {"The name {} does not exist", "Le nom {} n’existe pas"}},
    {dns_nodata, "", {"The name {} has no address", "Le nom {} n’a pas d’adresse"}},
    {dns_nodata,
     "record",
     {"The name {} has no {} record", "Le nom {} n’a pas d’enregistrement {}"}},
    {dns_servfail,
     "",
     {"The DNS server failed to look up {}", "Le serveur DNS n’a pas pu résoudre {}"}},
    {dns_refused,
     "",
     {"The DNS server refused to look up {}", "Le serveur DNS a refusé de résoudre {}"}},
    {dns_timeout,
     "",
     {"The DNS server did not answer about {} within {} ms",
      "Le serveur DNS n’a pas répondu pour {} en {} ms"}},
    {dns_failed, "", {"The lookup of {} failed: {}", "La résolution de {} a échoué\u00a0: {}"}},
    {dns_mismatch, "", {"No {} record of {} is {}", "Aucun enregistrement {} de {} ne vaut {}"}},
    {connect_refused, "", {"{} refused the connection", "{} a refusé la connexion"}},
    {network_unreachable,
     "",
     {"This server has no route to the network of {}",
      "Ce serveur n’a pas de route vers le réseau de {}"}},
    {network_unreachable,
     "dns",
     {"This server reaches no DNS server to look up {}",
      "Ce serveur n’atteint aucun serveur DNS pour résoudre {}"}},
    {host_unreachable, "", {"No route to {}", "Aucune route vers {}"}},
    {connect_timeout,
     "",
     {"No answer to connecting to {} within {} ms", "Aucune réponse à la connexion à {} en {} ms"}},
    {connect_failed, "", {"Cannot connect to {}: {}", "Connexion impossible à {}\u00a0: {}"}},
    {proxy_failed, "", {"The proxy failed: {}", "Le proxy a échoué\u00a0: {}"}},
    {packet_loss, "", {"{} of {} pings to {} were lost", "{} pings sur {} vers {} se sont perdus"}},
    {tls_timeout,
     "",
     {"Connected to {}, but the TLS handshake did not finish within {} ms",
      "Connecté à {}, mais la négociation TLS n’a pas abouti en {} ms"}},
    {tls_expired,
     "today",
     {"The certificate of {} expired less than a day ago",
      "Le certificat de {} a expiré il y a moins d’un jour"}},
    {tls_expired,
     "",
     {"The certificate of {} expired {} day{} ago",
      "Le certificat de {} a expiré il y a {} jour{}"}},
    {tls_chain_expired,
     "today",
     {"An authority in the certificate chain of {} expired less than a day ago",
      "Une autorité de la chaîne de {} a expiré il y a moins d’un jour"}},
    {tls_chain_expired,
     "",
     {"An authority in the certificate chain of {} expired {} day{} ago",
      "Une autorité de la chaîne de {} a expiré il y a {} jour{}"}},
    {tls_not_yet_valid,
     "",
     {"The certificate of {} is valid only from {}",
      "Le certificat de {} n’est valide qu’à partir du {}"}},
    {tls_self_signed,
     "",
     {"The certificate of {} is self-signed", "Le certificat de {} est autosigné"}},
    {tls_untrusted_root,
     "",
     {"The certificate of {} comes from an authority that is not trusted here",
      "Le certificat de {} vient d’une autorité qui n’est pas reconnue ici"}},
    {tls_chain_incomplete,
     "",
     {"The certificate of {} does not lead to a trusted authority: an intermediate one is missing",
      "Le certificat de {} ne mène à aucune autorité reconnue\u00a0: il manque un intermédiaire"}},
    {tls_hostname_mismatch,
     "",
     {"The certificate of {} is not for {}", "Le certificat de {} ne vaut pas pour {}"}},
    {tls_revoked, "", {"The certificate of {} was revoked", "Le certificat de {} a été révoqué"}},
    {tls_invalid,
     "",
     {"The certificate of {} is invalid: {}", "Le certificat de {} n’est pas valide\u00a0: {}"}},
    {tls_not_tls, "", {"{} does not speak TLS", "{} ne parle pas TLS"}},
    {tls_version,
     "",
     {"{} and this server have no TLS version in common",
      "{} et ce serveur n’ont aucune version de TLS en commun"}},
    {tls_handshake,
     "",
     {"The TLS handshake with {} failed: {}", "La négociation TLS avec {} a échoué\u00a0: {}"}},
    {tls_handshake,
     "closed",
     {"{} closed the connection during the TLS handshake",
      "{} a fermé la connexion pendant la négociation TLS"}},
    {tls_client_cert_required,
     "",
     {"{} demands a client certificate", "{} exige un certificat client"}},
    {tls_expires_soon,
     "",
     {"The certificate of {} expires on {}", "Le certificat de {} expire le {}"}},
    {response_timeout, "", {"No response from {} within {} ms", "Aucune réponse de {} en {} ms"}},
    {body_timeout,
     "",
     {"The response of {} was not complete within {} ms",
      "La réponse de {} n’était pas complète en {} ms"}},
    {connection_reset, "", {"{} reset the connection", "{} a coupé la connexion"}},
    {connection_reset,
     "tls",
     {"{} reset the connection during the TLS handshake",
      "{} a coupé la connexion pendant la négociation TLS"}},
    {empty_reply,
     "",
     {"{} closed the connection without a response", "{} a fermé la connexion sans répondre"}},
    {http_protocol,
     "",
     {"{} did not answer in valid HTTP: {}", "{} n’a pas répondu en HTTP valide\u00a0: {}"}},
    {http_encoding,
     "",
     {"The body from {} does not fit its Content-Encoding",
      "Le corps de {} ne correspond pas à son Content-Encoding"}},
    {headers_too_large,
     "",
     {"The headers of the response of {} are too long",
      "Les en-têtes de la réponse de {} sont trop longs"}},
    {body_too_large,
     "",
     {"The answer of {} has more than the {} bytes that are read",
      "La réponse de {} dépasse les {} octets qui sont lus"}},
    {body_truncated,
     "",
     {"{} closed the connection before the response's end",
      "{} a fermé la connexion avant la fin de la réponse"}},
    {too_many_redirects, "", {"More than {} redirects", "Plus de {} redirections"}},
    {redirect_blocked,
     "",
     {"Redirected to a bad URL: the {}", "Redirection vers une mauvaise adresse\u00a0: {}"}},
    {http_status, "", {"Status {}, expected {}", "Statut {}, au lieu de {}"}},
    {keyword_missing,
     "",
     {"The answer of {} lacks the expected text", "Le texte attendu manque dans la réponse de {}"}},
    {keyword_found,
     "",
     {"The answer of {} has the forbidden text", "Le texte interdit figure dans la réponse de {}"}},
    {json_mismatch,
     "",
     {"In the answer {} is {}, expected {}", "Dans la réponse, {} vaut {}, au lieu de {}"}},
    {json_mismatch, "absent", {"The answer has no {}", "La réponse n’a pas de {}"}},
    {json_mismatch, "none", {"The answer is no JSON", "La réponse n’est pas du JSON"}},
    {slow_response, "", {"It took more than {} ms", "Il a fallu plus de {} ms"}},
    {wrong_protocol, "", {"{} does not speak {}", "{} ne parle pas {}"}},
    {service_error, "", {"{} answers with an error: {}", "{} répond par une erreur\u00a0: {}"}},
    {login_refused, "", {"{} refused the login", "{} a refusé les identifiants"}},
    {push_late,
     "",
     {"The push that was due at {} has not come", "Le signal attendu à {} n’est pas arrivé"}},
    {push_late,
     "running",
     {"The job that started at {} has not ended", "La tâche commencée à {} n’est pas terminée"}},
    {push_failed, "", {"The job reported a failure", "La tâche a signalé un échec"}},
    {push_failed,
     "words",
     {"The job reported a failure: {}", "La tâche a signalé un échec\u00a0: {}"}},
    {cancelled, "", {"The check was cancelled", "La vérification a été annulée"}},
    {overloaded, "", {"This server is out of memory", "Ce serveur manque de mémoire"}},
    {overloaded,
     "socket",
     {"This server could not open a connection: {}",
      "Ce serveur n’a pas pu ouvrir de connexion\u00a0: {}"}},
    {overloaded,
     "dns",
     {"This server could not look up {}: {}", "Ce serveur n’a pas pu résoudre {}\u00a0: {}"}},
    {overloaded,
     "late",
     {"Timed out, but this server was late itself",
      "Délai dépassé, mais ce serveur était lui-même en retard"}},
    {overloaded,
     "queue",
     {"The check waited in this server's queue until it timed out",
      "La vérification a attendu dans la file de ce serveur jusqu’à son délai"}},
    {internal, "", {"Internal error {}", "Erreur interne {}"}},
    {internal,
     "trust",
     {"This server has no certificate authorities to check with",
      "Ce serveur n’a aucune autorité de certification"}},
    {internal,
     "ping",
     {"This server may not send pings: it needs net.ipv4.ping_group_range or CAP_NET_RAW",
      "Ce serveur ne peut pas envoyer de ping\u00a0: il lui faut net.ipv4.ping_group_range ou "
      "CAP_NET_RAW"}},
    {push_awaited, "", {"Waiting for a push", "En attente d’un signal"}},
};

std::string filled(std::string_view pattern, std::span<const std::string_view> values) {
  std::string text;
  for (const auto value : values) {
    const auto at = pattern.find(hole);
    assert(at != std::string_view::npos);
    text.append(pattern.substr(0, at)).append(value);
    pattern.remove_prefix(at + hole.size());
  }
  return text.append(pattern);
}

/// The reverse, if the text is of that pattern.
std::optional<std::vector<std::string_view>> values_in(std::string_view pattern,
                                                       std::string_view text) {
  std::vector<std::string_view> values;
  for (auto at = pattern.find(hole); at != std::string_view::npos;) {
    if (!text.starts_with(pattern.substr(0, at))) return {};
    text.remove_prefix(at);
    pattern.remove_prefix(at + hole.size());
    at = pattern.find(hole);
    const auto end =
        at == std::string_view::npos ? text.rfind(pattern) : text.find(pattern.substr(0, at));
    if (end == std::string_view::npos) return {};
    values.push_back(text.substr(0, end));
    text.remove_prefix(end);
  }
  if (text != pattern) return {};
  return values;
}

}  // namespace

std::span<const reason_sentence> reason_sentences() {
  return sentences;
}

check_failure failure_for(failure_reason reason, std::initializer_list<std::string_view> values,
                          std::string_view variant) {
  const auto* found = std::ranges::find_if(sentences, [&](const reason_sentence& one) {
    return one.reason == reason && one.variant == variant;
  });
  assert(found != std::end(sentences));
  return {reason, filled(found->text.english, values)};
}

std::string after_redirects(unsigned count) {
  if (count == 0) return {};
  return filled(redirected.english,
                std::array<std::string_view, 3>{"", std::to_string(count), count == 1 ? "" : "s"});
}

std::string message_in_french(failure_reason reason, std::string_view message) {
  if (auto values = values_in(redirected.english, message)) {
    const auto sentence = message_in_french(reason, values->front());
    values->front() = sentence;
    return filled(redirected.french, *values);
  }
  for (const auto& one : sentences) {
    if (one.reason != reason) continue;
    if (const auto values = values_in(one.text.english, message))
      return filled(one.text.french, *values);
  }
  return std::string(message);
}

}  // namespace statushive
