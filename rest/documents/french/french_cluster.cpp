#include <array>

#include "rest/documents/catalogue.hpp"

namespace statushive::rest {
namespace french_cluster_cpp {
namespace {

/// What the cluster is, how it is operated, and how it is set.
constexpr auto texts = std::to_array<translation>({
    // The cluster and its settings
    {"The cluster's settings.", "Les réglages du cluster."},
    {"The cluster, as the node sees it.", "Le cluster, tel que le voit le nœud."},
    {"All nodes of the cluster, by name.", "Tous les nœuds du cluster, par nom."},
    {"The node.", "Le nœud."},

    // Health
    {"How the cluster is.", "L'état du cluster."},

    // Shards
    {"All shards, by number.", "Toutes les parts, par numéro."},
    {"The shard.", "La part."},
    {"The id of the node that is to own the shard, one of those in sync.",
     "L'identifiant du nœud qui doit devenir propriétaire de la part, l'un de ceux de `in_sync`."},

    // Operations
    {"The join token.", "Le jeton d'adhésion."},
    {"The id of the node that is to lead; without it the one that is furthest ahead.",
     "L'identifiant du nœud qui doit mener ; à défaut, celui qui est le plus avancé."},
    {"Says whether the cluster is as it should be, and if not, what to do.",
     "Indique si le cluster est comme il doit être et, sinon, quoi faire."},
    {"Creates a token with which one node can join the cluster.",
     "Crée un jeton avec lequel un nœud peut rejoindre le cluster."},
    {"Has another node lead the cluster, and shows it.",
     "Confie la conduite du cluster à un autre nœud, et l'affiche."},
    {"Shows one node of the cluster.", "Affiche un nœud du cluster."},
    {"Gives a node a vote, as soon as it has caught up.",
     "Donne une voix à un nœud, dès qu'il a rattrapé son retard."},
    {"Takes a node's vote; it keeps its shards.", "Retire sa voix à un nœud ; il garde ses parts."},
    {"Gives a node's shards to others, before work on its machine.",
     "Confie les parts d'un nœud à d'autres, avant une intervention sur sa machine."},
    {"Lets a node own shards again after it was drained.",
     "Permet à un nœud d'avoir de nouveau des parts, après l'intervention."},
    {"Removes a node: its shards go to others, then its vote and its membership end; it can never "
     "come "
     "back with the same data.",
     "Retire un nœud : ses parts vont à d'autres, puis il perd sa voix et quitte le cluster ; il "
     "ne "
     "peut jamais revenir avec les mêmes données."},
    {"Shows which nodes have one shard.", "Affiche quels nœuds ont une part."},
    {"Makes another node the owner of a shard.", "Rend un autre nœud propriétaire d'une part."},
    {"Lists the shards, into which the monitors are divided, with the nodes that have them.",
     "Énumère les parts (shards) entre lesquelles sont répartis les moniteurs, avec les nœuds qui "
     "les "
     "ont."},

    // What any node says
    {"Several nodes", "Plusieurs nœuds"},
    {"Every node answers every request. The node that answers a change shows it at once. To see it "
     "on another one too, send that one the `X-Index` of the change's answer: it waits until it "
     "has as much.",
     "Chaque nœud répond à toutes les requêtes. Celui qui répond à une modification la montre "
     "aussitôt. Pour la voir aussi sur un autre, envoyez-lui le `X-Index` de cette réponse : il "
     "attend d'en savoir autant."},
    {"A node that does not lead the cluster says in `X-Staleness-Ms` how old what it shows may be: "
     "mostly a fraction of a second, and `unknown` before it has heard of a leader.",
     "Un nœud qui ne mène pas le cluster indique dans `X-Staleness-Ms` l'âge possible de ce qu'il "
     "montre : le plus souvent une fraction de seconde, et `unknown` tant qu'il n'a pas eu de "
     "nouvelles "
     "d'un nœud meneur."},
});

}  // namespace
}  // namespace french_cluster_cpp

std::span<const translation> french_cluster() {
  return french_cluster_cpp::texts;
}

}  // namespace statushive::rest
