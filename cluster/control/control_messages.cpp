#include "cluster/control/control_messages.hpp"

#include <algorithm>
#include <chrono>

#include "control.pb.h"

namespace statushive::cluster {
namespace {

template <class Message>
result<Message> parsed(std::string_view bytes, std::string_view what) {
  Message message;
  if (!message.ParseFromArray(bytes.data(), static_cast<int>(bytes.size()))) return corrupt(what);
  return message;
}

v1::Voting to_pb(std::optional<voting> role) {
  if (!role) return v1::VOTING_UNSPECIFIED;
  return *role == voting::voter ? v1::VOTING_VOTER : v1::VOTING_LEARNER;
}

/// Whatever else a newer build may say is no part of the consensus that this one knows.
std::optional<voting> from_pb(v1::Voting role) {
  switch (role) {
    case v1::VOTING_VOTER: return voting::voter;
    case v1::VOTING_LEARNER: return voting::learner;
    default: return {};
  }
}

/// A length of time from another node, which may have sent any number.
std::chrono::milliseconds bounded_age(uint64_t ms) {
  constexpr uint64_t age_max = std::chrono::milliseconds(std::chrono::years(100)).count();
  return std::chrono::milliseconds(std::min(ms, age_max));
}

}  // namespace

std::string encode(const committed& value) {
  v1::Decided message;
  message.set_index(value.index);
  message.set_outcome(value.answer);
  return message.SerializeAsString();
}

result<committed> decode_committed(std::string_view bytes) {
  auto message = parsed<v1::Decided>(bytes, "the leader's answer to a command");
  if (!message) return message.failure();
  if (message->index() == 0) return corrupt("the leader's answer to a command");
  return committed{message->index(), std::move(*message->mutable_outcome())};
}

std::string encode_read_index(uint64_t index) {
  v1::ReadIndex message;
  message.set_index(index);
  return message.SerializeAsString();
}

result<uint64_t> decode_read_index(std::string_view bytes) {
  const auto message = parsed<v1::ReadIndex>(bytes, "the leader's read index");
  if (!message) return message.failure();
  return message->index();
}

std::string encode_transfer(node_id to) {
  v1::TransferLeadership message;
  message.set_to(to.value());
  return message.SerializeAsString();
}

result<node_id> decode_transfer(std::string_view bytes) {
  const auto message = parsed<v1::TransferLeadership>(bytes, "the transfer of the leadership");
  if (!message) return message.failure();
  return node_id(message->to());
}

std::string encode(const cluster_view& value) {
  v1::ClusterView message;
  message.set_seen_by(value.seen_by.value());
  message.set_leader(value.leader.value());
  message.set_term(value.term);
  message.set_commit_index(value.commit_index);
  for (const auto& one : value.members) {
    auto& seen = *message.add_members();
    seen.set_id(one.id.value());
    seen.set_is_up(one.is_up);
    if (one.last_heard) seen.set_last_heard_ms(static_cast<uint64_t>(one.last_heard->count()));
    seen.set_voting(to_pb(one.role));
    if (one.match_index) seen.set_match_index(*one.match_index);
    seen.set_troubles(encode(one.troubles));
  }
  return message.SerializeAsString();
}

result<cluster_view> decode_cluster_view(std::string_view bytes) {
  const auto message = parsed<v1::ClusterView>(bytes, "the leader's view of the cluster");
  if (!message) return message.failure();
  cluster_view view{node_id(message->seen_by()),
                    node_id(message->leader()),
                    message->term(),
                    message->commit_index(),
                    {}};
  for (const auto& seen : message->members()) {
    member_sight one;
    one.id = node_id(seen.id());
    one.is_up = seen.is_up();
    if (seen.has_last_heard_ms()) one.last_heard = bounded_age(seen.last_heard_ms());
    one.role = from_pb(seen.voting());
    if (seen.has_match_index()) one.match_index = seen.match_index();
    if (auto troubles = decode_node_troubles(seen.troubles())) one.troubles = *std::move(troubles);
    view.members.push_back(std::move(one));
  }
  return view;
}

}  // namespace statushive::cluster
