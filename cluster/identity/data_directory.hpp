#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "proto/vocabulary/ids.hpp"
#include "proto/vocabulary/random.hpp"
#include "proto/vocabulary/result.hpp"

namespace statushive::cluster {

/// Who this node is for the life of its disk (`node.json`).
struct node_identity {
  cluster_id cluster;
  node_id node;
  uint64_t incarnation = 0;  ///< Grows by one, synced, with each start.
};

/// Another member, by which a node that has joined finds the cluster's state.
struct known_member {
  node_id id;
  std::string address;  ///< HOST:PORT
  friend bool operator==(const known_member&, const known_member&) = default;
};

/// A node's data directory, held exclusively (`LOCK`) as long as the object lives: one node, one
/// format version.
class data_directory {
 public:
  /// What this build writes; a directory of a newer format is refused.
  static constexpr int format_version = 1;
  /// Where cluster_key has its bytes.
  static constexpr const char* cluster_key_file = "cluster.key";

  /// What a node without an identity does: it founds a cluster of its own, or is to join one.
  enum class first_start : uint8_t { founds, joins };

  /// Makes the directory, for the owner only, when it is missing, takes the lock and reads or makes
  /// the identity, whose incarnation it advances. An identity is made only where there is nothing
  /// that belongs to one. Errors, all failed_precondition: `data_dir_locked`,
  /// `data_dir_unwritable`, `data_dir_newer`, `data_dir_damaged`, `data_dir_unfinished` after a
  /// restore, a salvage or a joining that was interrupted; the message is a sentence that names the
  /// path.
  [[nodiscard]] static result<std::unique_ptr<data_directory>> open(
      const std::string& path, timestamp now, random_source& random,
      first_start how = first_start::founds);
  /// Whether the node still has to join a cluster: it has its node id, the same after each attempt
  /// that was interrupted, and no cluster id. Until finish_join the next start begins anew.
  [[nodiscard]] bool is_joining() const { return identity_.cluster.is_nil(); }
  /// The node is a member of the cluster from now on, and finds it by `members`. Synced on return.
  /// REQUIRES: is_joining(), the cluster's key is in its file, 1 to known_members_max members.
  /// Errors: failed_precondition `data_dir_unwritable`.
  [[nodiscard]] result<void> finish_join(const cluster_id& cluster,
                                         std::vector<known_member> members);
  static constexpr size_t known_members_max = 100;
  /// There is no cluster to join, so the node is the first of a new one. Synced on return.
  /// REQUIRES: is_joining(). Errors: failed_precondition `data_dir_unwritable`.
  [[nodiscard]] result<void> found_instead(timestamp now, random_source& random);
  /// The same for a node whose data is about to be written by a restore: with a new identity, which
  /// is not on the disk before `finish_restore`, so that nobody takes a part of the data for all of
  /// it. REQUIRES (else failed_precondition `data_dir_not_empty`): the directory is missing or
  /// empty
  [[nodiscard]] static result<std::unique_ptr<data_directory>> begin_restore(
      const std::string& path, timestamp now, random_source& random);
  /// The node's data is whole and synced. Errors: failed_precondition `data_dir_unwritable`.
  [[nodiscard]] result<void> finish_restore();
  /// For tools, of a node that is stopped: takes the lock, and changes nothing else; there is no
  /// identity before read_identity. Errors: not_found `no_data_dir`, failed_precondition
  /// `data_dir_locked`, `data_dir_unwritable`.
  [[nodiscard]] static result<std::unique_ptr<data_directory>> inspect(const std::string& path);
  /// Takes the identity as it is on the disk. Errors: as `open`, and failed_precondition
  /// `data_dir_damaged` when there is none.
  [[nodiscard]] result<void> read_identity();
  ~data_directory();
  data_directory(const data_directory&) = delete;
  data_directory& operator=(const data_directory&) = delete;

  [[nodiscard]] const std::string& path() const { return path_; }
  [[nodiscard]] const node_identity& identity() const { return identity_; }
  /// Whether the node has had a cluster's state: an empty control database is a loss then, and no
  /// reason to found a cluster or to wait for its state.
  [[nodiscard]] bool is_founded() const { return is_founded_; }
  /// Members that have the state for which a node waits that has joined. Empty once is_founded(),
  /// and where the node founds a cluster itself.
  [[nodiscard]] const std::vector<known_member>& first_peers() const { return first_peers_; }
  /// Synced on return. Errors: failed_precondition `data_dir_unwritable`.
  [[nodiscard]] result<void> mark_founded();
  /// The next start counts on from `incarnation` at least: the cluster knows of starts that a
  /// directory from an old snapshot does not. Errors: failed_precondition `data_dir_unwritable`.
  [[nodiscard]] result<void> raise_incarnation(uint64_t incarnation);
  [[nodiscard]] std::string control_path() const { return path_ + "/control"; }
  [[nodiscard]] std::string heartbeats_path() const { return path_ + "/heartbeats"; }
  /// Where a salvage makes the heartbeats that are to come into their place.
  [[nodiscard]] std::string salvaged_path() const { return heartbeats_path() + ".salvaged"; }

  /// Writes a file of mode 0600 that appears whole or not at all, synced; `name` may have a folder
  /// in front.
  [[nodiscard]] result<void> write_secret_file(const std::string& name,
                                               std::string_view content) const;
  [[nodiscard]] result<std::optional<std::string>> read_file(const std::string& name) const;

 private:
  data_directory(std::string path, int lock_fd) : path_(std::move(path)), lock_fd_(lock_fd) {}
  static result<std::unique_ptr<data_directory>> lock(const std::string& path);
  result<void> load_identity(timestamp now, random_source& random, first_start how);
  /// From the text of node.json.
  result<void> take_identity(const std::string& text);
  /// Takes the node id of an attempt that was interrupted, or makes one and keeps it.
  result<void> begin_join(random_source& random);
  [[nodiscard]] result<void> check_finished(first_start how = first_start::founds) const;
  [[nodiscard]] result<void> remove_file(const char* name) const;
  [[nodiscard]] result<void> check_unused() const;
  [[nodiscard]] result<void> write_identity() const;

  std::string path_;
  int lock_fd_;
  node_identity identity_;
  bool is_founded_ = false;
  std::vector<known_member> first_peers_;
};

}  // namespace statushive::cluster
