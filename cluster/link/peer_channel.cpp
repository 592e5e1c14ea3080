#include "cluster/link/peer_channel.hpp"

#include <algorithm>
#include <utility>

#include "cluster/link/frame.hpp"
#include "cluster/link/little_endian.hpp"

namespace statushive::cluster {
namespace {

constexpr size_t credit_frame_bytes = frame_header::size + 4;

/// Small messages take memory, too.
constexpr size_t cost_of(size_t message_bytes) {
  return message_bytes + frame_header::size;
}

}  // namespace

peer_channel::sending peer_channel::send(link_stream on, std::string bytes) {
  if (bytes.size() > link_message_bytes_max) return {send_outcome::too_large};
  const std::lock_guard guard(mutex_);
  if (!is_up_) return {send_outcome::not_connected};
  auto& to = lanes_[static_cast<size_t>(on)];
  const auto cost = cost_of(bytes.size());
  // One message always fits, however small the window.
  if (to.outstanding != 0 && to.outstanding + cost > to.window) {
    to.was_refused = true;
    ++refused_;
    return {send_outcome::no_credit};
  }
  to.outstanding += cost;
  to.queue.push_back(std::move(bytes));
  return {send_outcome::accepted, !std::exchange(is_woken_, true)};
}

bool peer_channel::consumed(const message_origin& from, link_stream on, size_t bytes) {
  const std::lock_guard guard(mutex_);
  if (!is_up_ || from.connection != connection_) return false;
  const auto stream = static_cast<size_t>(on);
  auto& of = lanes_[stream];
  of.consumed = std::min(of.held, of.consumed + cost_of(bytes));
  return owes_credit(stream) && !std::exchange(is_woken_, true);
}

bool peer_channel::owes_credit(size_t stream) const {
  const auto& of = lanes_[stream];
  return of.consumed != 0 && (should_settle_ || of.consumed >= link_windows[stream] / 4);
}

link::peer_statistics peer_channel::statistics() const {
  link::peer_statistics now;
  now.id = peer_;
  if (const auto heard = last_heard_.load(); heard != 0) {
    now.last_heard = steady_time(steady_time::duration(heard));
  }
  now.round_trip = std::chrono::microseconds(round_trip_us_);
  const std::lock_guard guard(mutex_);
  now.is_up = is_up_;
  now.incarnation = incarnation_;
  now.feature_level = feature_level_;
  now.sent_bytes = sent_bytes_;
  now.received_bytes = received_bytes_;
  now.refused = refused_;
  now.duplicate_at = duplicate_at_;
  now.refuses_as_duplicate = refuses_as_duplicate_;
  now.is_displaced = is_displaced_ && !is_up_;
  for (size_t i = 0; i < link_streams; ++i)
    now.outstanding_bytes[i] = lanes_[i].outstanding;
  return now;
}

void peer_channel::set_duplicate_at(std::string address) {
  const std::lock_guard guard(mutex_);
  duplicate_at_ = std::move(address);
}

void peer_channel::set_refuses_as_duplicate(bool does) {
  const std::lock_guard guard(mutex_);
  refuses_as_duplicate_ = does;
}

void peer_channel::open(const greeting& peer, uint64_t connection) {
  const std::lock_guard guard(mutex_);
  lanes_ = {};
  for (size_t i = 0; i < link_streams; ++i) {
    lanes_[i].window = std::min(peer.windows[i], link_windows[i]);
  }
  connection_ = connection;
  incarnation_ = peer.incarnation;
  feature_level_ = peer.feature_level;
  is_up_ = true;
  is_woken_ = false;
  should_settle_ = false;
}

bool peer_channel::close(uint64_t connection) {
  const std::lock_guard guard(mutex_);
  if (!is_up_ || connection_ != connection) return false;
  is_up_ = false;
  lanes_ = {};
  return true;
}

void peer_channel::take_frames(std::string& out, size_t size_max) {
  const std::lock_guard guard(mutex_);
  is_woken_ = false;
  for (size_t i = 0; i < link_streams; ++i) {
    if (!owes_credit(i)) continue;
    if (out.size() + credit_frame_bytes > size_max) return;
    append(out, {4, frame_kind::credit, static_cast<uint8_t>(i)});
    append_little_endian(out, static_cast<uint32_t>(lanes_[i].consumed));
    lanes_[i].held -= lanes_[i].consumed;
    lanes_[i].consumed = 0;
  }
  should_settle_ = false;
  for (size_t i = 0; i < link_streams; ++i) {
    auto& from = lanes_[i];
    while (!from.queue.empty()) {
      if (out.size() + frame_header::size >= size_max) return;
      const auto& message = from.queue.front();
      const auto left = message.size() - from.written;
      const auto part = std::min(left, size_max - out.size() - frame_header::size);
      const uint8_t flags = part < left ? frame_header::more : 0;
      append(out, {static_cast<uint32_t>(part), frame_kind::data, static_cast<uint8_t>(i), flags});
      out.append(message, from.written, part);
      sent_bytes_ += part;
      from.written += part;
      if (part < left) return;
      from.written = 0;
      from.queue.pop_front();
    }
  }
}

void peer_channel::settle_credit() {
  const std::lock_guard guard(mutex_);
  should_settle_ = true;
}

peer_channel::credit_outcome peer_channel::credit(link_stream on, size_t bytes) {
  const std::lock_guard guard(mutex_);
  auto& to = lanes_[static_cast<size_t>(on)];
  if (bytes > to.outstanding) return credit_outcome::too_much;
  to.outstanding -= bytes;
  if (!to.was_refused || to.outstanding > to.window / 2) return credit_outcome::taken;
  to.was_refused = false;
  return credit_outcome::writable_again;
}

bool peer_channel::take_in(link_stream on, size_t bytes) {
  const std::lock_guard guard(mutex_);
  auto& of = lanes_[static_cast<size_t>(on)];
  received_bytes_ += bytes;
  const auto is_alone = of.held == 0;
  of.held += cost_of(bytes);
  return is_alone || of.held <= link_windows[static_cast<size_t>(on)];
}

}  // namespace statushive::cluster
