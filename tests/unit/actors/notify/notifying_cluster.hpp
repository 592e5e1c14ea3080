#pragma once

#include <deque>
#include <functional>
#include <list>
#include <map>
#include <string>
#include <vector>

#include "actors/notify/dispatcher.hpp"
#include "actors/notify/lookout.hpp"
#include "store_fixture.hpp"
#include "tests/support/virtual_clock.hpp"

namespace statushive::tests {

[[nodiscard]] const channels::channel_types& built_in();
/// The examples of what the type requires.
[[nodiscard]] boost::json::object example_settings(const std::string& type);
/// What a mail's part of that type says.
[[nodiscard]] std::string mail_part(const std::string& mail,
                                    const std::string& type = "text/plain");

[[nodiscard]] inline bool has(const std::string& text, const std::string& part) {
  return text.find(part) != std::string::npos;
}

/// A request that reached a provider.
struct arrival {
  notification_id key;
  std::string type;
  std::string title;
  std::string text;
  channels::http_request request;  ///< Of a mail: `url` is the recipient.
  timestamp at;
  node_id from = {};
  notify::route way = {};
};

struct provider {
  channel_id id;
  /// Null, or no answer of its own: yes.
  std::function<std::optional<channels::provider_answer>(const arrival&)> answer;
  std::vector<arrival> tried;
  std::vector<arrival> got;       ///< Accepted, without repeats that have the same key and bytes.
  bool loses_answers = false;     ///< An answer without a status means that it may have arrived.
  std::chrono::seconds takes{0};  ///< Until the sender has its answer.

  /// `down up`
  [[nodiscard]] std::string story() const;
  void answers(uint16_t status, const std::string& body = {});
};

/// The real state machine, dispatchers, lookouts and couriers in virtual time, from 2026-12-25
/// 13:02 UTC on, at the latest feature level. Only consensus and the wire are replaced. One node at
/// a time leads and owns all shards.
class notifying_cluster : public store_fixture {
 public:
  explicit notifying_cluster(size_t nodes = 1);
  ~notifying_cluster();

  virtual_clock time{*parse_time("2026-12-25T13:02:00Z")};
  cluster::cluster_key key = *cluster::cluster_key::from_bytes(std::string(32, 'k'));
  /// The sender dies after so many more steps: a commit, a request, the news of either.
  int dies_after = -1;
  bool is_sender_frozen = false;

  provider& add_channel(const std::string& type, const boost::json::object& settings = {},
                        const std::function<void(channel_spec&)>& change = {});
  strong_id<notification_rule_spec> add_rule(
      const std::function<void(notification_rule_spec&)>& change);
  /// As the administrator, and as the leader. Nothing is sent before time passes.
  command_result edit(command_body body) { return commit(by_administrator(), std::move(body)); }
  command_result propose(command_body body) { return commit(by_node(), std::move(body)); }
  void set(const monitor& which, monitor_state to);
  /// The same, and then time passes.
  void set(const monitor& which, monitor_state to, std::chrono::seconds lasting);

  void pass(std::chrono::milliseconds length);
  /// It starts again at once; another node, if there is one, takes over.
  void kill_sender();
  /// Gives a node, counted from the leader, one more shard. No monitor or channel belongs to a
  /// shard above 0, so it only makes the node one that can take over a channel.
  node_id give_shard(uint16_t number, size_t to);
  void restart_all(std::chrono::seconds off_for);

  [[nodiscard]] notify::lookout& lookout();
  [[nodiscard]] notify::dispatcher::backlog backlog_seen_by_another();
  [[nodiscard]] channel stored_channel(const provider& of) const;
  [[nodiscard]] std::vector<notification> messages(notification_state in) const;

 private:
  class process;

  command_result commit(const principal& actor, command_body body);
  void settle();

  std::list<process> nodes_;  ///< The leader first.
  std::map<channel_id, provider> providers_;
};

}  // namespace statushive::tests
