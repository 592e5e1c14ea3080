#include "wired_nodes.hpp"

#include <algorithm>

namespace statushive::tests {

using namespace cluster;

wired_nodes::node::node(wired_nodes& around, uint64_t self, uint64_t incarnation)
    : world(around),
      id(self),
      board({link_protocol_version, 2, around.certificates_.cluster(), node_id(self), incarnation,
             link_windows, ++around.last_process_},
            around.timing, make_tls_context(around.certificates_.issue(node_id(self))).value(),
            {*this, told, peers, counters}, self, around.now) {}

std::optional<wire> wired_nodes::node::dial(const endpoint& to) {
  const auto here = ++world.last_wire_;
  auto& fresh = lines[here];
  const auto is_lost = std::find(world.black_holes.begin(), world.black_holes.end(), to.port) !=
                       world.black_holes.end();
  const auto found = world.nodes.find(to.port);
  fresh.is_refused = !is_lost && found == world.nodes.end();
  if (is_lost || fresh.is_refused) return here;
  fresh.other = found->second;
  fresh.there = ++world.last_wire_;
  fresh.other->lines[fresh.there] = {shared_from_this(), here, {}, false, false, true};
  return here;
}

wired_nodes::~wired_nodes() {
  // They hold each other.
  for (const auto& [id, one] : nodes) one->lines.clear();
}

wired_nodes::node& wired_nodes::start(uint64_t id, uint64_t incarnation) {
  kill(id);
  return *(nodes[id] = std::make_shared<node>(*this, id, incarnation));
}

void wired_nodes::kill(uint64_t id) {
  const auto found = nodes.find(id);
  if (found == nodes.end()) return;
  for (auto& [which, line] : found->second->lines) {
    if (line.other == nullptr) continue;
    const auto there = line.other->lines.find(line.there);
    if (there == line.other->lines.end()) continue;
    there->second.other = nullptr;
    there->second.is_refused = true;
  }
  found->second->lines.clear();
  nodes.erase(found);
}

void wired_nodes::set_peers(uint64_t of, const std::vector<uint64_t>& members) {
  std::vector<peer_address> peers;
  for (const auto id : members) {
    peers.push_back({node_id(id), {{"127.0.0.1", static_cast<uint16_t>(id)}}});
  }
  nodes.at(of)->board.set_peers(peers, now);
}

void wired_nodes::introduce(const std::vector<uint64_t>& members) {
  for (const auto& [id, one] : nodes)
    set_peers(id, members);
}

void wired_nodes::connect_stranger(uint64_t to) {
  const auto which = ++last_wire_;
  nodes.at(to)->lines[which] = {};
  nodes.at(to)->board.accepted(which, "192.0.2.1:1000", now);
}

bool wired_nodes::carry(const std::shared_ptr<node>& from) {
  bool moved = false;
  std::vector<wire> all;
  for (const auto& [which, line] : from->lines)
    all.push_back(which);
  for (const auto which : all) {
    if (!from->lines.contains(which)) continue;
    auto& line = from->lines[which];
    if (std::exchange(line.is_new, false)) from->board.accepted(which, "127.0.0.1:9", now);
    if (line.is_refused && !line.is_closed) {
      from->lines.erase(which);
      from->board.lost(which, now);
      moved = true;
      continue;
    }
    const auto other = line.other;
    const auto there = line.there;
    const auto is_wired = other != nullptr && other->lines.contains(there);
    if (is_wired && (!other->is_running || other->lines[there].is_new)) continue;
    const auto is_closed = line.is_closed;
    const auto bytes = is_wired ? std::exchange(line.output, {}) : std::vector<char>();
    if (!bytes.empty()) {
      moved = true;
      if (!other->lines[there].is_closed) {
        other->board.arrived(there, {bytes.data(), bytes.size()}, now);
      }
      if (!is_closed) from->board.sent(which, 0, now);
    }
    if (is_closed) {
      from->lines.erase(which);
      if (is_wired && other->lines.contains(there)) other->lines[there].is_refused = true;
      moved = true;
    }
  }
  return moved;
}

void wired_nodes::run(std::chrono::milliseconds length) {
  const auto end = now + length;
  while (now <= end) {
    for (bool moved = true; moved;) {
      moved = false;
      const auto all = nodes;
      for (const auto& [id, one] : all) {
        if (one->is_running && nodes.contains(id)) moved |= carry(one);
      }
    }
    for (const auto& [id, one] : nodes) {
      if (one->is_running && one->board.due() <= now) one->board.tick(now);
    }
    now += std::chrono::milliseconds(10);
  }
}

}  // namespace statushive::tests
