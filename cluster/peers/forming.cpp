#include "cluster/peers/forming.hpp"

#include <algorithm>
#include <chrono>
#include <memory>
#include <mutex>
#include <thread>
#include <utility>

#include "cluster/admission/joining.hpp"
#include "cluster/certificates/certificate_authority.hpp"
#include "cluster/exchange/exchange.hpp"
#include "cluster/link/start_link.hpp"
#include "cluster/peers/forming_decision.hpp"
#include "cluster/peers/peer_watch.hpp"

namespace statushive::cluster {
namespace {

using std::chrono::milliseconds;

constexpr milliseconds question_pause{500};
constexpr milliseconds decision_pause{100};
/// More than a member takes to refuse.
constexpr milliseconds join_patience{12'000};
/// Between attempts to join: short at first, since a new cluster is ready within moments.
constexpr milliseconds join_pause_min{250};
constexpr milliseconds join_pause_max{4'000};

/// A link that trusts nobody's certificate, and whose own nobody trusts: TLS needs one, and the
/// proofs do the rest.
result<link_options> waiting_link_options(node_id node, const forming_parts& with) {
  const auto now = with.time.now();
  link_options options;
  options.cluster = cluster_id::make(now, with.random);
  options.node = node;
  options.listen = with.config.cluster_listen.value_or(with.config.cluster.value_or(endpoint()));
  const auto authority = certificate_authority::make(now, with.random);
  if (!authority) return authority.failure();
  auto key = make_key_request();
  if (!key) return key.failure();
  auto certificate =
      authority->issue(key->signing_request, options.cluster, node, now, with.random);
  if (!certificate) return certificate.failure();
  options.credentials = {std::move(key->private_key), *std::move(certificate),
                         authority->certificate()};
  return options;
}

class forming {
 public:
  forming(data_directory& directory, const forming_parts& with)
      : directory_(directory),
        with_(with),
        contact_(with.config, directory.identity(), nullptr, with.time),
        watch_(with.config,
               {contact_, with.time, question_pause, [](unsigned) { return true; }, {}, with.warn}),
        exchange_({{}, {}, {}, std::bind_front(&forming::answer, this)}) {}
  ~forming() {
    if (link_) link_->stop();
  }
  forming(const forming&) = delete;
  forming& operator=(const forming&) = delete;

  result<void> run() {
    if (auto listening = listen(); !listening) return listening;
    for (;; std::this_thread::sleep_for(decision_pause)) {
      const auto step = decide_forming(contact_.self(), watch_.reports());
      if (step.next == forming_step::action::found) {
        with_.inform("all peers have empty data directories: this node founds the cluster");
        return directory_.found_instead(with_.time.now(), with_.random);
      }
      if (step.next == forming_step::action::wait) {
        with_.on_waiting(step.reason, step.remedy);
        continue;
      }
      auto joined = try_to_join(step.members);
      if (!joined) return joined.failure();
      if (*joined) return {};
    }
  }

 private:
  result<void> listen() {
    const auto options = waiting_link_options(directory_.identity().node, with_);
    if (!options) return options.failure();
    const std::lock_guard lock(starting_);
    auto started = start_link(*options, exchange_, with_.time);
    if (!started) return started.failure();
    link_ = *std::move(started);
    return {};
  }

  /// On the link's thread.
  void answer(uint64_t guest, const std::string& request, const std::string& binding) {
    const auto question = contact_.read(request, binding);
    if (question) watch_.note_question(*question);
    const std::lock_guard lock(starting_);
    link_->answer_guest(guest,
                        contact_.answer(question ? *question : received_peer_message(), binding));
  }

  /// False when it is not time yet, or the attempt failed for a reason that is not this node's
  /// disk.
  result<bool> try_to_join(const std::vector<std::string>& members) {
    const auto& by = members[attempts_ % members.size()];
    if (attempts_ == 0) refusal_ = {"it is joining the cluster of " + by, {}};
    with_.on_waiting(refusal_.first, refusal_.second);
    if (with_.time.steady_now() < next_attempt_) return false;

    ++attempts_;
    const auto joined = join_as_peer(
        directory_, with_.self,
        [&](const std::string& request) { return ask_to_join(by, request); }, with_.time);
    if (joined) {
      with_.inform("this node has joined the cluster of " + by);
      return true;
    }
    if (joined.failure().reason() == "data_dir_unwritable") return joined.failure();
    refusal_ = {by + " is a member, but cannot admit this node: " + joined.failure().message(),
                joined.failure().hint()};
    next_attempt_ = with_.time.steady_now() + join_pause_;
    join_pause_ = std::min(2 * join_pause_, join_pause_max);
    return false;
  }

  [[nodiscard]] result<std::string> ask_to_join(const std::string& by,
                                                const std::string& request) const {
    const auto address = endpoint::parse(by);
    if (!address) return address.failure();
    auto answer = contact_.ask(*address, request, join_patience);
    if (!answer) return answer.failure();
    if (answer->knows_secret && answer->message.is_member) return std::move(answer->message.join);
    return error(errc::unavailable, "member_unreachable", "another node answers there now");
  }

  data_directory& directory_;
  const forming_parts& with_;
  peer_contact contact_;
  peer_watch watch_;
  exchange exchange_;
  std::mutex starting_;  ///< A peer may ask before link_ is set.
  std::unique_ptr<link> link_;
  size_t attempts_ = 0;
  steady_time next_attempt_;
  milliseconds join_pause_ = join_pause_min;
  std::pair<std::string, std::string> refusal_;  ///< Reason and remedy of the latest attempt.
};

}  // namespace

result<void> form_cluster(data_directory& directory, const forming_parts& with) {
  return forming(directory, with).run();
}

}  // namespace statushive::cluster
