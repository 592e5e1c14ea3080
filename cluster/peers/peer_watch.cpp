#include "cluster/peers/peer_watch.hpp"

#include <algorithm>
#include <limits>
#include <utility>

#include "proto/vocabulary/text.hpp"

namespace statushive::cluster {
namespace {

std::vector<endpoint> addresses_to_ask(const node_config& config, const std::string& own) {
  auto all = config.peers;
  if (config.join) {
    const endpoint member{ascii_lower(config.join->host), config.join->port};
    if (std::ranges::find(all, member) == all.end()) all.push_back(member);
  }
  std::erase_if(all, [&](const endpoint& one) { return one.str() == own; });
  return all;
}

}  // namespace

peer_watch::peer_watch(const node_config& config, parts around) : around_(std::move(around)) {
  const auto all = addresses_to_ask(config, around_.contact.self().address);
  for (const auto& one : all)
    reports_.push_back({{one.str(), true, std::nullopt, {}}, around_.time.steady_now()});
  for (size_t index = 0; index < all.size(); ++index) {
    auto turn = [this, index, address = all[index],
                 idle = std::numeric_limits<unsigned>::max()]() mutable {
      if (around_.should_ask(idle)) {
        idle = 0;
        ask(index, address);
      } else if (idle < std::numeric_limits<unsigned>::max()) {
        ++idle;
      }
    };
    askers_.emplace_back("peer watch", around_.pause, std::move(turn));
  }
}

peer_watch::~peer_watch() {
  stop();
}

void peer_watch::stop() {
  around_.contact.cancel();
  for (auto& one : askers_)
    one.stop();
}

void peer_watch::ask(size_t index, const endpoint& address) {
  const auto answer = around_.contact.ask(address);
  peer_report report{address.str(), false, std::nullopt, {}};
  bool has_moved = false;
  {
    const std::lock_guard lock(mutex_);
    if (answer) {
      report.answer = *answer;
      note_conflict(report.address, find_conflict(around_.contact.self(), *answer, report.address));
      has_moved = note_members(*answer);
    } else {
      report.silence = answer.failure().message();
    }
    reports_[index] = {std::move(report), around_.time.steady_now()};
  }
  if (has_moved && around_.on_moved) around_.on_moved();
}

void peer_watch::note_question(const received_peer_message& question) {
  const auto& its = question.message;
  const auto& listed = around_.contact.self().peers;
  bool has_moved = false;
  {
    const std::lock_guard lock(mutex_);
    const auto who = question.is_proven() ? its.address : "a node that contacts this one";
    auto conflict = find_conflict(around_.contact.self(), question, who);
    if (question.is_proven() && std::ranges::find(listed, its.address) != listed.end()) {
      note_conflict(its.address, std::move(conflict));
    } else if (conflict) {
      const std::string source(summary_of(conflict->what));
      // Several such nodes would fill the log by taking turns.
      const auto known = conflicts_.find(source);
      if (known != conflicts_.end() && around_.time.steady_now() < known->second.at + memory)
        conflict = known->second.value;
      note_conflict(source, std::move(conflict));
    }
    has_moved = note_members(question);
  }
  if (has_moved && around_.on_moved) around_.on_moved();
}

void peer_watch::note_conflict(const std::string& source, std::optional<peer_conflict> conflict) {
  if (!conflict) {
    conflicts_.erase(source);
    return;
  }
  const auto now = around_.time.steady_now();
  const auto known = conflicts_.find(source);
  const bool is_new = known == conflicts_.end() || now >= known->second.at + memory ||
                      known->second.value.message != conflict->message;
  if (is_new) around_.warn(conflict->message + "; " + conflict->remedy);
  conflicts_.insert_or_assign(source, dated<peer_conflict>{*std::move(conflict), now});
}

bool peer_watch::note_members(const received_peer_message& from) {
  if (!from.is_fellow) return false;
  bool has_moved = note_address(met_, {from.message.node, from.message.address});
  for (const auto& one : from.message.met)
    has_moved = note_address(heard_of_, one) || has_moved;
  return has_moved;
}

bool peer_watch::note_address(addresses& into, const known_member& one) const {
  const auto now = around_.time.steady_now();
  std::erase_if(into, [&](const auto& row) { return now >= row.second.at + memory; });
  const auto known = into.find(one.id);
  if (known == into.end() && into.size() >= data_directory::known_members_max) return false;
  const bool is_new = known == into.end() || known->second.value != one.address;
  into.insert_or_assign(one.id, dated<std::string>{one.address, now});
  return is_new;
}

void peer_watch::append_recent(const addresses& from, std::vector<known_member>& to) const {
  const auto now = around_.time.steady_now();
  for (const auto& [id, address] : from) {
    const known_member one{id, address.value};
    if (now < address.at + memory && std::ranges::find(to, one) == to.end()) to.push_back(one);
  }
}

std::vector<peer_report> peer_watch::reports() const {
  const std::lock_guard lock(mutex_);
  const auto now = around_.time.steady_now();
  std::vector<peer_report> all;
  for (const auto& [report, at] : reports_) {
    all.push_back(report);
    if (now < at + report_life) continue;
    if (report.silence.empty())
      all.back() = {report.address, false, std::nullopt, "its name is still being resolved"};
  }
  return all;
}

std::vector<peer_conflict> peer_watch::conflicts() const {
  const std::lock_guard lock(mutex_);
  const auto now = around_.time.steady_now();
  std::vector<peer_conflict> all;
  for (const auto& [source, conflict] : conflicts_) {
    if (now < conflict.at + memory) all.push_back(conflict.value);
  }
  return all;
}

std::vector<known_member> peer_watch::met() const {
  const std::lock_guard lock(mutex_);
  std::vector<known_member> all;
  append_recent(met_, all);
  return all;
}

std::vector<known_member> peer_watch::known_addresses() const {
  const std::lock_guard lock(mutex_);
  std::vector<known_member> all;
  append_recent(met_, all);
  append_recent(heard_of_, all);
  return all;
}

}  // namespace statushive::cluster
