#include "rest/handlers/cluster_handler.hpp"

#include <algorithm>
#include <optional>

#include "rest/handlers/conventions/route_parts.hpp"
#include "rest/json/cluster_fields.hpp"

namespace statushive::rest {
namespace cluster_handler_cpp {
namespace {

constexpr std::string_view group = "Cluster";
constexpr char members_path[] = "/api/cluster/members";
constexpr char member_path[] = "/api/cluster/members/:member";
constexpr char shards_path[] = "/api/cluster/shards";
constexpr char shard_path[] = "/api/cluster/shards/:shard";

/// Members have no UUIDs, so an id of another form is one that nobody has.
const std::string& member_of(const api_request& request) {
  return request.http.parameter("member");
}

void status(cluster_gateway& cluster, const api_request& request, const answer& to) {
  cluster.status(request.who, to.with<cluster_report>(200, rendering(one_cluster_resource())));
}

void health(cluster_gateway& cluster, const api_request& request, const answer& to) {
  cluster.health(request.who, to.with<cluster_health>(200, rendering(one_health_resource())));
}

void members(cluster_gateway& cluster, const api_request& request, const answer& to) {
  cluster.members(request.who,
                  to.with<std::vector<member_report>>(200, rendering(member_list_resource())));
}

void member(cluster_gateway& cluster, const api_request& request, const answer& to) {
  cluster.members(request.who, [to, id = member_of(request)](const auto& all) {
    if (!all) return to.fail(all.failure());
    const auto found =
        std::ranges::find_if(*all, [&](const auto& one) { return one.member.id.str() == id; });
    if (found != all->end()) return to.send(200, render(one_member_resource(), *found));
    to.fail(error(errc::not_found, "not_found",
                  "the cluster has no member with the id " + json_value(id).summary()));
  });
}

/// A route that does the same to whichever member it names.
auto changing(cluster_gateway& cluster, member_operation what) {
  return [&cluster, what](const api_request& request, const answer& to) {
    cluster.change_member(request.who, member_of(request), what, quorum_guard::keeps,
                          to.with<member_report>(200, rendering(one_member_resource())));
  };
}

void remove(cluster_gateway& cluster, const api_request& request, const answer& to) {
  cluster.change_member(request.who, member_of(request), member_operation::remove,
                        removal_resource().take(request.body).guard,
                        to.with<member_report>(200, rendering(one_member_resource())));
}

void create_join_token(cluster_gateway& cluster, const api_request& request, const answer& to) {
  cluster.create_join_token(request.who, join_token_resource().take(request.body).life,
                            to.with<shown_join_token>(200, rendering(one_join_token_resource())));
}

void transfer(cluster_gateway& cluster, const api_request& request, const answer& to) {
  const auto wanted = successor_resource().take(request.body).member;
  cluster.transfer_leadership(request.who, wanted.empty() ? std::nullopt : std::optional(wanted),
                              to.with<member_report>(200, rendering(one_member_resource())));
}

void shards(cluster_gateway& cluster, const api_request& request, const answer& to) {
  cluster.shards(request.who,
                 to.with<std::vector<shard_report>>(200, rendering(shard_list_resource())));
}

void shard(cluster_gateway& cluster, const api_request& request, const answer& to) {
  cluster.shards(request.who, [to, number = request.shard()](const auto& all) {
    if (!all) return to.fail(all.failure());
    const auto found =
        std::ranges::find_if(*all, [&](const auto& one) { return one.shard.number == number; });
    if (found != all->end()) return to.send(200, render(one_shard_resource(), *found));
    to.fail(error(errc::not_found, "not_found",
                  "the cluster has no shard " + std::to_string(number.value())));
  });
}

void move_shard(cluster_gateway& cluster, const api_request& request, const answer& to) {
  cluster.move_shard(request.who, request.shard(), new_owner_resource().take(request.body).member,
                     to.with<shard_report>(200, rendering(one_shard_resource())));
}

route_description reading(std::string pattern, std::string_view summary,
                          answer_declaration answered) {
  return {.method = http::method::get,
          .pattern = std::move(pattern),
          .needs = access::administration,
          .group = group,
          .summary = summary,
          .answer = std::move(answered)};
}

/// What is done with the cluster itself.
route_description operating(std::string pattern, std::string_view summary,
                            answer_declaration answered, std::vector<std::string_view> errors) {
  return {.method = http::method::post,
          .pattern = std::move(pattern),
          .needs = access::administration,
          .group = group,
          .summary = summary,
          .answer = std::move(answered),
          .is_grave = true,
          .errors = std::move(errors)};
}

route_description operating_member(std::string_view verb, std::string_view summary,
                                   std::vector<std::string_view> errors) {
  errors.emplace_back("not_found");
  return operating(std::string(member_path) + '/' + std::string(verb), summary,
                   answering(200, one_member_resource()), std::move(errors));
}

std::vector<api_route> member_routes(cluster_gateway& cluster) {
  auto one =
      reading(member_path, "Shows one node of the cluster.", answering(200, one_member_resource()));
  one.errors = {"not_found"};
  auto removal = operating_member(
      "remove",
      "Removes a node: its shards go to others, then its vote and its membership end; it can never "
      "come back with the same data.",
      {"last_owner", "last_voter", "quorum_at_risk"});
  removal.bodies = {{.fields = removal_resource().fields(),
                     .example = R"({"force":false})",
                     .is_optional = true}};
  return {
      {.about = reading(members_path, "Lists the cluster's nodes, by name.",
                        answering(200, member_list_resource())),
       .handler = bound(cluster, members)},
      {.about = std::move(one), .handler = bound(cluster, member)},
      {.about =
           operating_member("promote", "Gives a node a vote, as soon as it has caught up.", {}),
       .handler = changing(cluster, member_operation::promote)},
      {.about = operating_member("demote", "Takes a node's vote; it keeps its shards.",
                                 {"last_voter", "quorum_at_risk"}),
       .handler = changing(cluster, member_operation::demote)},
      {.about = operating_member(
           "drain", "Gives a node's shards to others, before work on its machine.", {"last_owner"}),
       .handler = changing(cluster, member_operation::drain)},
      {.about =
           operating_member("resume", "Lets a node own shards again after it was drained.", {}),
       .handler = changing(cluster, member_operation::resume)},
      {.about = std::move(removal), .handler = bound(cluster, remove)},
  };
}

std::vector<api_route> shard_routes(cluster_gateway& cluster) {
  auto one = reading(shard_path, "Shows which nodes have one shard.",
                     answering(200, one_shard_resource()));
  one.errors = {"not_found"};
  auto move = operating(
      std::string(shard_path) + "/move", "Makes another node the owner of a shard.",
      answering(200, one_shard_resource()), {"not_found", "not_in_sync", "shard_changed"});
  move.bodies = {{.fields = new_owner_resource().fields(), .example = R"({"to":"6f2a91c0"})"}};
  return {
      {.about =
           reading(shards_path,
                   "Lists the shards, into which the monitors are divided, with the nodes that "
                   "have them.",
                   answering(200, shard_list_resource())),
       .handler = bound(cluster, shards)},
      {.about = std::move(one), .handler = bound(cluster, shard)},
      {.about = std::move(move), .handler = bound(cluster, move_shard)},
  };
}

}  // namespace
}  // namespace cluster_handler_cpp

std::vector<api_route> cluster_routes(cluster_gateway& cluster) {
  using namespace cluster_handler_cpp;
  auto joining = operating(
      "/api/cluster/join-tokens", "Creates a token with which one node can join the cluster.",
      answering(200, one_join_token_resource()), {"no_cluster_address", "too_many_join_tokens"});
  joining.bodies = {{.fields = join_token_resource().fields(),
                     .example = R"({"ttl_seconds":3600})",
                     .is_optional = true}};
  auto succession =
      operating("/api/cluster/transfer-leader", "Has another node lead the cluster, and shows it.",
                answering(200, one_member_resource()),
                {"not_found", "change_under_way", "last_voter", "not_a_voter"});
  succession.bodies = {{.fields = successor_resource().fields(),
                        .example = R"({"to":"6f2a91c0"})",
                        .is_optional = true}};
  std::vector<api_route> all{
      {.about = reading("/api/cluster/status",
                        "Shows how the cluster is, as the answering node sees it.",
                        answering(200, one_cluster_resource())),
       .handler = bound(cluster, status)},
      {.about = reading("/api/cluster/health",
                        "Says whether the cluster is as it should be, and if not, what to do.",
                        answering(200, one_health_resource())),
       .handler = bound(cluster, health)},
      {.about = std::move(joining), .handler = bound(cluster, create_join_token)},
      {.about = std::move(succession), .handler = bound(cluster, transfer)},
  };
  for (auto* more : {&member_routes, &shard_routes}) {
    for (auto& one : (*more)(cluster))
      all.push_back(std::move(one));
  }
  return all;
}

}  // namespace statushive::rest
