#pragma once

#include <chrono>
#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "cluster/exchange/message_port.hpp"
#include "cluster/replication/journal_messages.hpp"
#include "cluster/replication/replication_host.hpp"
#include "cluster/replication/shard_feed.hpp"
#include "proto/vocabulary/figures.hpp"
#include "proto/vocabulary/time.hpp"

namespace statushive::cluster {

/// Brings the journals of a node's shards together with those of the other nodes that keep them.
///
/// A shard's owner sends its replicas every entry that is on its disk, in order, and they say up to
/// where they have written them. What a node lacks of earlier epochs goes the same way: from the
/// owner to the replicas, and to the owner from whoever has more of them, such as an owner of
/// before that was away. Nodes tell each other what they have (`tails`) whenever one does not know:
/// after a connection, an assignment, a loss. Nothing is queued: the journal itself is what is
/// still to be sent. Where it does not have it any more, days are copied (day_copier.hpp).
///
/// An entry leaves a node only once it is synced there. So after a crash a node never writes
/// another entry under a number that others have already.
///
/// A node whose disk was restored from a snapshot has lost entries of its own epoch. The replicas
/// see that in its tails and send them back. It appends them like its own, so they keep their
/// numbers if it has written nothing in between (see recovery()).
///
/// Deterministic: without threads, clocks and sockets. Its shell is the replicator.
class journal_replication {
 public:
  struct options {
    /// A replica that is further behind is not in sync any more, and one that is less far behind
    /// comes to be.
    std::chrono::seconds lag_max{10};
    std::chrono::seconds lag_to_join{3};
    /// Of other nodes, in the journal writer's queue: it has room for the node's own beside them.
    size_t heartbeats_in_flight_max = 16'384;
    size_t message_bytes_wanted = 256 << 10;
    /// Of one shard in a message, so that one that is far behind holds up no others.
    size_t shard_bytes_wanted = 64 << 10;
  };

  /// All that the store has is on the disk. All must outlive the object.
  journal_replication(node_id self, const storage::shard_copies& store, message_port& port,
                      replication_host& host, const options& bounds);

  /// A row of the shard table, as it is now.
  void assign(const shard& row, steady_time now);
  void peer_up(node_id peer, steady_time now);
  void peer_down(node_id peer, steady_time now);
  /// There is credit again.
  void writable(node_id peer);
  /// `credit` is let go once the message is worked off.
  void received(node_id from, std::string bytes, std::shared_ptr<void> credit, steady_time now);

  /// Entries up to these are on the disk.
  void synced(const std::vector<storage::journal_position>& tails);
  /// Of replication_host::write.
  void settled(const storage::journal_position& at, size_t heartbeats, bool is_written,
               steady_time now);
  void proposed(steady_time now);
  /// The days that were to be copied are here, and the journal goes on behind these entries; with
  /// nothing when it failed.
  void copied(shard_number shard, const std::optional<storage::epoch_tails>& gone, steady_time now);

  /// Every 250 ms or so.
  void tick(steady_time now);
  /// After anything else: sends what there is to send, a few messages to each peer. True when there
  /// is more that can go now.
  bool pump();

  /// The last entry of the epoch of a shard owned here that is durable: written here, and by a
  /// replica in sync where there is any; nothing for others' shards.
  [[nodiscard]] std::optional<storage::journal_position> durable(shard_number shard) const;

  /// What stands in the way of writing to the shards owned here, after a start.
  struct own_recovery {
    size_t unanswered = 0;  ///< Shards with a replica that has not said yet what it has.
    size_t lacking = 0;     ///< Shards with a replica that has more of the current epoch.
  };
  [[nodiscard]] own_recovery recovery() const;

  struct statistics {
    uint64_t messages_sent = 0;
    uint64_t bytes_sent = 0;
    uint64_t entries_sent = 0;
    uint64_t entries_resent = 0;  ///< To be sent again after a connection was lost.
    uint64_t entries_acked = 0;
    uint64_t entries_received = 0;  ///< Given to the journal here.
    uint64_t entries_repeated = 0;  ///< That were here already.
    uint64_t entries_fenced = 0;    ///< From a node that does not own the shard.
    uint64_t entries_refused = 0;   ///< That are damaged, too old, or were written here.
    uint64_t entries_regained = 0;  ///< Of its own epochs, which this node had lost.
    uint64_t messages_invalid = 0;
    uint64_t gaps = 0;       ///< Entries that a replica needed were gone.
    uint64_t no_credit = 0;  ///< Messages that had to wait.
    uint64_t read_errors = 0;
    uint64_t proposals = 0;  ///< Rows whose in-sync set was to change.
    // Now, of shards owned here.
    size_t shards_owned = 0;
    size_t shards_out_of_sync = 0;  ///< With a replica that is not in sync.
    std::chrono::milliseconds lag_max{};
    static const figure_rows<statistics> figures;
  };
  [[nodiscard]] statistics counters() const { return counters_; }

 private:
  /// A message that is being worked off.
  struct letter {
    std::string bytes;
    std::shared_ptr<void> credit;
    std::vector<journal_record> records = {};
    size_t record = 0;  ///< The next one.
    size_t entry = 0;   ///< Of its entries.
  };
  /// What is to be said to a connected node; at most one thing for each shard and epoch.
  struct peer_state {
    bool has_credit = true;
    std::deque<letter> letters;              ///< Bounded by the credit that they hold.
    std::map<shard_number, bool> tails_due;  ///< Whether an answer is wanted.
    std::map<std::pair<shard_number, epoch>, uint64_t> acks_due;
    std::set<shard_number> gaps_due;
    std::set<shard_number> pauses_due;
    std::set<shard_number> to_feed;
    shard_number next_fed;
  };
  struct shard_state {
    std::optional<shard> row;
    storage::epoch_tails ready;  ///< On the disk here.
    std::set<epoch> own;         ///< Written by this process.
    std::map<node_id, shard_feed> feeds;
    std::optional<uint64_t> durable;  ///< Of the row's epoch.
    /// Up to where the owner has lost entries of the row's epoch that this node has; 0 for none.
    uint64_t owner_lacks = 0;

    // What comes from others.
    size_t in_flight = 0;             ///< Entries.
    storage::epoch_tails taken;       ///< The last ones of these.
    std::map<epoch, node_id> givers;  ///< Of these.
    /// One could not be written: nothing is taken until others are told again what is here.
    bool is_refusing = false;
    std::chrono::seconds refused_for{0};  ///< The last time; 0 after one was written.
    std::optional<steady_time> tell_at;
    std::set<node_id> waiting;  ///< Who sends nothing, or not the right entries, until it is told.
    std::optional<node_id> copy_from;
    bool is_copying = false;

    std::optional<steady_time> proposed_at;
    uint64_t proposed_revision = 0;
  };
  /// How much of what is due to a node a message says.
  struct words {
    size_t tails = 0;
    size_t acks = 0;
    bool are_all = false;
  };
  /// What a message takes with it when it is accepted.
  struct stretch {
    shard_number shard;
    epoch of;
    uint64_t last_seq = 0;
    uint64_t entries = 0;  ///< 0: they are gone.
  };

  [[nodiscard]] std::vector<node_id> partners_of(const shard_state& of) const;
  /// The last epoch that this node sends to that one; 0 for none.
  [[nodiscard]] epoch fed_to(const shard_state& of, node_id peer) const;
  [[nodiscard]] bool may_take(const shard_state& of, node_id from, epoch e) const;
  /// Has those that matter for the shard, and of which is not known what they have, say it.
  void ask(shard_number number, shard_state& of, steady_time now);
  void tell(shard_number number, shard_state& of);
  void feed(shard_number number, const shard_state& of);

  void work_off(node_id from, peer_state& peer, steady_time now);
  /// False when the rest has to wait for the journal writer.
  bool take(node_id from, letter& open, steady_time now);
  bool take_entries(node_id from, letter& open, const entries_record& record, steady_time now);
  /// The entries of one epoch from where the journal here ends.
  bool write_entries(node_id from, letter& open, const entries_record& record, shard_state& of,
                     steady_time now);
  void take_tails(node_id from, const tails_record& record, steady_time now);
  void acknowledge(node_id to, const storage::journal_position& last);
  /// The other node is to send nothing of the shard until it is told.
  void put_off(node_id other, shard_number number, shard_state& of);
  void take_ack(node_id from, const ack_record& record);
  void take_gap(node_id from, const gap_record& record);
  void take_pause(node_id from, const pause_record& record);
  void copy_when_settled(shard_number number, shard_state& of);

  bool send_some(node_id to, peer_state& peer);
  words add_words(journal_message& message, const peer_state& peer) const;
  static void note_said(peer_state& peer, const words& said);
  void add_entries(journal_message& message, node_id to, peer_state& peer,
                   std::vector<stretch>& taken);
  void note_sent(node_id to, const std::vector<stretch>& taken);

  void observe(shard_number number, shard_state& of, steady_time now);
  void note_durable(shard_state& of);
  [[nodiscard]] std::vector<node_id> wanted_in_sync(const shard_state& of, steady_time now) const;
  void propose(steady_time now);

  const node_id self_;
  const storage::shard_copies& store_;
  message_port& port_;
  replication_host& host_;
  const options bounds_;

  std::map<shard_number, shard_state> shards_;
  std::map<node_id, peer_state> peers_;  ///< Connected ones.
  size_t heartbeats_in_flight_ = 0;
  std::optional<steady_time> proposing_since_;
  steady_time next_proposal_{};
  statistics counters_;
};

}  // namespace statushive::cluster
