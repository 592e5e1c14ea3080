#include "rest/daemon/member_peers.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include <spdlog/spdlog.h>

#include "cluster/admission/join_messages.hpp"

namespace statushive::rest {
namespace {

constexpr std::chrono::seconds peer_turn{1};
/// While all members are connected, questions only find conflicts.
constexpr unsigned idle_turns_max = 4;
/// Longer than the pause between two calls of a member (cluster/link/switchboard.cpp).
constexpr std::chrono::seconds foreign_call_memory{45};

constexpr const char* rejoin_remedy =
    "if that node has lost its data, empty its data directory and start it with --peers, or with "
    "--join and a new token";

}  // namespace

member_peers::member_peers(const parts& around)
    : link_(around.link),
      time_(around.time),
      has_short_secret_(cluster::is_short_secret(around.config.cluster_secret)),
      contact_(around.config, around.identity, &around.key, around.time),
      watch_(around.config,
             {contact_, around.time, peer_turn,
              [this](unsigned idle_turns) { return should_ask(idle_turns); }, around.on_moved,
              [](const std::string& line) { spdlog::warn("{}", line); }}) {
  if (!has_short_secret_) return;
  const auto conflict = cluster::short_secret_conflict();
  spdlog::warn("{}, so this node admits nobody by it; {}", conflict.message, conflict.remedy);
}

bool member_peers::should_ask(unsigned idle_turns) const {
  if (!contact_.self().peers.empty() && idle_turns >= idle_turns_max) return true;
  const std::lock_guard lock(mutex_);
  return incomplete_since_ && time_.steady_now() >= *incomplete_since_ + peer_turn;
}

void member_peers::tick() {
  const auto now = time_.steady_now();
  const auto calls = link_.counters().foreign;
  const bool is_complete =
      std::ranges::all_of(link_.peers(), &cluster::link::peer_statistics::is_up);
  const std::lock_guard lock(mutex_);
  if (std::exchange(foreign_calls_, calls) != calls) foreign_call_at_ = now;
  if (is_complete) {
    incomplete_since_.reset();
  } else if (!incomplete_since_) {
    incomplete_since_ = now;
  }
}

void member_peers::answer(uint64_t guest, const std::string& request, const std::string& binding,
                          cluster::admission* admission) {
  auto question = cluster::received_peer_message();
  if (auto read = contact_.read(request, binding)) {
    question = *std::move(read);
    watch_.note_question(question);
  }
  const auto reply = [this, guest, question, binding](std::string join) {
    link_.answer_guest(guest, contact_.answer(question, binding, watch_.met(), std::move(join)));
  };
  if (!question.knows_secret || question.message.join.empty()) {
    reply({});
  } else if (admission == nullptr) {
    reply(cluster::encode(result<cluster::join_admission>(
        error(errc::unavailable, "not_joined", "it does not have the cluster's state yet"))));
  } else {
    admission->ask_as_peer(question.message.join, reply);
  }
}

result<void> member_peers::check_gone(const member& old, node_id successor) const {
  const auto stays = [](std::string why) {
    return error(errc::unavailable, "address_taken", std::move(why));
  };
  const auto is_connected = [&](const auto& peer) { return peer.id == old.id && peer.is_up; };
  if (old.id == contact_.self().node || std::ranges::any_of(link_.peers(), is_connected))
    return stays("it is up");
  // A node with a copied configuration must not replace a member that is only restarting.
  const auto address = endpoint::parse(old.address);
  if (!address) return address.failure();
  const auto found = contact_.ask(*address);
  if (!found)
    return stays("the new node does not answer there (" + found.failure().message() + ')');
  if (!found->knows_secret || found->message.node != successor)
    return stays("another node than the new one answers there");
  return {};
}

bool member_peers::is_called_by_another_cluster() const {
  const std::lock_guard lock(mutex_);
  return foreign_call_at_ && time_.steady_now() < *foreign_call_at_ + foreign_call_memory;
}

std::vector<std::string> member_peers::warnings() const {
  using kind = cluster::peer_conflict::kind;
  std::set<kind> kinds;
  if (has_short_secret_) kinds.insert(kind::short_secret);
  if (is_called_by_another_cluster()) kinds.insert(kind::other_cluster);
  for (const auto& conflict : watch_.conflicts())
    kinds.insert(conflict.what);
  std::vector<std::string> all;
  all.reserve(kinds.size());
  for (const auto one : kinds)
    all.emplace_back(cluster::summary_of(one));
  return all;
}

cluster::node_trouble is_wanted_by_another_cluster() {
  return {
      "is alone in its cluster, but members of another cluster expect one of theirs at its "
      "address",
      rejoin_remedy};
}

cluster::node_trouble is_displaced() {
  return {.what =
              "is not at its address: a node of another cluster, or one with an empty data "
              "directory, answers there",
          .remedy = rejoin_remedy,
          .is_about_absence = true};
}

}  // namespace statushive::rest
