#include "cluster/admission/admission.hpp"

#include <algorithm>
#include <condition_variable>
#include <optional>
#include <utility>

#include <openssl/crypto.h>

#include "cluster/admission/join_messages.hpp"
#include "cluster/certificates/certificate_authority.hpp"
#include "cluster/certificates/join_token_text.hpp"
#include "proto/vocabulary/text.hpp"
#include "storage/store/cluster/cluster_store.hpp"
#include "storage/store/cluster/join_token_store.hpp"
#include "storage/store/cluster/member_store.hpp"

namespace statushive::cluster {
namespace {

error busy(std::string reason, std::string sentence) {
  return {errc::unavailable, std::move(reason), std::move(sentence)};
}

error late() {
  return busy("no_answer", "the cluster did not answer in time");
}

/// Whether the same request may get another answer soon.
bool is_passing(const error& failure) {
  return failure.code() == errc::unavailable || failure.code() == errc::deadline_exceeded;
}

/// Takes as long for a nearly right hash as for any other.
bool is_same_hash(const std::string& left, const std::string& right) {
  return left.size() == right.size() && CRYPTO_memcmp(left.data(), right.data(), left.size()) == 0;
}

}  // namespace

/// Where guests wait, and where the thread waits for the control plane.
class admission::desk : public std::enable_shared_from_this<desk> {
 public:
  explicit desk(parts around) : around_(std::move(around)) {}

  using reply = std::function<void(std::string)>;
  enum class credential : uint8_t { token, cluster_secret };

  [[nodiscard]] reply reply_to(uint64_t guest) const {
    return [answer = around_.answer, guest](std::string bytes) { answer(guest, std::move(bytes)); };
  }

  /// False when it has told the guest to come again.
  bool has_room_for(const reply& answer) {
    {
      const std::lock_guard lock(mutex_);
      if (is_stopping_) return false;
      if (counters_.waiting < waiting_max) {
        ++counters_.waiting;
        return true;
      }
      ++counters_.put_off;
    }
    answer(encode(
        result<join_admission>(busy("queue_full", "many nodes are joining at this moment"))));
    return false;
  }

  [[nodiscard]] steady_time deadline() const { return around_.time.steady_now() + patience; }

  void serve(const reply& answer, std::string& request, credential shown, steady_time until) {
    {
      const std::lock_guard lock(mutex_);
      --counters_.waiting;
      if (is_stopping_) return;
    }
    const auto outcome = admit(request, shown, until);
    OPENSSL_cleanse(request.data(), request.size());
    if (count(outcome)) answer(encode(outcome));
  }

  void stop() {
    const std::lock_guard lock(mutex_);
    is_stopping_ = true;
    changed_.notify_all();
  }

  statistics counters() const {
    const std::lock_guard lock(mutex_);
    return counters_;
  }

 private:
  /// False when nobody is to be answered any more.
  bool count(const result<join_admission>& outcome) {
    const std::lock_guard lock(mutex_);
    if (outcome) {
      ++counters_.admitted;
    } else if (is_passing(outcome.failure())) {
      ++counters_.put_off;
    } else {
      ++counters_.refused;
    }
    return !is_stopping_;
  }

  /// Calls `begin` with a callback, and waits for what that gets. Nothing at `until` or a stop.
  template <class Outcome, class Begin>
  std::optional<Outcome> await(steady_time until, Begin begin) {
    const auto answered = std::make_shared<std::optional<Outcome>>();
    begin([self = shared_from_this(), answered](Outcome outcome) {
      const std::lock_guard lock(self->mutex_);
      answered->emplace(std::move(outcome));
      self->changed_.notify_all();
    });
    std::unique_lock lock(mutex_);
    changed_.wait_for(lock, until - around_.time.steady_now(),
                      [&] { return is_stopping_ || answered->has_value(); });
    return std::exchange(*answered, std::nullopt);
  }

  result<join_admission> admit(const std::string& bytes, credential shown, steady_time until) {
    const auto asked = decode_join_request(bytes);
    if (!asked || asked->joining.id.value() <= 1) {
      return error(errc::invalid_argument, "invalid_join_request",
                   "the request to join does not decode");
    }
    auto outcome = admit(*asked, shown, until);
    if (around_.log) {
      const auto who = "node " + asked->joining.id.str();
      around_.log(outcome ? who + " has joined the cluster"
                          : who + " may not join: " + outcome.failure().message());
    }
    return outcome;
  }

  result<join_admission> admit(const join_request& asked, credential shown, steady_time until) {
    // The token may have been made on another node a moment ago.
    const auto read = await<result<void>>(
        until, [&](auto done) { around_.control.read_barrier(std::move(done)); });
    if (!read) return late();
    if (!*read) return read->failure();
    if (shown == credential::cluster_secret) return admit_peer(asked, until);
    if (auto known = check_token(asked); !known) return known.failure();
    // Before the token is used up: a request that cannot be signed is no reason to lose it.
    auto prepared = prepare(asked);
    if (!prepared) return prepared;

    if (auto admitted = commit(admission_of(asked), until); !admitted) return admitted.failure();
    return prepared;
  }

  /// Uses a token of its own, so that the log has no command that older members do not know. The
  /// peer gets its certificate only after the last step, and asks again if one fails.
  result<join_admission> admit_peer(join_request asked, steady_time until) {
    auto prepared = prepare(asked);
    if (!prepared) return prepared;
    const auto replaced = predecessors_of(asked.joining);
    if (!replaced) return replaced.failure();

    const auto now = around_.time.now();
    asked.token = join_token_id::make(now, around_.random);
    asked.secret = random_bytes(32, around_.random);
    auto admitting = admission_of(asked);
    if (!replaced->empty()) admitting.member.role = replaced->front().role;
    std::vector<command_body> steps;
    steps.emplace_back(
        create_join_token{{asked.token, admitting.secret_hash, now + join_token_life_min}});
    steps.emplace_back(std::move(admitting));
    // The newcomer has an id of its own and starts without a vote: it never speaks for the member
    // that lost its log. The leader takes that one's vote when a majority can do without it.
    for (const auto& old : *replaced)
      steps.emplace_back(update_member{old.id, {member_role::leaving, std::nullopt}});
    for (auto& step : steps) {
      if (auto done = commit(std::move(step), until); !done) return done.failure();
    }
    for (const auto& old : *replaced) {
      if (!around_.log) break;
      around_.log("node " + asked.joining.id.str() + " replaces " + old.name + " (" + old.id.str() +
                  "), which had the address " + old.address);
    }
    return prepared;
  }

  /// The members that have the address of one that joins. Errors: one of them is not gone.
  result<std::vector<member>> predecessors_of(const member& joining) const {
    auto members = list_members(around_.control.view());
    if (!members) return members;
    std::erase_if(*members, [&](const member& one) {
      return one.id == joining.id || one.role == member_role::leaving ||
             ascii_lower(one.address) != ascii_lower(joining.address);
    });
    for (const auto& old : *members) {
      const auto gone = around_.check_gone ? around_.check_gone(old, joining.id)
                                           : busy("address_taken", "it cannot be replaced");
      if (gone) continue;
      return busy("address_taken", "the member " + old.name + " (" + old.id.str() +
                                       ") has the address " + old.address + ", and " +
                                       gone.failure().message())
          .hinting("give this node an address of its own, or `statushivectl member remove " +
                   old.id.str() + "`");
    }
    return members;
  }

  result<void> commit(command_body body, steady_time until) {
    const auto now = around_.time.now();
    command change;
    change.request = request_id::make(now, around_.random);
    change.actor.node = around_.self;
    change.proposed_at = now;
    change.body = std::move(body);
    const auto outcome = await<command_result>(
        until, [&](auto done) { around_.control.propose(change, std::move(done)); });
    if (!outcome) return late();
    if (!*outcome) return outcome->failure();
    return {};
  }

  /// Keeps strangers from filling the log with commands; the last word is that of `apply`.
  result<void> check_token(const join_request& asked) const {
    const auto token = find_join_token(around_.control.view(), asked.token);
    if (!token) return token.failure();
    const auto refused = [](std::string reason, std::string sentence) {
      return error(errc::permission_denied, std::move(reason), std::move(sentence))
          .hinting("get a new one: statushivectl member add-token");
    };
    if (!*token || !is_same_hash((*token)->secret_hash, hash_of_join_secret(asked.secret))) {
      return refused("join_token_unknown", "the cluster knows no such join token");
    }
    if ((*token)->expires_at <= around_.time.now()) {
      return refused("join_token_expired", "the join token has expired");
    }
    return {};
  }

  result<join_admission> prepare(const join_request& asked) const {
    const auto view = around_.control.view();
    const auto cluster = cluster_of(view);
    if (!cluster) return cluster.failure();
    const auto stored = find_authority(view);
    if (!stored) return stored.failure();
    if (!*stored) {
      return busy("no_authority", "the cluster has no certificate authority yet");
    }
    const auto authority = certificate_authority::open(**stored, around_.key);
    if (!authority) return authority.failure();
    auto certificate = authority->issue(asked.signing_request, *cluster, asked.joining.id,
                                        around_.time.now(), around_.random);
    if (!certificate) return certificate.failure();
    auto peers = peers_for(asked.joining.id);
    if (!peers) return peers.failure();
    return join_admission{*cluster, std::string(around_.key.bytes()), **stored,
                          *std::move(certificate), *std::move(peers)};
  }

  result<std::vector<known_member>> peers_for(node_id joining) const {
    const auto members = list_members(around_.control.view());
    if (!members) return members.failure();
    std::vector<known_member> peers;
    for (const auto& one : *members) {
      if (one.id != joining && !one.address.empty() &&
          peers.size() < data_directory::known_members_max) {
        peers.push_back({one.id, one.address});
      }
    }
    if (!peers.empty()) return peers;
    return busy("no_address", "the members have not announced their addresses yet");
  }

  static admit_member admission_of(const join_request& asked) {
    admit_member body{asked.joining, asked.token, hash_of_join_secret(asked.secret)};
    body.member.role = member_role::voter;
    body.member.is_draining = false;
    return body;
  }

  const parts around_;
  mutable std::mutex mutex_;
  std::condition_variable changed_;
  statistics counters_;
  bool is_stopping_ = false;
};

admission::admission(parts around) : desk_(std::make_shared<desk>(std::move(around))) {}

admission::~admission() {
  stop();
}

void admission::ask(uint64_t guest, std::string request) {
  auto answer = desk_->reply_to(guest);
  if (!desk_->has_room_for(answer)) return;
  worker_.post([at = desk_, answer = std::move(answer), request = std::move(request),
                until = desk_->deadline()]() mutable {
    at->serve(answer, request, desk::credential::token, until);
  });
}

void admission::ask_as_peer(std::string request, std::function<void(std::string)> answer) {
  if (!desk_->has_room_for(answer)) return;
  worker_.post([at = desk_, answer = std::move(answer), request = std::move(request),
                until = desk_->deadline()]() mutable {
    at->serve(answer, request, desk::credential::cluster_secret, until);
  });
}

void admission::stop() {
  desk_->stop();
  worker_.stop();
}

admission::statistics admission::counters() const {
  return desk_->counters();
}

const figure_rows<admission::statistics> admission::statistics::figures = {
    {&statistics::admitted, "statushive_joins_total",
     "Nodes that asked this one to join. put_off: they were told to ask again.", "outcome",
     "admitted"},
    {&statistics::refused, "statushive_joins_total", "", "outcome", "refused"},
    {&statistics::put_off, "statushive_joins_total", "", "outcome", "put_off"},
    {&statistics::waiting, "statushive_queue_items", "", "queue", "joins"},
    {waiting_max, "statushive_queue_items_max", "", "queue", "joins"},
};

}  // namespace statushive::cluster
