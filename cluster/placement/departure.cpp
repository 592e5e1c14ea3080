#include "cluster/placement/departure.hpp"

#include <algorithm>
#include <utility>

#include "cluster/placement/decimal.hpp"

namespace statushive::cluster {
namespace {

using std::chrono::milliseconds;

constexpr milliseconds answer_patience{500};
constexpr milliseconds transfer_patience{2'000};

bool has_other_voters(const consensus_status& consensus, node_id self) {
  return std::ranges::any_of(consensus.members, [&](const consensus_member& one) {
    return one.id != self && one.role == voting::voter;
  });
}

}  // namespace

void departure::tick(steady_time now, const consensus_status& consensus, const cluster_rows& rows) {
  now_ = now;
  if (is_done_ || consensus.leader.is_none()) return;
  if (told_ != consensus.leader) {
    tell(now, consensus.leader);
    return;
  }
  if (rows.owned_by(with_.self) > staying_) {
    // What is in the way may change: a copy that catches up, a node that comes back.
    tell(now, consensus.leader);
    return;
  }
  const bool leads = consensus.leader == with_.self;
  if (leads && has_other_voters(consensus, with_.self)) {
    give_up_leadership(now);
    return;
  }
  is_done_ = true;
}

void departure::tell(steady_time now, node_id leader) {
  if (!telling_.is_due(now)) return;
  telling_.begin(now, 2 * answer_patience);
  with_.questions.ask(leader, question::hand_over, {}, answer_patience,
                      [this, inbox = inbox_, leader](const result<std::string>& answer) {
                        inbox->post([this, leader, answer] { told(leader, answer); });
                      });
}

void departure::told(node_id leader, const result<std::string>& answer) {
  const auto staying = answer ? read_decimal(*answer) : std::nullopt;
  if (!staying) {
    telling_.fail(now_);
    return;
  }
  told_ = leader;
  staying_ = *staying;
  telling_.succeed(now_, answer_patience);
}

void departure::give_up_leadership(steady_time now) {
  if (!transferring_.is_due(now)) return;
  transferring_.begin(now, transfer_patience);
  with_.control.transfer_leadership({}, [this, inbox = inbox_](const result<void>& outcome) {
    inbox->post([this, is_given = outcome.has_value()] {
      is_given ? transferring_.succeed(now_) : transferring_.fail(now_);
    });
  });
}

}  // namespace statushive::cluster
