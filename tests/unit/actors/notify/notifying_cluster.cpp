#include "notifying_cluster.hpp"

#include <algorithm>

#include "actors/channels/settings.hpp"
#include "actors/notify/message_words.hpp"
#include "actors/zones/wall_clock.hpp"
#include "cluster/identity/base64url.hpp"

namespace statushive::tests {

using namespace std::chrono_literals;
using channels::provider_answer;

namespace {

template <class T>
T sure(result<T> outcome) {
  if (!outcome) throw std::runtime_error(outcome.failure().message());
  return *std::move(outcome);
}

provider_answer yes_of(const std::string& type) {
  if (type == "email") return {250};
  if (type == "slack" || type == "mattermost") return {200, "ok"};
  if (type == "pagerduty" || type == "opsgenie") return {202};
  return {
      200,
      R"({"ok":true,"ts":"17.1","success":true,"result":"success","status":1,"code":200,"messages":[{"status":"0"}]})"};
}

class wire final : public notify::transport {
 public:
  wire(provider& to, const notify::envelope& what, timestamp now, node_id from)
      : to_(to), what_(what), now_(now), from_(from) {}

  notify::transport_answer request(const channels::http_request& sent,
                                   const notify::route& way) override {
    const auto words = notify::words_of(what_.message, what_.to.language, what_.to.time_zone);
    const auto& one =
        to_.tried.emplace_back(arrival{what_.message.id, notify::type_of(what_.message),
                                       words.title, words.text, sent, now_, from_, way});
    if (const auto no = to_.answer ? to_.answer(one) : std::nullopt)
      return {*no, to_.loses_answers && no->status == 0};
    const auto is_same = [&](const arrival& other) {
      return other.key == one.key && other.request.url == sent.url &&
             other.request.body == sent.body;
    };
    if (std::ranges::none_of(to_.got, is_same)) to_.got.push_back(one);
    return {yes_of(what_.to.type)};
  }
  notify::transport_answer mail(const channels::mail_server&, const std::string& to,
                                const std::string& content, const notify::route& way) override {
    return request({"", to, {}, content}, way);
  }

 private:
  provider& to_;
  const notify::envelope& what_;
  timestamp now_;
  node_id from_;
};

}  // namespace

const channels::channel_types& built_in() {
  static const auto all = sure(channels::load_types({}));
  return all;
}

boost::json::object example_settings(const std::string& type) {
  boost::json::object all;
  for (const auto& one : built_in().at(type).settings) {
    if (one.is_required) all[one.name] = one.example;
  }
  return all;
}

std::string mail_part(const std::string& mail, const std::string& type) {
  const auto begin = mail.find("\r\n\r\n", mail.find("Content-Type: " + type));
  auto encoded = mail.substr(begin, mail.find("--", begin) - begin);
  std::erase_if(encoded, [](char c) { return c == '\r' || c == '\n'; });
  return from_base64(encoded).value();
}

std::string provider::story() const {
  std::string all;
  for (const auto& one : got)
    all += (all.empty() ? "" : " ") + one.type.substr(one.type.starts_with("monitor.") ? 8 : 0);
  return all;
}

void provider::answers(uint16_t status, const std::string& body) {
  answer = [=](const arrival&) { return provider_answer{status, body}; };
}

class notifying_cluster::process final : public notify::cluster_port {
 public:
  process(notifying_cluster& of, node_id id) : of_(of), id_(id) {}

  node_id self() const override { return id_; }
  bool is_leader() const override { return of_.node == id_; }
  storage::table_reader view() const override { return of_.view(); }
  void propose(command_body body, std::function<void(const command_result&)> done) override {
    steps.emplace_back([this, body, done] {
      steps.emplace_back([done, outcome = of_.commit({{}, {}, id_, {}}, body)] { done(outcome); });
    });
  }

 private:
  void send(const notify::envelope& what,
            const std::function<void(const notify::delivery&)>& done) {
    steps.emplace_back([this, what, done] {
      auto& to = of_.providers_.at(what.message.channel);
      wire way(to, what, of_.now, id_);
      const auto answer = [done, made = courier_.deliver(what, way)] { done(made); };
      if (to.takes == 0s) {
        steps.emplace_back(answer);
      } else {
        later.emplace(of_.now + to.takes, answer);
      }
    });
  }

  notifying_cluster& of_;
  node_id id_;
  notify::courier courier_{
      {built_in(), of_.key, of_.time, of_.random, id_, "https://status.example"}};

 public:
  std::deque<std::function<void()>> steps;
  std::multimap<timestamp, std::function<void()>> later;  ///< Steps that are not due yet.
  notify::dispatcher dispatcher{*this, built_in(), of_.time, std::bind_front(&process::send, this)};
  notify::lookout lookout{*this, of_.time};
};

notifying_cluster::notifying_cluster(size_t nodes) {
  now = time.now();
  rules.shard_count = 1;
  bootstrap();
  write_level(feature_level);
  storage::state_transaction change(rows);
  auto writer = sure(storage::table_writer::open(change));
  for (size_t i = 0; i < nodes; ++i) {
    const auto id = nodes_.emplace_back(*this, node_id(node.value() + i)).self();
    write_member(writer, {id, "node-" + std::to_string(i), "", "", "0.1.0", 1});
  }
  rows.apply(change.take());
}

notifying_cluster::~notifying_cluster() = default;

provider& notifying_cluster::add_channel(const std::string& type,
                                         const boost::json::object& settings,
                                         const std::function<void(channel_spec&)>& change) {
  const auto& declared = built_in().at(type);
  auto given = example_settings(type);
  for (const auto& one : settings)
    given[one.key()] = one.value();
  create_channel creation{make_id<channel_id>(), owner.id, {}};
  creation.spec.name = creation.spec.type = type;
  creation.spec.manner = declared.manner;
  creation.spec.time_zone = "Europe/Paris";
  seal_settings(declared, sure(changed_settings(declared, {}, given, {})), creation.spec, key,
                random);
  if (change) change(creation.spec);
  sure(edit(creation));
  auto& made = providers_[creation.id];
  made.id = creation.id;
  return made;
}

strong_id<notification_rule_spec> notifying_cluster::add_rule(
    const std::function<void(notification_rule_spec&)>& change) {
  create_notification_rule creation{make_id<strong_id<notification_rule_spec>>(), owner.id, {}};
  creation.spec.name = "rule";
  change(creation.spec);
  creation.spec.offsets = wall_clock(creation.spec.time_zone).offsets(now);
  sure(edit(creation));
  return creation.id;
}

command_result notifying_cluster::commit(const principal& actor, command_body body) {
  const auto applied = apply(actor, std::move(body));
  for (auto& one : nodes_) {
    for (const auto& id : applied.stirred)
      one.dispatcher.stir(id);
  }
  return applied.outcome;
}

void notifying_cluster::set(const monitor& which, monitor_state to) {
  auto change = transition(stored(which.id), to);
  if (to == monitor_state::down) change.evidence.emplace_back().message = "HTTP 503";
  sure(propose(change));
}

void notifying_cluster::set(const monitor& which, monitor_state to, std::chrono::seconds lasting) {
  set(which, to);
  pass(lasting);
}

void notifying_cluster::settle() {
  for (bool has_moved = true; std::exchange(has_moved, false);) {
    for (auto& one : nodes_) {
      if (is_sender_frozen && one.is_leader()) continue;
      while (!one.later.empty() && one.later.begin()->first <= now)
        one.steps.push_back(one.later.extract(one.later.begin()).mapped());
      sure(one.dispatcher.turn());
      if (one.steps.empty()) continue;
      has_moved = true;
      if (dies_after-- == 0) {
        kill_sender();
        break;
      }
      one.steps.front()();
      one.steps.pop_front();
    }
  }
}

void notifying_cluster::pass(std::chrono::milliseconds length) {
  const auto end = now + length;
  const auto step = std::max<std::chrono::milliseconds>(1s, length / 240);
  for (settle(); now < end; settle()) {
    time.advance(std::min(step, end - now));
    now = time.now();
  }
}

void notifying_cluster::kill_sender() {
  nodes_.pop_front();
  nodes_.emplace_back(*this, node);
  node = nodes_.front().self();
  storage::state_transaction change(rows);
  auto writer = sure(storage::table_writer::open(change));
  write_shard(writer, {shard_number(0), node, epoch(1), {node}, {node}});
  rows.apply(change.take());
}

node_id notifying_cluster::give_shard(uint16_t number, size_t to) {
  const auto id = std::next(nodes_.begin(), static_cast<ptrdiff_t>(to))->self();
  storage::state_transaction change(rows);
  auto writer = sure(storage::table_writer::open(change));
  write_shard(writer, {shard_number(number), id, epoch(1), {id}, {id}});
  rows.apply(change.take());
  return id;
}

void notifying_cluster::restart_all(std::chrono::seconds off_for) {
  time.advance(off_for);
  now = time.now();
  for (auto left = nodes_.size(); left > 0; --left)
    kill_sender();
}

notify::lookout& notifying_cluster::lookout() {
  return nodes_.front().lookout;
}

notify::dispatcher::backlog notifying_cluster::backlog_seen_by_another() {
  return nodes_.back().dispatcher.look();
}

channel notifying_cluster::stored_channel(const provider& of) const {
  return sure(storage::owned_store<channel_spec>::find(view(), of.id)).value();
}

std::vector<notification> notifying_cluster::messages(notification_state in) const {
  return sure(list_notifications(view(), owner.id, {{}, {}, in}, {.limit = 1000})).notifications;
}

}  // namespace statushive::tests
