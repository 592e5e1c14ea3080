#include "cluster/link/switchboard.hpp"

#include <algorithm>
#include <limits>
#include <mutex>
#include <utility>

namespace statushive::cluster {
namespace {

using std::chrono::milliseconds;

constexpr size_t everything = std::numeric_limits<size_t>::max();
/// Whoever does not dial leaves the other so much time to do it.
constexpr milliseconds first_knock{250};
constexpr milliseconds knock_min{2'000};
constexpr milliseconds knock_max{30'000};
constexpr milliseconds idle_tick{1'000};

bool is_stranger(const session& talk) {
  return !talk.expected() && !talk.is_up();
}

}  // namespace

std::shared_ptr<peer_channel> peer_table::find(node_id peer) const {
  const std::shared_lock guard(mutex_);
  const auto found = rows_.find(peer);
  return found == rows_.end() ? nullptr : found->second;
}

std::vector<std::shared_ptr<peer_channel>> peer_table::all() const {
  const std::shared_lock guard(mutex_);
  std::vector<std::shared_ptr<peer_channel>> channels;
  for (const auto& [id, channel] : rows_)
    channels.push_back(channel);
  return channels;
}

std::shared_ptr<peer_channel> peer_table::add(node_id peer) {
  const std::lock_guard guard(mutex_);
  auto& row = rows_[peer];
  if (row == nullptr) row = std::make_shared<peer_channel>(peer);
  return row;
}

void peer_table::remove(node_id peer) {
  const std::lock_guard guard(mutex_);
  rows_.erase(peer);
}

switchboard::switchboard(const greeting& self, const link_timing& timing, tls_context context,
                         const parts& around, uint64_t seed, steady_time now)
    : self_(self),
      timing_(timing),
      context_(std::move(context)),
      around_(around),
      dice_(seed),
      started_at_(now),
      now_(now),
      last_tick_(now),
      guest_credit_(std::chrono::seconds(guests_burst)) {}

// -- connections ----------------------------------------------------------------------------------

void switchboard::adopt(wire which, std::string remote, std::optional<node_id> expected) {
  connection fresh;
  fresh.talk = std::make_unique<session>(static_cast<session_owner&>(*this), self_, timing_,
                                         context_, expected, ++last_number_, now_);
  fresh.remote = std::move(remote);
  const auto at = connections_.insert_or_assign(which, std::move(fresh)).first;
  count_strangers();
  serve(at);
}

void switchboard::accepted(wire which, std::string remote, steady_time now) {
  now_ = now;
  if (is_stopped_) return around_.sockets.close(which, wires::closing::at_once);
  ++around_.counters.accepted;
  make_room();
  adopt(which, std::move(remote), std::nullopt);
}

void switchboard::make_room() {
  size_t strangers = 0;
  auto oldest = connections_.end();
  for (auto at = connections_.begin(); at != connections_.end(); ++at) {
    const auto& talk = *at->second.talk;
    if (!is_stranger(talk)) continue;
    ++strangers;
    if (talk.is_waiting_guest()) continue;
    const auto is_older =
        oldest == connections_.end() || talk.number() < oldest->second.talk->number();
    if (is_older) oldest = at;
  }
  // A member says who it is at once: whoever has been silent for longest is none.
  if (strangers < strangers_max || oldest == connections_.end()) return;
  forget(oldest, {down_reason::closed, "too many others came after it"}, wires::closing::at_once);
}

void switchboard::arrived(wire on, std::string_view bytes, steady_time now) {
  now_ = now;
  const auto at = connections_.find(on);
  if (at == connections_.end() || is_stopped_) return;
  // An end shows when the last words are written.
  (void)at->second.talk->read(bytes, now);
  serve(at);
}

void switchboard::serve(connections::iterator at) {
  auto& [which, of] = *at;
  const auto room = pending_max - std::min(of.pending, pending_max);
  if (room == 0 && !of.talk->has_ended()) return;
  auto& out = around_.sockets.output(which);
  const auto before = out.size();
  const auto goes_on = of.talk->write(out, before + room);
  of.pending += out.size() - before;
  around_.sockets.flush(which);
  if (!goes_on) forget(at, of.talk->end(), wires::closing::drained);
}

void switchboard::sent(wire on, size_t still_pending, steady_time now) {
  now_ = now;
  const auto at = connections_.find(on);
  if (at == connections_.end()) return;
  at->second.pending = still_pending;
  if (!is_stopped_) serve(at);
}

void switchboard::lost(wire which, steady_time now) {
  now_ = now;
  const auto at = connections_.find(which);
  if (at == connections_.end()) return;
  if (is_stopped_) {
    connections_.erase(at);
    return;
  }
  forget(at, {down_reason::closed, "the connection was lost"}, wires::closing::at_once);
}

void switchboard::forget(connections::iterator at, const session::ending& end, wires::closing how) {
  const auto why = end;
  const auto which = at->first;
  const auto of = std::move(at->second);
  connections_.erase(at);
  around_.sockets.close(which, why.why == down_reason::silent ? wires::closing::at_once : how);
  count_strangers();
  report(of, why);
  const auto id = of.talk->expected() ? *of.talk->expected() : of.talk->peer().node;
  const auto found = peers_.find(id);
  if (found != peers_.end()) {
    auto& from = found->second;
    const auto was_up = from.up == which;
    const auto was_dialling = from.dialling == which;
    if (was_up) from.up.reset();
    if (was_up) from.wait = {};
    if (was_up) from.lost_at = now_;
    if (was_dialling) from.dialling.reset();
    if (was_dialling) ++from.failed_dials;
    if (const auto channel = around_.peers.find(id); channel && (was_up || was_dialling))
      channel->set_displaced(of.talk->is_foreign());
    if (was_up || was_dialling) put_off(id, from);
  }
  if (why.heard == farewell_reason::duplicate) {
    if (const auto channel = around_.peers.find(id)) channel->set_refuses_as_duplicate(true);
  }
  end_up(*of.talk, why);
  if (found != peers_.end() && !found->second.is_member && !found->second.up) {
    peers_.erase(found);
    around_.peers.remove(id);
  }
}

void switchboard::end_up(const session& talk, const session::ending& end) {
  const auto& channel = talk.channel();
  const auto& who = talk.peer();
  if (channel != nullptr && channel->close(talk.number())) {
    around_.listener.peer_down(who.node, who.incarnation, end.why);
  }
  if (end.heard == farewell_reason::removed) {
    around_.listener.disowned(talk.expected() ? *talk.expected() : who.node);
  }
}

void switchboard::report(const connection& of, const session::ending& end) {
  const auto& talk = *of.talk;
  if (talk.channel() != nullptr) {
    return log(talk.peer().node.str(),
               "The connection to node " + talk.peer().node.str() + " ended: " + end.text + ".");
  }
  if (!talk.expected()) {
    if (end.is_served_guest) return;
    ++around_.counters.refused;
    if (talk.is_foreign()) ++around_.counters.foreign;
    return log(of.remote.substr(0, of.remote.rfind(':')),
               "A connection from " + of.remote + " was refused: " + end.text +
                   (talk.is_foreign() ? "; it is a node of another cluster." : "."));
  }
  // The other one of the pair dials, and reports what is wrong.
  const bool is_about_us =
      end.heard == farewell_reason::removed || end.heard == farewell_reason::duplicate;
  if (!dials(*talk.expected()) && !is_about_us && !talk.is_foreign()) return;
  log(talk.expected()->str(),
      "Node " + talk.expected()->str() + " at " + of.remote + " was not reached: " + end.text +
          (talk.is_foreign() ? "; a node of another cluster or without data answers there." : "."));
}

void switchboard::log(const std::string& subject, std::string line) {
  if (const auto passed = meter_.pass(subject, std::move(line), now_)) {
    around_.listener.log(*passed);
  }
}

void switchboard::say_bye(wire to, down_reason why, const farewell& words) {
  const auto at = connections_.find(to);
  if (at == connections_.end()) return;
  at->second.talk->say_bye(why, words);
  auto& out = around_.sockets.output(to);
  (void)at->second.talk->write(out, everything);
  around_.sockets.flush(to);
  forget(at, at->second.talk->end(), wires::closing::drained);
}

void switchboard::count_strangers() {
  around_.counters.strangers = static_cast<uint64_t>(
      std::count_if(connections_.begin(), connections_.end(),
                    [](const auto& row) { return is_stranger(*row.second.talk); }));
}

// -- peers ----------------------------------------------------------------------------------------

void switchboard::set_peers(const std::vector<peer_address>& members, steady_time now) {
  now_ = now;
  if (is_stopped_) return;
  std::set<node_id> left;
  for (const auto& [id, row] : peers_) {
    if (row.is_member) left.insert(id);
  }
  for (const auto& member : members) {
    if (member.id == self_.node || member.id.is_none()) continue;
    left.erase(member.id);
    removed_.erase(member.id);
    around_.peers.add(member.id);
    auto& row = peers_[member.id];
    row.is_member = true;
    if (row.addresses == member.addresses) continue;
    row.addresses = member.addresses;
    row.wait = {};
    row.failed_dials = 0;
    row.next_dial = dials(member.id) ? now : now + first_knock;
  }
  for (const auto id : left)
    remove(id);
  dial_due();
}

void switchboard::set_removed(const std::vector<node_id>& nodes, steady_time now) {
  now_ = now;
  if (is_stopped_) return;
  for (const auto id : nodes)
    remove(id);
}

void switchboard::remove(node_id who) {
  if (removed_.size() < removed_max) removed_.insert(who);
  std::vector<wire> of_it;
  for (const auto& [which, of] : connections_) {
    const auto& talk = *of.talk;
    if (talk.expected() == who || (talk.is_up() && talk.peer().node == who)) {
      of_it.push_back(which);
    }
  }
  peers_.erase(who);
  for (const auto which : of_it) {
    say_bye(which, down_reason::removed,
            {farewell_reason::removed, "node " + who.str() + " was removed from the cluster"});
  }
  around_.peers.remove(who);
}

std::variant<std::shared_ptr<peer_channel>, farewell> switchboard::admit(session& by,
                                                                         const greeting& who) {
  const auto name = "node " + who.node.str();
  if (removed_.contains(who.node)) {
    return farewell{farewell_reason::removed, name + " was removed from the cluster"};
  }
  if (who.node == self_.node) {
    return farewell{farewell_reason::refused, "this is " + name + " itself"};
  }
  if (auto refusal = judge_identity(by, who)) return *std::move(refusal);
  const auto knocks = !by.expected() && dials(who.node);
  const auto found = peers_.find(who.node);
  if (!knocks && found != peers_.end() && found->second.up) {
    say_bye(*found->second.up, down_reason::replaced,
            {farewell_reason::other, "a newer connection of " + name + " takes its place"});
  }
  auto& of = peers_[who.node];
  // A successor that had to wait may have moved, and should not wait for a call as well.
  if (knocks && (of.up || !(of.is_unreached() || of.rivals.is_waiting(who)))) {
    if (!of.up && !of.dialling) of.next_dial = now_;
    return farewell{farewell_reason::call_you, "you will be called"};
  }
  if (knocks && of.dialling) {
    forget(connections_.find(*of.dialling), {down_reason::closed, "it came by itself"},
           wires::closing::at_once);
  }
  return around_.peers.add(who.node);
}

std::optional<farewell> switchboard::judge_identity(const session& by, const greeting& who) {
  const auto name = "node " + who.node.str();
  const auto found = peers_.find(who.node);
  if (found == peers_.end()) return {};
  auto& of = found->second;
  const auto connected = of.up ? connections_.find(*of.up) : connections_.end();
  if (connected == connections_.end()) {
    const auto away = now_ - of.lost_at.value_or(started_at_);
    if (!who.is_duplicate || away >= original_patience) return {};
    return farewell{farewell_reason::duplicate,
                    "the caller is a copy of " + name + ", and the original may come back"};
  }
  auto& talk = *connected->second.talk;
  if (is_same_process(talk.peer(), who)) return {};

  const auto& remote = connection_of(by)->second.remote;
  const auto heard = talk.channel()->statistics().last_heard.value_or(now_);
  const auto verdict =
      of.rivals.judge(who, remote.substr(0, remote.rfind(':')), heard, now_, timing_);
  publish_rivals(who.node, of);
  if (verdict == rival_watch::verdict::duplicate) {
    return farewell{farewell_reason::duplicate, name + " runs twice: another process with this " +
                                                    "identity is connected, so the caller is a copy"};
  }
  if (verdict == rival_watch::verdict::undecided) {
    talk.ping(now_);
    serve(connected);
    return farewell{farewell_reason::refused,
                    "another start of " + name + " is still connected; try again"};
  }
  say_bye(connected->first, down_reason::replaced,
          {farewell_reason::other, "another start of " + name + " takes its place"});
  return {};
}

void switchboard::publish_rivals(node_id who, const peer& of) {
  if (const auto channel = around_.peers.find(who))
    channel->set_duplicate_at(of.rivals.duplicate_at());
}

bool switchboard::is_known_as_duplicate() const {
  bool is_refused = false;
  for (const auto& channel : around_.peers.all()) {
    const auto seen = channel->statistics();
    if (seen.is_up) return false;
    is_refused = is_refused || seen.refuses_as_duplicate;
  }
  return is_refused;
}

switchboard::connections::iterator switchboard::connection_of(const session& talk) {
  return std::ranges::find_if(connections_,
                              [&](const auto& row) { return row.second.talk.get() == &talk; });
}

void switchboard::went_up(session& by, const greeting& who) {
  auto& of = peers_[who.node];
  of.up = connection_of(by)->first;
  of.rivals.forget(who);
  publish_rivals(who.node, of);
  by.channel()->set_refuses_as_duplicate(false);
  self_.is_duplicate = false;
  of.dialling.reset();
  of.wait = {};
  of.failed_dials = 0;
  count_strangers();
  around_.listener.peer_up(who.node, who.incarnation, who.feature_level);
}

void switchboard::received(session& by, link_stream on, std::string bytes) {
  around_.listener.received({by.peer().node, by.peer().incarnation, by.number()}, on,
                            std::move(bytes));
}

void switchboard::writable(session& by, link_stream on) {
  around_.listener.writable(by.peer().node, on);
}

void switchboard::wake(node_id who, steady_time now) {
  now_ = now;
  const auto found = peers_.find(who);
  if (is_stopped_ || found == peers_.end() || !found->second.up) return;
  const auto at = connections_.find(*found->second.up);
  if (at != connections_.end()) serve(at);
}

// -- dialling -------------------------------------------------------------------------------------

void switchboard::dial_due() {
  for (auto& [id, to] : peers_) {
    const auto is_due = !to.up && !to.dialling && !to.addresses.empty() && to.next_dial <= now_;
    if (is_due) dial(id, to);
  }
}

void switchboard::dial(node_id who, peer& to) {
  const auto& address = to.addresses[to.dials++ % to.addresses.size()];
  to.dialling = around_.sockets.dial(address);
  if (!to.dialling) return put_off(who, to);
  ++around_.counters.dialled;
  self_.is_duplicate = is_known_as_duplicate();
  adopt(*to.dialling, address.str(), who);
}

void switchboard::put_off(node_id who, peer& to) {
  const auto least = dials(who) ? timing_.retry_min : knock_min;
  const auto most = dials(who) ? timing_.retry_max : knock_max;
  const auto is_first = to.wait == milliseconds(0);
  to.wait = std::clamp(to.wait * 2, least, most);
  const auto wait = is_first && !dials(who) ? first_knock : to.wait;
  std::uniform_int_distribution<milliseconds::rep> spread(wait.count() / 2, wait.count());
  to.next_dial = now_ + milliseconds(spread(dice_));
}

// -- guests ---------------------------------------------------------------------------------------

std::optional<farewell> switchboard::guest_asked(session& by, std::string request) {
  constexpr std::chrono::seconds price{1};
  const auto waiting = std::count_if(connections_.begin(), connections_.end(), [](const auto& row) {
    return row.second.talk->is_waiting_guest();
  });
  // Peers ask again and again. Without a proof they are answered at once, and cost the cluster
  // nothing.
  const bool is_peer = !by.peer_binding().empty();
  if (static_cast<size_t>(waiting) > guests_max || (!is_peer && guest_credit_ < price)) {
    return farewell{farewell_reason::refused, "too many nodes ask to join; try again later"};
  }
  if (is_peer) {
    around_.listener.peer_asked(by.number(), request, by.peer_binding());
    return std::nullopt;
  }
  guest_credit_ -= price;
  ++around_.counters.guests;
  around_.listener.guest_asked(by.number(), std::move(request));
  return std::nullopt;
}

void switchboard::answer_guest(uint64_t guest, const std::string& answer, steady_time now) {
  now_ = now;
  const auto at = std::find_if(connections_.begin(), connections_.end(), [&](const auto& row) {
    return row.second.talk->number() == guest && row.second.talk->is_waiting_guest();
  });
  if (at == connections_.end() || is_stopped_) return;
  if (answer.size() > guest_answer_max) {
    return say_bye(at->first, down_reason::protocol_error,
                   {farewell_reason::refused, "the answer is too long to be sent"});
  }
  at->second.talk->answer_guest(answer);
  serve(at);
}

// -- time -----------------------------------------------------------------------------------------

steady_time switchboard::due() const {
  auto next = last_tick_ + (connections_.empty() ? idle_tick : tick_every);
  for (const auto& [id, to] : peers_) {
    if (!to.up && !to.dialling && !to.addresses.empty()) next = std::min(next, to.next_dial);
  }
  return next;
}

void switchboard::tick(steady_time now) {
  now_ = now;
  if (is_stopped_) return;
  const auto elapsed = std::chrono::duration_cast<milliseconds>(now - last_tick_);
  last_tick_ = now;
  guest_credit_ =
      std::min<milliseconds>(guest_credit_ + elapsed, std::chrono::seconds(guests_burst));
  // Then this process did not run, and nobody else was silent.
  const auto did_pause = elapsed > tick_every + timing_.silence / 3;
  std::vector<wire> all;
  for (const auto& [which, of] : connections_)
    all.push_back(which);
  for (const auto which : all) {
    const auto at = connections_.find(which);
    if (at == connections_.end()) continue;
    auto& talk = *at->second.talk;
    if (did_pause) talk.forgive(now);
    (void)talk.tick(now);
    serve(at);
  }
  for (auto& [id, of] : peers_) {
    of.rivals.forget_absent(now);
    publish_rivals(id, of);
  }
  dial_due();
}

void switchboard::stop(steady_time now) {
  now_ = now;
  if (std::exchange(is_stopped_, true)) return;
  for (auto& [which, of] : connections_) {
    auto& talk = *of.talk;
    talk.say_bye(down_reason::stopping, {farewell_reason::stopping, "the node is stopping"});
    auto& out = around_.sockets.output(which);
    const auto before = out.size();
    (void)talk.write(out, everything);
    // Nobody waits for connections that do not stand yet.
    of.pending = talk.channel() == nullptr ? 0 : of.pending + out.size() - before;
    around_.sockets.flush(which);
    end_up(talk, talk.end());
  }
}

bool switchboard::is_drained() const {
  return std::all_of(connections_.begin(), connections_.end(),
                     [](const auto& row) { return row.second.pending == 0; });
}

void switchboard::close_all() {
  for (const auto& [which, of] : connections_) {
    around_.sockets.close(which, wires::closing::at_once);
  }
  connections_.clear();
}

}  // namespace statushive::cluster
