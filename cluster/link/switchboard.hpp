#pragma once

#include <atomic>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <random>
#include <set>
#include <shared_mutex>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "cluster/link/link.hpp"
#include "cluster/link/log_meter.hpp"
#include "cluster/link/rival_watch.hpp"
#include "cluster/link/session.hpp"

namespace statushive::cluster {

/// A connection as the switchboard's owner knows it. Its number may name another one after it was
/// closed.
using wire = int64_t;

/// The sockets of a switchboard, or what stands for them in tests.
class wires {
 public:
  virtual ~wires() = default;
  /// Begins to connect; nothing when that fails at once.
  [[nodiscard]] virtual std::optional<wire> dial(const endpoint& to) = 0;
  /// What is appended goes out with flush().
  [[nodiscard]] virtual std::vector<char>& output(wire on) = 0;
  virtual void flush(wire on) = 0;
  /// Nothing more is told about it. When drained, what was flushed still goes out.
  enum class closing : uint8_t { at_once, drained };
  virtual void close(wire which, closing how) = 0;
};

/// The peers that senders on any thread find. Thread-safe.
class peer_table {
 public:
  [[nodiscard]] std::shared_ptr<peer_channel> find(node_id peer) const;
  [[nodiscard]] std::vector<std::shared_ptr<peer_channel>> all() const;
  std::shared_ptr<peer_channel> add(node_id peer);
  void remove(node_id peer);

 private:
  mutable std::shared_mutex mutex_;
  std::map<node_id, std::shared_ptr<peer_channel>> rows_;
};

/// Counters that any thread reads.
struct switchboard_counters {
  std::atomic<uint64_t> accepted{0};
  std::atomic<uint64_t> refused{0};
  std::atomic<uint64_t> dialled{0};
  std::atomic<uint64_t> guests{0};
  std::atomic<uint64_t> strangers{0};
  std::atomic<uint64_t> foreign{0};
};

/// All connections of a node: who dials whom and when, who is let in, which connection of a peer
/// counts. Without sockets, threads and clock: runs in one thread, which hands in time and events.
///
/// Of two members, the one with the lower id dials; if both did, each could close the connection
/// that the other kept. The other one knocks now and then while it is not called: then it is called
/// at once, or hears that it is no member any more.
///
/// Of two processes with one identity, the connected one keeps its place as long as it talks.
class switchboard final : private session_owner {
 public:
  static constexpr size_t strangers_max = 64;
  /// Of those, guests that wait for an answer.
  static constexpr size_t guests_max = 16;
  /// Guests that may ask at once, and one more each second.
  static constexpr size_t guests_burst = 20;
  static constexpr size_t removed_max = 4'096;
  /// Most bytes that are handed to a wire and not yet sent, so that what is urgent overtakes.
  static constexpr size_t pending_max = 64U << 10;
  static constexpr std::chrono::milliseconds tick_every{250};
  /// A process that was refused as a copy is admitted once the original has been away for so long.
  static constexpr std::chrono::seconds original_patience{30};

  struct parts {
    wires& sockets;
    link_listener& listener;
    peer_table& peers;
    switchboard_counters& counters;
  };
  /// All parts outlive the switchboard. `seed` spreads the retries.
  switchboard(const greeting& self, const link_timing& timing, tls_context context,
              const parts& around, uint64_t seed, steady_time now);

  // What happens to wires. `remote` is for the log.
  void accepted(wire which, std::string remote, steady_time now);
  void arrived(wire on, std::string_view bytes, steady_time now);
  void sent(wire on, size_t still_pending, steady_time now);
  void lost(wire which, steady_time now);

  // What the node wants.
  void set_peers(const std::vector<peer_address>& members, steady_time now);
  void set_removed(const std::vector<node_id>& nodes, steady_time now);
  void set_context(tls_context context) { context_ = std::move(context); }
  void wake(node_id who, steady_time now);
  void answer_guest(uint64_t guest, const std::string& answer, steady_time now);
  /// Says goodbye to all. Afterwards only sent(), is_drained() and close_all() do anything.
  void stop(steady_time now);
  [[nodiscard]] bool is_drained() const;
  void close_all();

  /// When tick() is to be called next; may come closer with every other call.
  [[nodiscard]] steady_time due() const;
  void tick(steady_time now);

 private:
  struct connection {
    std::unique_ptr<session> talk;
    std::string remote;
    size_t pending = 0;
  };
  using connections = std::map<wire, connection>;
  struct peer {
    /// False for one that came by itself: its certificate says that it was admitted, perhaps while
    /// this node was away. It may be the leader, without which this node would never hear of it.
    bool is_member = false;
    std::vector<endpoint> addresses;
    std::optional<wire> up;
    std::optional<wire> dialling;
    steady_time next_dial;
    std::chrono::milliseconds wait{0};
    size_t dials = 0;
    size_t failed_dials = 0;  ///< Since it was up.
    std::optional<steady_time> lost_at;  ///< When it was last up.
    rival_watch rivals;
    /// Then the one that does not dial may connect: the address may be one of before.
    [[nodiscard]] bool is_unreached() const { return addresses.empty() || failed_dials > 0; }
  };
  using peers = std::map<node_id, peer>;

  std::variant<std::shared_ptr<peer_channel>, farewell> admit(session& by,
                                                              const greeting& who) override;
  void went_up(session& by, const greeting& who) override;
  void received(session& by, link_stream on, std::string bytes) override;
  void writable(session& by, link_stream on) override;
  std::optional<farewell> guest_asked(session& by, std::string request) override;

  [[nodiscard]] bool dials(node_id who) const { return self_.node < who; }
  /// Why `who` is not let in because of another process with its identity. If nothing speaks
  /// against it, the connection of such a process is closed.
  [[nodiscard]] std::optional<farewell> judge_identity(const session& by, const greeting& who);
  void publish_rivals(node_id who, const peer& of);
  /// Whether a member refuses this process as a copy, and none is connected to it.
  [[nodiscard]] bool is_known_as_duplicate() const;
  [[nodiscard]] connections::iterator connection_of(const session& talk);
  void adopt(wire which, std::string remote, std::optional<node_id> expected);
  /// Lets the session write; it is gone when it has ended.
  void serve(connections::iterator at);
  void forget(connections::iterator at, const session::ending& end, wires::closing how);
  void end_up(const session& talk, const session::ending& end);
  void report(const connection& of, const session::ending& end);
  void log(const std::string& subject, std::string line);
  void say_bye(wire to, down_reason why, const farewell& words);
  void remove(node_id who);
  void make_room();
  void dial_due();
  void dial(node_id who, peer& to);
  void put_off(node_id who, peer& to);
  void count_strangers();

  greeting self_;
  const link_timing timing_;
  tls_context context_;
  parts around_;
  std::mt19937_64 dice_;
  log_meter meter_;
  connections connections_;
  peers peers_;
  std::set<node_id> removed_;
  uint64_t last_number_ = 0;
  const steady_time started_at_;
  steady_time now_;  ///< Of the event that is being handled.
  steady_time last_tick_;
  std::chrono::milliseconds guest_credit_;  ///< A second for each that may ask.
  bool is_stopped_ = false;
};

}  // namespace statushive::cluster
