#include "cluster/control/cluster_view.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "cluster/control/callback_gate.hpp"
#include "cluster/control/control_messages.hpp"
#include "cluster/control/control_plane.hpp"

namespace statushive::cluster {

using std::chrono::milliseconds;

cluster_observer::cluster_observer(parts with)
    : with_(std::move(with)), gate_(std::make_shared<callback_gate>()) {
  if (with_.others == nullptr) return;
  with_.others->serve(question::cluster_view,
                      [this](node_id, const std::string&, const questions::respond& answer) {
                        answer(encode(own_view()));
                      });
}

cluster_observer::~cluster_observer() {
  if (with_.others == nullptr) return;
  with_.others->serve(question::cluster_view, nullptr);
  gate_->close();
}

std::optional<cluster_view> cluster_observer::look_here() const {
  const auto leader = with_.control.status().leader;
  if (with_.others != nullptr && !leader.is_none() && leader != with_.self) return {};
  return own_view();
}

void cluster_observer::look(std::function<void(const cluster_view&)> done) const {
  if (const auto here = look_here()) return done(*here);
  with_.others->ask(
      with_.control.status().leader, question::cluster_view, {}, patience,
      [this, gate = gate_, done = std::move(done)](const result<std::string>& answer) {
        gate->pass([&] {
          const auto seen = answer ? decode_cluster_view(*answer) : answer.failure();
          done(seen ? *seen : own_view());
        });
      });
}

cluster_view cluster_observer::own_view() const {
  const auto status = with_.control.status();
  const auto now = with_.time.steady_now();
  std::map<node_id, member_sight> members;
  for (const auto& one : status.members) {
    members[one.id].role = one.role;
    members[one.id].match_index = one.match_index;
  }
  if (with_.peers) {
    for (const auto& peer : with_.peers()) {
      auto& seen = members[peer.id];
      seen.is_up = peer.is_up;
      if (!peer.last_heard) continue;
      const auto age = std::chrono::duration_cast<milliseconds>(now - *peer.last_heard);
      seen.last_heard = std::max(milliseconds(0), age);
    }
  }
  auto& self = members[with_.self];
  self.is_up = true;
  self.last_heard = milliseconds(0);
  self.match_index = status.leader == with_.self ? status.commit_index : status.applied_index;

  if (with_.troubles) {
    for (auto& [id, told] : with_.troubles())
      members[id].troubles = std::move(told);
  }

  cluster_view view{with_.self, status.leader, status.term, status.commit_index, {}};
  for (auto& [id, seen] : members) {
    seen.id = id;
    view.members.push_back(std::move(seen));
  }
  return view;
}

}  // namespace statushive::cluster
