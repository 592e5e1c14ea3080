#include <array>

#include "rest/documents/catalogue.hpp"

namespace statushive::rest {
namespace french_events_cpp {
namespace {

/// What the route of events and its parameters mean.
constexpr auto texts = std::to_array<translation>({
    {"Events", "Événements"},
    {"Sends what happens in the account as server-sent events, for as long as the client stays.",
     "Envoie ce qui se passe dans le compte sous forme d'événements envoyés par le serveur "
     "(server-sent events), tant que le client reste connecté."},
    {"all types", "tous les types"},
    {"all monitors", "tous les moniteurs"},
    {"all incidents", "tous les incidents"},
    {"all status pages", "toutes les pages de statut"},
    {"only what happens from now on", "seulement ce qui se passe à partir de maintenant"},
    {"Events behind the last one that the client saw are not kept any more.",
     "Des événements postérieurs au dernier que le client a vu ne sont plus conservés."},
    {"The node, or the account, has as many streams of events as it may have.",
     "Le nœud, ou le compte, a autant de flux d'événements qu'il peut en avoir."},
});

}  // namespace
}  // namespace french_events_cpp

std::span<const translation> french_events() {
  return french_events_cpp::texts;
}

}  // namespace statushive::rest
