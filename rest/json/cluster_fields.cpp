#include "rest/json/cluster_fields.hpp"

#include <array>
#include <limits>

#include "proto/fields/answer_field.hpp"
#include "proto/fields/optional_values.hpp"

namespace statushive::rest {
namespace cluster_fields_cpp {
namespace {

using enum field_type;
using enum field_use;

constexpr auto member_states = std::to_array<std::string_view>({"up", "down", "unknown"});
constexpr auto member_roles = std::to_array<std::string_view>({"leader", "follower", "learner"});
constexpr int64_t count_max = std::numeric_limits<int64_t>::max();
constexpr int64_t name_max = 255;
constexpr int64_t node_id_characters = 8;

void show_nodes(json_writer& to, const std::vector<node_id>& nodes) {
  to.open_array();
  for (const auto one : nodes)
    to.value(one);
  to.close_array();
}

/// `name` holds a member's id, as a text of a body.
template <class Taken, std::string Taken::*Into>
constexpr resource_field<nothing, Taken> member_to(field_use use, std::string_view meaning) {
  return {{.name = "to",
           .type = text,
           .form = text_form::lower_case,
           .use = use,
           .low = node_id_characters,
           .high = node_id_characters,
           .meaning = {meaning},
           .example = "\"6f2a91c0\""},
          nullptr,
          [](Taken& into, const json_value& value) { into.*Into = *value.text(); }};
}

std::string_view name_of(member_state state) {
  switch (state) {
    case member_state::unknown: return "unknown";
    case member_state::up: return "up";
    case member_state::down: return "down";
  }
  return "unknown";
}

constexpr resource_field<cluster_report, nothing> cluster_table[] = {
    {{.name = "id",
      .type = id,
      .meaning = {"The cluster's id, which never changes.",
                  "L'identifiant du cluster, qui ne change jamais."}},
     [](json_writer& to, const cluster_report& from) { to.value(from.cluster); }},
    {{.name = "node",
      .type = text,
      .low = 1,
      .high = name_max,
      .meaning = {"The name of the node that answers.", "Le nom du nœud qui répond."},
      .example = "\"node-a\""},
     [](json_writer& to, const cluster_report& from) { to.value(from.node_name); }},
    {{.name = "leader",
      .type = text,
      .is_nullable = true,
      .low = 1,
      .high = name_max,
      .meaning = {"The name of the node that leads, as far as the answering one knows; null when "
                  "there is none.",
                  "Le nom du nœud meneur, pour autant que le sache celui qui répond ; null s'il "
                  "n'y en a pas."},
      .example = "\"node-a\""},
     [](json_writer& to, const cluster_report& from) { show_or_null(to, from.leader_name); }},
    {{.name = "term",
      .type = integer,
      .high = count_max,
      .meaning = {"A number that grows with each election of a leader.",
                  "Un nombre qui croît à chaque élection d'un nœud meneur."},
      .example = "3"},
     [](json_writer& to, const cluster_report& from) { to.value(from.term); }},
    {{.name = "commit_index",
      .type = integer,
      .high = count_max,
      .meaning = {"The last entry of the cluster's log that cannot be lost any more.",
                  "La dernière entrée du journal du cluster qui ne peut plus être perdue."},
      .example = "1842"},
     [](json_writer& to, const cluster_report& from) { to.value(from.commit_index); }},
    {{.name = "applied_index",
      .type = integer,
      .high = count_max,
      .meaning =
          {"The last entry of the cluster's log in the answering node's state.",
           "La dernière entrée du journal du cluster que reflète l'état du nœud qui répond."},
      .example = "1842"},
     [](json_writer& to, const cluster_report& from) { to.value(from.applied_index); }},
    {{.name = "members",
      .type = integer,
      .high = count_max,
      .meaning = {"How many nodes the cluster has.", "Le nombre de nœuds du cluster."},
      .example = "3"},
     [](json_writer& to, const cluster_report& from) { to.value(from.members); }},
    {{.name = "members_up",
      .type = integer,
      .high = count_max,
      .meaning = {"How many of the nodes are known to run.",
                  "Le nombre de nœuds dont on sait qu'ils fonctionnent."},
      .example = "3"},
     [](json_writer& to, const cluster_report& from) { to.value(from.members_up); }},
    {{.name = "shards",
      .type = integer,
      .low = 1,
      .high = shard_count_max,
      .meaning = {"Into how many parts the monitors are divided.",
                  "En combien de parts les moniteurs sont répartis."},
      .example = "64"},
     [](json_writer& to, const cluster_report& from) { to.value(from.shard_count); }},
    {{.name = "feature_level",
      .type = integer,
      .high = count_max,
      .meaning =
          {"The version of commands and stored data that all nodes understand.",
           "La version des commandes et des données enregistrées que comprennent tous les nœuds."}},
     [](json_writer& to, const cluster_report& from) { to.value(from.feature_level); }},
    {{.name = "version",
      .type = text,
      .low = 1,
      .high = name_max,
      .meaning = {"The version of the answering node's binary.",
                  "La version du programme du nœud qui répond."},
      .example = "\"0.1.0\""},
     [](json_writer& to, const cluster_report& from) { to.value(from.version); }},
};

constexpr resource_field<member_report, nothing> member_table[] = {
    {{.name = "id",
      .type = text,
      .low = 8,
      .high = 8,
      .meaning = {"The node's id in hexadecimal digits, which never changes.",
                  "L'identifiant du nœud en chiffres hexadécimaux, qui ne change jamais."},
      .example = "\"6f2a91c0\""},
     [](json_writer& to, const member_report& from) { to.value(from.member.id); }},
    {{.name = "name",
      .type = text,
      .low = 1,
      .high = name_max,
      .meaning = {"What people call the node.", "Le nom donné au nœud."},
      .example = "\"node-a\""},
     [](json_writer& to, const member_report& from) { to.value(from.member.name); }},
    {{.name = "state",
      .type = choice,
      .choices = member_states,
      .meaning = {"Whether the leader, or the answering node while there is none, hears from this "
                  "one; `unknown` when it never did.",
                  "Si le nœud meneur, ou à défaut celui qui répond, a des nouvelles de celui-ci ; "
                  "`unknown` s'il n'en a jamais eu."}},
     [](json_writer& to, const member_report& from) { to.value(name_of(from.state)); }},
    {{.name = "role",
      .type = choice,
      .choices = member_roles,
      .meaning = {"What the node does in the consensus: one leads, others follow, and a learner "
                  "has no vote.",
                  "Le rôle du nœud dans le consensus : un seul mène, d'autres suivent, et "
                  "`learner` n'a pas de voix."}},
     [](json_writer& to, const member_report& from) { to.value(from.role); }},
    {{.name = "address",
      .type = text,
      .is_nullable = true,
      .low = 1,
      .high = name_max,
      .meaning = {"Host and port where other nodes reach it; null when nobody can join.",
                  "L'hôte et le port auxquels les autres nœuds le joignent ; null si personne ne "
                  "peut rejoindre le cluster."},
      .example = "\"10.0.0.1:7400\""},
     [](json_writer& to, const member_report& from) { show_or_null(to, from.member.address); }},
    {{.name = "zone",
      .type = text,
      .is_nullable = true,
      .low = 1,
      .high = name_max,
      .meaning = {"Where the node is, such as a data centre; null when its operator did not say.",
                  "Où se trouve le nœud, par exemple un centre de données ; null si son exploitant "
                  "ne l'a pas indiqué."},
      .example = "\"paris\""},
     [](json_writer& to, const member_report& from) { show_or_null(to, from.member.zone); }},
    {{.name = "last_seen_ms",
      .type = integer,
      .is_nullable = true,
      .high = count_max,
      .meaning = {"How many milliseconds ago the leader, or the answering node while there is "
                  "none, last heard from it; null when it never did.",
                  "Depuis combien de millisecondes le nœud meneur, ou à défaut celui qui répond, "
                  "n'en a plus de nouvelles ; null s'il n'en a jamais eu."},
      .example = "120"},
     [](json_writer& to, const member_report& from) {
       from.last_seen ? to.value(from.last_seen->count()) : to.null();
     }},
    {{.name = "lag",
      .type = integer,
      .is_nullable = true,
      .high = count_max,
      .meaning =
          {"How many entries of the log it is behind the leader; null when that is not known.",
           "Son retard sur le nœud meneur, en entrées du journal ; null s'il n'est pas connu."},
      .example = "0"},
     [](json_writer& to, const member_report& from) { to.value(from.lag); }},
    {{.name = "shards",
      .type = integer,
      .high = shard_count_max,
      .meaning = {"Of how many parts of the monitors the node makes the checks.",
                  "Le nombre de parts de moniteurs dont le nœud fait les vérifications."},
      .example = "22"},
     [](json_writer& to, const member_report& from) { to.value(from.shards); }},
    {{.name = "is_draining",
      .type = boolean,
      .meaning = {"Whether its shards go to other nodes, and it gets none.",
                  "Si ses parts vont à d'autres nœuds, et qu'il n'en reçoit pas."},
      .example = "false"},
     [](json_writer& to, const member_report& from) { to.value(from.member.is_draining); }},
    {{.name = "is_leaving",
      .type = boolean,
      .meaning = {"Whether it is being removed from the cluster.",
                  "S'il est en train de quitter le cluster."},
      .example = "false"},
     [](json_writer& to, const member_report& from) {
       to.value(from.member.role == member_role::leaving);
     }},
    {{.name = "version",
      .type = text,
      .low = 1,
      .high = name_max,
      .meaning = {"The version of the node's binary.", "La version du programme du nœud."},
      .example = "\"0.1.0\""},
     [](json_writer& to, const member_report& from) { to.value(from.member.version); }},
    {{.name = "incarnation",
      .type = integer,
      .low = 1,
      .high = count_max,
      .meaning = {"A number that grows with each start of the node.",
                  "Un nombre qui croît à chaque démarrage du nœud."}},
     [](json_writer& to, const member_report& from) { to.value(from.member.incarnation); }},
};

constexpr resource_field<cluster_health, nothing> health_table[] = {
    {{.name = "is_healthy",
      .type = boolean,
      .meaning = {"Whether all nodes are up and have no trouble of their own, and every monitor is "
                  "checked and its heartbeats are kept as often as they should be.",
                  "Si tous les nœuds fonctionnent sans ennui qui leur soit propre, que tous les "
                  "moniteurs sont vérifiés et que leurs relevés ont autant de copies que prévu."},
      .example = "true"},
     [](json_writer& to, const cluster_health& from) { to.value(from.is_healthy); }},
    {{.name = "reasons",
      .type = list,
      .element = text,
      .meaning = {"What is wrong, for people; empty when nothing is.",
                  "Ce qui ne va pas, pour une personne ; vide si tout va bien."},
      .example = "[]"},
     [](json_writer& to, const cluster_health& from) {
       to.open_array();
       for (const auto& one : from.reasons)
         to.value(one);
       to.close_array();
     }},
    {{.name = "voters",
      .type = integer,
      .high = count_max,
      .meaning = {"How many nodes have a vote: more than half of them must be up for any change.",
                  "Le nombre de nœuds qui ont une voix : plus de la moitié doivent fonctionner "
                  "pour toute modification."},
      .example = "3"},
     [](json_writer& to, const cluster_health& from) { to.value(from.voters); }},
    {{.name = "voters_up",
      .type = integer,
      .high = count_max,
      .meaning = {"How many of them are up.", "Combien d'entre eux fonctionnent."},
      .example = "3"},
     [](json_writer& to, const cluster_health& from) { to.value(from.voters_up); }},
    {{.name = "tolerated_failures",
      .type = integer,
      .high = count_max,
      .meaning = {"How many more of them may be lost.",
                  "Combien d'entre eux peuvent encore être perdus."},
      .example = "1"},
     [](json_writer& to, const cluster_health& from) { to.value(from.tolerated_failures()); }},
    {{.name = "next_step",
      .type = text,
      .is_nullable = true,
      .low = 1,
      .high = 1000,
      .meaning = {"What an operator can do about it; null when there is nothing to do.",
                  "Ce que peut y faire un exploitant ; null s'il n'y a rien à faire."},
      .example = "null"},
     [](json_writer& to, const cluster_health& from) { show_or_null(to, from.next_step); }},
};

constexpr resource_field<shard_report, nothing> shard_table[] = {
    {{.name = "number",
      .type = integer,
      .high = shard_count_max - 1,
      .meaning = {"Which part of the monitors it is.", "De quelle part des moniteurs il s'agit."},
      .example = "0"},
     [](json_writer& to, const shard_report& from) { to.value(from.shard.number.value()); }},
    {{.name = "owner",
      .type = text,
      .low = node_id_characters,
      .high = node_id_characters,
      .meaning = {"The id of the node that checks these monitors.",
                  "L'identifiant du nœud qui vérifie ces moniteurs."},
      .example = "\"6f2a91c0\""},
     [](json_writer& to, const shard_report& from) { to.value(from.shard.owner); }},
    {{.name = "owner_name",
      .type = text,
      .is_nullable = true,
      .low = 1,
      .high = name_max,
      .meaning = {"That node's name; null when it is no member any more.",
                  "Le nom de ce nœud ; null s'il n'est plus membre."},
      .example = "\"node-a\""},
     [](json_writer& to, const shard_report& from) { show_or_null(to, from.owner_name); }},
    {{.name = "epoch",
      .type = integer,
      .low = 1,
      .high = count_max,
      .meaning = {"A number that grows with each change of the owner.",
                  "Un nombre qui croît à chaque changement de propriétaire."},
      .example = "1"},
     [](json_writer& to, const shard_report& from) { to.value(from.shard.epoch.value()); }},
    {{.name = "replicas",
      .type = list,
      .element = text,
      .meaning = {"The ids of the nodes that keep these monitors' heartbeats, the owner included.",
                  "Les identifiants des nœuds qui conservent les relevés de ces moniteurs, "
                  "propriétaire compris."},
      .example = "[\"6f2a91c0\"]"},
     [](json_writer& to, const shard_report& from) { show_nodes(to, from.shard.replicas); }},
    {{.name = "in_sync",
      .type = list,
      .element = text,
      .meaning =
          {"Those of them that have every heartbeat, and so can become the owner.",
           "Ceux d'entre eux qui ont tous les relevés, et peuvent donc devenir propriétaires."},
      .example = "[\"6f2a91c0\"]"},
     [](json_writer& to, const shard_report& from) { show_nodes(to, from.shard.in_sync); }},
};

using lifetime = join_token_draft;
constexpr resource_field<shown_join_token, lifetime> join_token_table[] = {
    {{.name = "ttl_seconds",
      .type = integer,
      .use = optional,
      .low = 60,
      .high = 86'400,
      .fallback = "3600",
      .meaning = {"For how long a node can join with it.",
                  "Pendant combien de temps un nœud peut s'en servir."}},
     nullptr,
     [](lifetime& into, const json_value& value) {
       into.life = std::chrono::seconds(*value.integer());
     }},
    {{.name = "token",
      .type = text,
      .is_secret = true,
      .low = 1,
      .high = name_max,
      .meaning = {"What the joining node is started with, as `--join-token`; it is shown this "
                  "once, and lets one node join.",
                  "Ce avec quoi démarre le nœud qui rejoint le cluster, comme `--join-token` ; il "
                  "n'est affiché que cette fois, et ne sert qu'à un seul nœud."},
      .example = "\"join_AZNYOkwAcACAAMfZWh5fEHMwCHH0TBaOfJSd4sdQ5gw\""},
     [](json_writer& to, const shown_join_token& from) { to.value(from.text); }},
    {{.name = "expires_at",
      .type = time,
      .meaning = {"When it stops working.", "La fin de sa validité."}},
     [](json_writer& to, const shown_join_token& from) { to.value(from.expires_at); }},
};

constexpr resource_field<nothing, removal_terms> removal_table[] = {
    {{.name = "force",
      .type = boolean,
      .use = optional,
      .fallback = "false",
      .meaning = {"Whether to remove it although too few voters would be up afterwards for any "
                  "change; these must then come back.",
                  "S'il faut le retirer bien qu'ensuite trop peu de nœuds ayant une voix "
                  "fonctionneraient pour toute modification ; ceux-ci doivent alors revenir."}},
     nullptr,
     [](removal_terms& into, const json_value& value) {
       into.guard = *value.boolean() ? quorum_guard::forced : quorum_guard::keeps;
     }},
};

constexpr resource_field<nothing, successor> successor_table[] = {
    member_to<successor, &successor::member>(
        optional, "The id of the node that is to lead; without it the one that is furthest ahead."),
};
constexpr resource_field<nothing, successor> new_owner_table[] = {
    member_to<successor, &successor::member>(
        required, "The id of the node that is to own the shard, one of those in sync."),
};

constexpr resource_field<cluster_health, nothing> one_health_table[] = {
    object_field<cluster_health, health_resource>("health", "How the cluster is."),
};
constexpr resource_field<member_report, nothing> one_member_table[] = {
    object_field<member_report, member_resource>("member", "The node."),
};
constexpr resource_field<shard_report, nothing> one_shard_table[] = {
    object_field<shard_report, shard_resource>("shard", "The shard."),
};
constexpr resource_field<shown_join_token, nothing> one_join_token_table[] = {
    object_field<shown_join_token, join_token_resource>("join_token", "The join token."),
};
using shard_list = std::vector<shard_report>;
constexpr resource_field<shard_list, nothing> shard_list_table[] = {
    list_field<shard_list, shard_resource>("shards", "All shards, by number."),
    total_field<shard_list, [](const shard_list& all) { return all.size(); }>(),
};

constexpr resource_field<cluster_report, nothing> one_cluster_table[] = {
    object_field<cluster_report, cluster_resource>("cluster", "The cluster, as the node sees it."),
};

using member_list = std::vector<member_report>;
constexpr resource_field<member_list, nothing> member_list_table[] = {
    list_field<member_list, member_resource>("members", "All nodes of the cluster, by name."),
    total_field<member_list, [](const member_list& all) { return all.size(); }>(),
};

constexpr resource<cluster_report> clusters(cluster_table);
constexpr resource<member_report> members(member_table);
constexpr resource<cluster_report> one_clusters(one_cluster_table);
constexpr resource<member_list> member_lists(member_list_table);
constexpr resource<member_report> one_members(one_member_table);
constexpr resource<cluster_health> healths(health_table);
constexpr resource<cluster_health> one_healths(one_health_table);
constexpr resource<shard_report> shards(shard_table);
constexpr resource<shard_report> one_shards(one_shard_table);
constexpr resource<shard_list> shard_lists(shard_list_table);
constexpr resource<shown_join_token, lifetime> join_tokens(join_token_table);
constexpr resource<shown_join_token> one_join_tokens(one_join_token_table);
constexpr resource<nothing, removal_terms> removals(removal_table);
constexpr resource<nothing, successor> successors(successor_table);
constexpr resource<nothing, successor> new_owners(new_owner_table);

}  // namespace
}  // namespace cluster_fields_cpp

const resource<cluster_report>& cluster_resource() {
  return cluster_fields_cpp::clusters;
}
const resource<member_report>& member_resource() {
  return cluster_fields_cpp::members;
}
const resource<cluster_report>& one_cluster_resource() {
  return cluster_fields_cpp::one_clusters;
}
const resource<std::vector<member_report>>& member_list_resource() {
  return cluster_fields_cpp::member_lists;
}

const resource<member_report>& one_member_resource() {
  return cluster_fields_cpp::one_members;
}
const resource<cluster_health>& health_resource() {
  return cluster_fields_cpp::healths;
}
const resource<cluster_health>& one_health_resource() {
  return cluster_fields_cpp::one_healths;
}
const resource<shard_report>& shard_resource() {
  return cluster_fields_cpp::shards;
}
const resource<shard_report>& one_shard_resource() {
  return cluster_fields_cpp::one_shards;
}
const resource<std::vector<shard_report>>& shard_list_resource() {
  return cluster_fields_cpp::shard_lists;
}
const resource<shown_join_token, join_token_draft>& join_token_resource() {
  return cluster_fields_cpp::join_tokens;
}
const resource<shown_join_token>& one_join_token_resource() {
  return cluster_fields_cpp::one_join_tokens;
}
const resource<nothing, removal_terms>& removal_resource() {
  return cluster_fields_cpp::removals;
}
const resource<nothing, successor>& successor_resource() {
  return cluster_fields_cpp::successors;
}
const resource<nothing, successor>& new_owner_resource() {
  return cluster_fields_cpp::new_owners;
}

}  // namespace statushive::rest
