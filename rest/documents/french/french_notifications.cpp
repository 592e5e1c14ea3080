#include <array>

#include "rest/documents/catalogue.hpp"

namespace statushive::rest {

std::span<const translation> french_notifications() {
  static constexpr auto all = std::to_array<translation>({
      {"Lists the types of channels with their settings.",
       "Énumère les types de canal avec leurs réglages."},
      {"Sends a test the way that alerts go, and shows within 20 seconds what the provider said.",
       "Envoie un essai par le chemin des alertes, et affiche sous 20 secondes la réponse du "
       "fournisseur."},
      {"Tests a channel that is not saved yet, and stores nothing.",
       "Essaie un canal qui n'est pas encore enregistré, sans rien conserver."},
      {"Lists what waits and what was sent in the last 30 days, newest first.",
       "Énumère ce qui attend et ce qui a été envoyé depuis 30 jours, du plus récent au plus "
       "ancien."},
      {"Sends a notification now, or again.", "Envoie une notification maintenant, ou de nouveau."},
      {"Lists who gets a page's updates by e-mail.",
       "Énumère ceux qui reçoivent les mises à jour d'une page par e-mail."},
      {"Forgets a subscriber, if there is one with the address.",
       "Oublie l'abonné qui a cette adresse, s'il y en a un."},
      {"The latest attempts, oldest first.",
       "Les dernières tentatives, de la plus ancienne à la plus récente."},
      {"The notifications, newest first.",
       "Les notifications, de la plus récente à la plus ancienne."},
      {"What a channel of the type is given.", "Ce que l'on indique à un canal de ce type."},
      {"The types that the answering node knows.", "Les types que connaît le nœud qui répond."},
      {"The subscribers, by address.", "Les abonnés, par adresse."},
      {"A rule names the channel.", "Une règle nomme le canal."},
      {"What the notification tells is no longer so, or its channel is gone.",
       "Ce que dit la notification n'est plus vrai, ou son canal a disparu."},
      {"The part of the node that sends notifications stands still.",
       "La partie du nœud qui envoie les notifications est bloquée."},
  });
  return all;
}

}  // namespace statushive::rest
