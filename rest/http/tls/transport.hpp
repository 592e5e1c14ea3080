#pragma once

#include <span>

#include <sys/uio.h>

#include "rest/http/tls/tls_identity.hpp"

namespace statushive::http {

/// The bytes of one accepted socket, through TLS where the server has an identity and the client
/// begins with a handshake. That goes on in receive(), as far as the client has come: nothing
/// blocks. Does not own the descriptor. Touched on its worker's thread only.
class transport {
 public:
  /// `identity` may be null.
  transport(int fd, const tls_identity* identity) : fd_(fd), offered_(identity) {}
  ~transport();
  transport(const transport&) = delete;
  transport& operator=(const transport&) = delete;

  /// As recv(2). REQUIRES: room for 64 KiB, so that no whole record is left behind, of which no
  /// event would tell.
  [[nodiscard]] long receive(std::span<char> into);
  /// As sendmsg(2). REQUIRES: after EAGAIN the pieces begin with the same bytes.
  [[nodiscard]] long send(std::span<iovec> pieces);
  /// Tells the client that nothing more comes. False when it is gone.
  [[nodiscard]] bool end_output();

  [[nodiscard]] bool is_encrypted() const { return tls_ != nullptr; }
  /// The handshake goes on, by receive(), when the socket takes more.
  [[nodiscard]] bool awaits_room() const { return awaits_room_; }

 private:
  [[nodiscard]] long outcome_of(int count);

  const int fd_;
  const tls_identity* offered_;  ///< Null from the first byte on.
  ssl_st* tls_ = nullptr;
  bool awaits_room_ = false;
};

/// Whether both ends of the socket have one address, so that its bytes never leave the machine.
[[nodiscard]] bool is_to_itself(int fd);

}  // namespace statushive::http
