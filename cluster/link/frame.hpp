#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "proto/vocabulary/result.hpp"

namespace statushive::cluster {

// What goes through the TLS connection between two nodes. Every frame is a header of 8 bytes and a
// body:
//
//   u32 length of the body, little endian | u8 version (1) | u8 kind | u8 stream | u8 flags
//
// Members offer and choose the ALPN protocol `statushive-link`, show each other certificates, and
// begin with hello and welcome. Whoever dials with `statushive-join` instead is a guest: it needs
// no certificate, sends one guest_request, and gets one guest_answer, or a bye that says why not;
// then the connection ends. A guest that sends a peer_request instead proves within it who it is,
// bound to this connection (cluster/peers).

/// On the wire; never renumber.
enum class frame_kind : uint8_t {
  hello = 1,    ///< Who dialled says who it is: pb::LinkGreeting.
  welcome = 2,  ///< And so does the other, which makes the connection one of members.
  ping = 3,     ///< u64 that the pong repeats, u64 microseconds that the last round trip took.
  pong = 4,
  credit = 5,  ///< u32 bytes of the stream that the receiver is done with.
  data = 6,    ///< A message of the stream or, with the flag `more`, a part of one.
  bye = 7,     ///< pb::LinkFarewell. The connection ends.
  guest_request = 8,
  guest_answer = 9,
  peer_request = 10,  ///< Answered with a guest_answer.
};

struct frame_header {
  static constexpr size_t size = 8;
  static constexpr uint8_t version = 1;
  static constexpr uint8_t more = 1;  ///< Flag: the message goes on in the stream's next frame.

  uint32_t length = 0;  ///< Of the body.
  frame_kind kind = frame_kind::hello;
  uint8_t stream = 0;
  uint8_t flags = 0;
};

inline constexpr size_t tls_record_bytes = 16'384;  ///< At most (RFC 8446, 5.1).
/// Longest body between members: a frame fits into one TLS record, and what is urgent waits for at
/// most one.
inline constexpr size_t frame_body_max = tls_record_bytes - frame_header::size;
inline constexpr size_t guest_request_max = 16U << 10;
inline constexpr size_t guest_answer_max = 256U << 10;

inline constexpr std::string_view member_protocol = "statushive-link";
inline constexpr std::string_view guest_protocol = "statushive-join";

void append(std::string& out, const frame_header& header);
/// Header and body. REQUIRES: a body of less than 4 GiB.
[[nodiscard]] std::string make_frame(frame_kind kind, std::string_view body);

/// The header at the front of `bytes`; nothing while there are fewer than frame_header::size.
/// Errors: corruption when the version is another one.
[[nodiscard]] result<std::optional<frame_header>> read_header(std::string_view bytes);

}  // namespace statushive::cluster
