#include "cluster/link/session.hpp"

#include <utility>

#include "cluster/link/little_endian.hpp"

namespace statushive::cluster {
namespace {

/// Of pongs that the peer asked for and does not read.
constexpr size_t control_bytes_max = tls_record_bytes;

uint64_t microseconds_of(steady_time moment) {
  return static_cast<uint64_t>(
      std::chrono::duration_cast<std::chrono::microseconds>(moment.time_since_epoch()).count());
}

}  // namespace

session::session(session_owner& owner, const greeting& self, const link_timing& timing,
                 const tls_context& context, std::optional<node_id> expected, uint64_t number,
                 steady_time now)
    : owner_(owner),
      self_(self),
      timing_(timing),
      expected_(expected),
      number_(number),
      tls_(context, expected ? tls_stream::side::dials : tls_stream::side::accepts,
           timing.records_per_key),
      since_(now),
      last_heard_(now),
      last_ping_(now) {}

bool session::finish(down_reason why, std::string text) {
  if (stage_ != stage::ended) ending_ = {why, std::move(text)};
  stage_ = stage::ended;
  return false;
}

bool session::refuse(const farewell& words) {
  control_ += make_frame(frame_kind::bye, encode(words));
  return finish(down_reason::protocol_error, words.text);
}

void session::say_bye(down_reason why, const farewell& words) {
  if (stage_ == stage::ended) return;
  if (has_begun_) control_ += make_frame(frame_kind::bye, encode(words));
  (void)finish(why, words.text);
}

void session::answer_guest(std::string_view answer) {
  if (stage_ != stage::guest_waits) return;
  control_ += make_frame(frame_kind::guest_answer, answer);
  (void)finish(down_reason::closed, "answered");
  ending_->is_served_guest = true;
}

void session::forgive(steady_time now) {
  last_heard_ = now;
  since_ = now;
}

bool session::read(std::string_view bytes, steady_time now) {
  if (stage_ == stage::ended) return false;
  last_heard_ = now;
  if (channel_) channel_->note(now);
  if (!tls_.read(bytes, incoming_)) {
    // What came with the end counts: a refusal, or the goodbye.
    if (has_begun_ && !take_frames(now)) return false;
    return finish(stage_ == stage::up ? down_reason::closed : down_reason::protocol_error,
                  tls_.failure());
  }
  if (tls_.is_established() && !has_begun_) {
    has_begun_ = true;
    if (!begin()) return false;
  }
  return take_frames(now);
}

bool session::begin() {
  if (!expected_) {
    if (tls_.is_guest()) stage_ = stage::guest_speaks;
    return true;
  }
  if (!tls_.is_peer(self_.cluster, *expected_)) {
    return finish(down_reason::protocol_error,
                  "its certificate does not name node " + expected_->str());
  }
  control_ += make_frame(frame_kind::hello, encode(self_));
  return true;
}

size_t session::body_max() const {
  return stage_ == stage::guest_speaks ? guest_request_max : frame_body_max;
}

bool session::take_frames(steady_time now) {
  std::string_view in(incoming_);
  while (true) {
    const auto header = read_header(in);
    if (!header) return finish(down_reason::protocol_error, "it speaks another version of frames");
    if (!*header) break;
    if ((*header)->length > body_max()) {
      return finish(down_reason::protocol_error, "a frame is too long");
    }
    const auto size = frame_header::size + (*header)->length;
    if (in.size() < size) break;
    if (!take(**header, in.substr(frame_header::size, (*header)->length), now)) return false;
    in.remove_prefix(size);
  }
  incoming_.erase(0, incoming_.size() - in.size());
  return true;
}

bool session::take(const frame_header& header, std::string_view body, steady_time now) {
  if (stage_ != stage::up) return take_from_stranger(header.kind, body);
  const auto on = static_cast<link_stream>(header.stream);
  const auto is_for_stream = header.kind == frame_kind::credit || header.kind == frame_kind::data;
  if (is_for_stream && header.stream >= link_streams) {
    return finish(down_reason::protocol_error, "there is no such stream");
  }
  switch (header.kind) {
    case frame_kind::ping: return take_ping(body);
    case frame_kind::pong: return take_pong(body, now);
    case frame_kind::credit: return take_credit(on, body);
    case frame_kind::data: return take_data(on, (header.flags & frame_header::more) != 0, body);
    case frame_kind::bye: return take_bye(body);
    case frame_kind::hello:
    case frame_kind::welcome:
    case frame_kind::guest_request:
    case frame_kind::peer_request:
    case frame_kind::guest_answer:
      return finish(down_reason::protocol_error, "a frame out of place");
  }
  return true;  // A kind of a newer build.
}

bool session::take_from_stranger(frame_kind kind, std::string_view body) {
  const bool is_request = kind == frame_kind::guest_request || kind == frame_kind::peer_request;
  if (stage_ == stage::guest_speaks && is_request) {
    if (kind == frame_kind::peer_request) {
      peer_binding_ = tls_.channel_binding();
      if (peer_binding_.empty()) return finish(down_reason::protocol_error, "TLS exports no key");
    }
    stage_ = stage::guest_waits;
    since_ = last_heard_;
    const auto refusal = owner_.guest_asked(*this, std::string(body));
    return !refusal || refuse(*refusal);
  }
  if (stage_ == stage::greets) {
    if (kind == (expected_ ? frame_kind::welcome : frame_kind::hello)) return take_greeting(body);
    // Whom this node dialled has shown its certificate.
    if (expected_ && kind == frame_kind::bye) return take_bye(body);
  }
  return finish(down_reason::protocol_error, "a frame out of place");
}

bool session::take_greeting(std::string_view body) {
  const auto peer = decode_greeting(body);
  if (!peer) return refuse({farewell_reason::refused, "the greeting is malformed"});
  if (peer->protocol_version == 0) {
    return refuse({farewell_reason::refused, "the protocol has no such version"});
  }
  if (peer->cluster != self_.cluster) {
    return refuse({farewell_reason::refused, "this is a node of another cluster"});
  }
  if ((expected_ && peer->node != *expected_) || !tls_.is_peer(peer->cluster, peer->node)) {
    return refuse(
        {farewell_reason::refused, "the certificate does not name node " + peer->node.str()});
  }
  peer_ = *peer;
  auto admission = owner_.admit(*this, *peer);
  if (const auto* refusal = std::get_if<farewell>(&admission)) return refuse(*refusal);
  channel_ = std::get<std::shared_ptr<peer_channel>>(std::move(admission));
  channel_->open(*peer, number_);
  channel_->note(last_heard_);
  if (!expected_) control_ += make_frame(frame_kind::welcome, encode(self_));
  stage_ = stage::up;
  owner_.went_up(*this, *peer);
  return true;
}

bool session::take_ping(std::string_view body) {
  if (control_.size() > control_bytes_max) {
    return finish(down_reason::protocol_error, "it sends pings and reads no answers");
  }
  auto in = body;
  const auto sent = take_little_endian<uint64_t>(in);
  const auto last_trip = take_little_endian<uint64_t>(in);
  if (!sent || !last_trip) return finish(down_reason::protocol_error, "a ping is too short");
  channel_->note(std::chrono::microseconds(*last_trip));
  std::string answer;
  append_little_endian(answer, *sent);
  control_ += make_frame(frame_kind::pong, answer);
  return true;
}

bool session::take_pong(std::string_view body, steady_time now) {
  const auto sent = take_little_endian<uint64_t>(body);
  const auto present = microseconds_of(now);
  if (!sent || *sent > present) return finish(down_reason::protocol_error, "no such ping");
  round_trip_ = std::chrono::microseconds(present - *sent);
  channel_->note(round_trip_);
  return true;
}

bool session::take_credit(link_stream on, std::string_view body) {
  const auto bytes = take_little_endian<uint32_t>(body);
  const auto outcome =
      bytes ? channel_->credit(on, *bytes) : peer_channel::credit_outcome::too_much;
  if (outcome == peer_channel::credit_outcome::too_much) {
    return finish(down_reason::protocol_error, "it gives credit for what was not sent");
  }
  if (outcome == peer_channel::credit_outcome::writable_again) owner_.writable(*this, on);
  return true;
}

bool session::take_data(link_stream on, bool is_part, std::string_view body) {
  auto& parts = parts_[static_cast<size_t>(on)];
  if (parts.size() + body.size() > link_message_bytes_max) {
    return finish(down_reason::protocol_error, "a message is too long");
  }
  parts.append(body);
  if (is_part) return true;
  auto message = std::exchange(parts, {});
  if (!channel_->take_in(on, message.size())) {
    return finish(down_reason::protocol_error, "it sends more than it has credit for");
  }
  owner_.received(*this, on, std::move(message));
  return true;
}

bool session::take_bye(std::string_view body) {
  const auto words = decode_farewell(body);
  if (!words) return finish(down_reason::protocol_error, "the goodbye is malformed");
  const auto why = words->reason == farewell_reason::removed    ? down_reason::removed
                   : words->reason == farewell_reason::stopping ? down_reason::stopping
                                                                : down_reason::closed;
  (void)finish(why, "the other node says: " + words->text);
  ending_->heard = words->reason;
  return false;
}

bool session::write(std::vector<char>& out, size_t size_max) {
  tls_.take_output(out);
  while (has_begun_ && out.size() < size_max) {
    outgoing_.clear();
    outgoing_.swap(control_);
    if (stage_ == stage::up) channel_->take_frames(outgoing_, tls_record_bytes);
    if (outgoing_.empty()) break;
    if (!tls_.write(outgoing_)) return finish(down_reason::protocol_error, tls_.failure());
    tls_.take_output(out);
  }
  return stage_ != stage::ended;
}

bool session::tick(steady_time now) {
  switch (stage_) {
    case stage::greets:
    case stage::guest_speaks:
      return now - since_ < timing_.handshake ||
             finish(down_reason::silent, "it did not say who it is in time");
    case stage::guest_waits:
      return now - since_ < timing_.guest_patience ||
             refuse({farewell_reason::refused, "the cluster did not answer in time"});
    case stage::up: break;
    case stage::ended: return false;
  }
  if (now - last_heard_ >= timing_.silence) {
    return finish(down_reason::silent, "nothing came from it for too long");
  }
  channel_->settle_credit();
  // One side's pings show both that the other is there.
  if (expected_ && now - last_ping_ >= timing_.ping) ping(now);
  return true;
}

void session::ping(steady_time now) {
  last_ping_ = now;
  std::string body;
  append_little_endian(body, microseconds_of(now));
  append_little_endian(body, static_cast<uint64_t>(round_trip_.count()));
  control_ += make_frame(frame_kind::ping, body);
}

}  // namespace statushive::cluster
