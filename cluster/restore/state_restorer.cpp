#include "cluster/restore/state_restorer.hpp"

#include <algorithm>

#include "cluster/consensus/consensus.hpp"
#include "proto/model/command.hpp"
#include "proto/model/member.hpp"
#include "proto/model/shard.hpp"
#include "storage/store/keys.hpp"
#include "storage/store/row_check.hpp"

namespace statushive::cluster {
namespace {

using storage::table;

constexpr size_t batch_bytes_max = 1 << 20;

/// The key of a row without its generation.
std::string row_key(table rows, std::string_view key) {
  return std::string(1, static_cast<char>(rows)).append(key);
}

/// Who is, was or may become a member of the old cluster is nothing to the new one, whose
/// certificates are its own, too.
bool is_about_members(std::string_view key) {
  const auto rows = static_cast<table>(key.front());
  return rows == table::members || rows == table::join_tokens || rows == table::removed_members ||
         key == row_key(table::meta, storage::meta_key(storage::meta_row::authority));
}

}  // namespace

result<std::unique_ptr<state_restorer>> state_restorer::open(const data_directory& directory,
                                                             const storage::environment& env) {
  auto log = storage::open_control_database(directory.control_path(), env);
  if (!log) return log.failure();
  if (auto recovered = (*log)->recover(); !recovered) return recovered.failure();
  return std::unique_ptr<state_restorer>(new state_restorer(directory.identity(), std::move(*log)));
}

result<void> state_restorer::put(std::string_view key, std::string_view value) {
  if (auto sound = storage::check_row(key, value); !sound) return sound;
  if (is_about_members(key)) return {};
  if (key == row_key(table::meta, storage::meta_key(storage::meta_row::next_monitor_number))) {
    const auto number = storage::decode_u32(value);
    if (!number) return number.failure();
    next_number_ = monitor_number(*number);
  }
  const auto row = adopted(key, value);
  if (!row) return row.failure();
  put_row(key, *row);
  return batch_bytes_ < batch_bytes_max ? result<void>() : write();
}

result<std::string> state_restorer::adopted(std::string_view key, std::string_view value) const {
  if (key == row_key(table::meta, storage::meta_key(storage::meta_row::cluster_id))) {
    return std::string(self_.cluster.raw());
  }
  if (const auto rows = static_cast<table>(key.front()); rows != table::shards)
    return resealing_ != nullptr ? resealing_->of(rows, key.substr(1), value) : std::string(value);
  auto shard = decode<statushive::shard>(value);
  if (!shard) return shard.failure();
  shard->owner = self_.node;
  shard->epoch = epoch(shard->epoch.value() + 1);
  shard->replicas = {self_.node};
  shard->in_sync = {self_.node};
  return encode(*shard);
}

void state_restorer::put_row(std::string_view key, std::string_view value) {
  auto full = std::string(1, static_cast<char>(storage::first_generation.value())).append(key);
  batch_bytes_ += full.size() + value.size();
  batch_.operations.push_back({std::move(full), std::string(value)});
}

result<void> state_restorer::write() {
  batch_bytes_ = 0;
  // The mark that counts is written when everything is there.
  return log_->apply(std::exchange(batch_, {}), {});
}

result<void> state_restorer::finish(const storage::archive_head& head, monitor_number next_number) {
  if (next_number > next_number_) {
    put_row(row_key(table::meta, storage::meta_key(storage::meta_row::next_monitor_number)),
            storage::encode_u32(next_number.value()));
  }
  // The node says the rest of itself when it starts.
  member self;
  self.id = self_.node;
  self.name = "node-" + self_.node.str();
  self.feature_level = feature_level;
  put_row(row_key(table::members, storage::member_key(self.id)), encode(self));
  const char live = static_cast<char>(storage::first_generation.value());
  batch_.operations.push_back({std::string(storage::live_generation_key), std::string(1, live)});
  if (auto written = write(); !written) return written;
  storage::applied_mark mark;
  mark.index = head.state_index;
  mark.term = head.state_term;
  mark.configuration_index = head.state_index;
  mark.configuration = sole_member_configuration(self_.node);
  return log_->begin_behind(mark, {head.state_term, 0});
}

}  // namespace statushive::cluster
