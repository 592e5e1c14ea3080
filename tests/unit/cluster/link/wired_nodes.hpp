#pragma once

#include <deque>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "cluster/link/switchboard.hpp"
#include "tests/support/cluster/member_certificates.hpp"

namespace statushive::tests {

/// What a link told its listener, as short texts ("up 2", "down 2 silent").
class noted_calls final : public cluster::link_listener {
 public:
  void peer_up(node_id peer, uint64_t, uint32_t) override { note("up", peer); }
  void peer_down(node_id peer, uint64_t, cluster::down_reason why) override {
    note("down", peer, name_of(why));
  }
  void received(const cluster::message_origin&, cluster::link_stream, std::string bytes) override {
    calls.push_back("got " + bytes);
  }
  void writable(node_id peer, cluster::link_stream) override { note("writable", peer); }
  void guest_asked(uint64_t guest, std::string) override { guests.push_back(guest); }
  void disowned(node_id by) override { note("disowned by", by); }
  void log(const std::string& line) override { lines.push_back(line); }

  std::vector<std::string> take() { return std::exchange(calls, {}); }

  std::vector<std::string> calls;
  std::vector<std::string> lines;
  std::vector<uint64_t> guests;

 private:
  void note(std::string what, node_id peer, std::string_view why = {}) {
    what += ' ' + std::to_string(peer.value());
    if (!why.empty()) what += ' ' + std::string(why);
    calls.push_back(std::move(what));
  }
};

/// The switchboards of several nodes, wired in memory under a clock of their own. Node N has the id
/// N and listens at port N.
class wired_nodes {
 public:
  explicit wired_nodes(member_certificates& certificates) : certificates_(certificates) {}
  ~wired_nodes();

  class node final : public cluster::wires, public std::enable_shared_from_this<node> {
   public:
    node(wired_nodes& world, uint64_t id, uint64_t incarnation);

    std::optional<cluster::wire> dial(const endpoint& to) override;
    std::vector<char>& output(cluster::wire on) override { return lines[on].output; }
    void flush(cluster::wire) override {}
    void close(cluster::wire which, closing) override { lines[which].is_closed = true; }

    struct line {
      std::shared_ptr<node> other;  ///< Null: nobody answers there.
      cluster::wire there = 0;
      std::vector<char> output;
      bool is_closed = false;
      bool is_refused = false;  ///< Or reset by the other.
      bool is_new = false;      ///< Not accepted yet.
    };

    wired_nodes& world;
    const uint64_t id;
    noted_calls told;
    cluster::peer_table peers;
    cluster::switchboard_counters counters;
    std::map<cluster::wire, line> lines;
    cluster::switchboard board;
    bool is_running = true;  ///< Else it is stopped, as by SIGSTOP.
  };

  /// Starts the node, in place of the one that had the id.
  node& start(uint64_t id, uint64_t incarnation = 1);
  /// As kill -9 does.
  void kill(uint64_t id);
  node& operator[](uint64_t id) { return *nodes.at(id); }
  /// Tells each node of all others.
  void introduce(const std::vector<uint64_t>& members);
  void set_peers(uint64_t of, const std::vector<uint64_t>& members);
  /// A connection of somebody who says nothing.
  void connect_stranger(uint64_t to);
  void run(std::chrono::milliseconds length);

  steady_time now{std::chrono::hours(1)};
  std::map<uint64_t, std::shared_ptr<node>> nodes;
  std::vector<uint64_t> black_holes;
  cluster::link_timing timing;

 private:
  friend class node;
  bool carry(const std::shared_ptr<node>& from);

  member_certificates& certificates_;
  cluster::wire last_wire_ = 0;
  uint64_t last_process_ = 0;
};

}  // namespace statushive::tests
