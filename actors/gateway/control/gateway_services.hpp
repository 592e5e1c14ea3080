#pragma once

#include <atomic>

#include "actors/gateway/control/job_thread.hpp"
#include "actors/gateway/proposals/command_proposer.hpp"
#include "proto/vocabulary/random.hpp"
#include "proto/vocabulary/time.hpp"

namespace statushive::cluster {
class cluster_key;
class control_plane;
}  // namespace statushive::cluster
namespace statushive::notify {
class notifier;
}

namespace statushive {

struct node_hooks;

/// What the gateways of a node share. Owned by `gateways`, which ends after them all; copied
/// freely.
struct gateway_services {
  cluster::control_plane& control;
  const cluster::cluster_key& key;
  const clock& time;
  random_source& random;
  command_proposer& proposer;
  /// Hashes passwords one after another, because each takes 64 MiB and some 0.1 s.
  job_thread& passwords;
  /// Reads that may walk far or wait for the disk.
  job_thread& long_reads;
  /// Reads that wait for other nodes.
  job_thread& peer_reads;
  const std::atomic<bool>& is_stopping;  ///< Then every call is answered with refused_stopping().
  notify::notifier* notifier = nullptr;  ///< For the gateways of channels and notifications.
  const node_hooks* hooks = nullptr;     ///< For previews and for the vantage gateway.
  std::string_view local_token = {};     ///< As in local_access; empty: none counts.
};

/// Answers with what `read()` gives, or why it had no turn.
template <class T, class Read>
job_thread::job reading(reply<T> answer, Read read) {
  return [answer = std::move(answer), read = std::move(read)](const result<void>& turn) {
    if (!turn) return answer(turn.failure());
    answer(read());
  };
}

/// Where to read heartbeats that are here, or that another node has.
[[nodiscard]] inline job_thread& reading_thread(const gateway_services& with, bool is_here) {
  return is_here ? with.long_reads : with.peer_reads;
}

/// Reads on that thread.
template <class T, class Read>
void read_later(job_thread& where, const account_id& whose, reply<T> answer, Read read) {
  where.submit(whose, reading(std::move(answer), std::move(read)));
}

/// The same on the thread for long reads.
template <class T, class Read>
void read_later(const gateway_services& with, const account_id& whose, reply<T> answer, Read read) {
  read_later(with.long_reads, whose, std::move(answer), std::move(read));
}

/// Goes on with an earlier read, as job_thread::submit_next.
template <class T, class Read>
void read_on(job_thread& where, const account_id& whose, reply<T> answer, Read read) {
  where.submit_next(whose, reading(std::move(answer), std::move(read)));
}

template <class T, class Read>
void read_on(const gateway_services& with, const account_id& whose, reply<T> answer, Read read) {
  read_on(with.long_reads, whose, std::move(answer), std::move(read));
}

}  // namespace statushive
