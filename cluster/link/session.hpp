#pragma once

#include <array>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "cluster/link/frame.hpp"
#include "cluster/link/greeting.hpp"
#include "cluster/link/link.hpp"
#include "cluster/link/peer_channel.hpp"
#include "cluster/link/tls_stream.hpp"
#include "proto/vocabulary/time.hpp"

namespace statushive::cluster {

struct link_timing {
  std::chrono::milliseconds handshake{3'000};  ///< Until a connection must be one of members.
  std::chrono::milliseconds ping{500};
  std::chrono::milliseconds silence{3'000};  ///< After which a peer counts as lost.
  std::chrono::milliseconds guest_patience{10'000};
  std::chrono::milliseconds retry_min{50};
  /// Whoever does not dial waits for so long until it can be back.
  std::chrono::milliseconds retry_max{1'000};
  uint64_t records_per_key = uint64_t{1} << 22;
};

class session;

/// What sessions ask and tell. Called within session::read, which the owner's session must survive.
class session_owner {
 public:
  virtual ~session_owner() = default;
  /// Who showed the certificate of `peer` wants to be connected. The channel that the session is
  /// to serve from now on, or why not.
  [[nodiscard]] virtual std::variant<std::shared_ptr<peer_channel>, farewell> admit(
      session& by, const greeting& peer) = 0;
  virtual void went_up(session& by, const greeting& peer) = 0;
  virtual void received(session& by, link_stream on, std::string bytes) = 0;
  virtual void writable(session& by, link_stream on) = 0;
  /// The answer goes to session::answer_guest. Nothing, or why the guest is not heard.
  [[nodiscard]] virtual std::optional<farewell> guest_asked(session& by, std::string request) = 0;
};

/// One connection between nodes without socket or clock: TLS, greetings, pings, credit, messages
/// in parts, guests. After each call, write() has what is to be sent. When a call returns false the
/// session has ended; what write() gives then are its last words.
class session {
 public:
  /// `expected` is whom this node dialled, or nothing for an accepted connection. `number` is new
  /// for each session. All references outlive the session.
  session(session_owner& owner, const greeting& self, const link_timing& timing,
          const tls_context& context, std::optional<node_id> expected, uint64_t number,
          steady_time now);

  [[nodiscard]] bool read(std::string_view bytes, steady_time now);
  /// Appends to `out` until it holds `size_max` bytes or a bit more.
  [[nodiscard]] bool write(std::vector<char>& out, size_t size_max);
  [[nodiscard]] bool tick(steady_time now);
  /// This process did not run for a while: that is nobody else's silence.
  void forgive(steady_time now);
  /// Makes the peer answer, or its machine reset the connection. REQUIRES: is_up()
  void ping(steady_time now);
  /// Ends the session.
  void say_bye(down_reason why, const farewell& words);
  /// Ends the session as well.
  void answer_guest(std::string_view answer);

  struct ending {
    down_reason why = down_reason::closed;
    std::string text;
    /// What the peer said, if it is one that can be believed.
    std::optional<farewell_reason> heard = std::nullopt;
    bool is_served_guest = false;
  };
  [[nodiscard]] bool has_ended() const { return stage_ == stage::ended; }
  /// REQUIRES: has_ended()
  [[nodiscard]] const ending& end() const { return *ending_; }

  [[nodiscard]] bool is_up() const { return stage_ == stage::up; }
  [[nodiscard]] bool is_waiting_guest() const { return stage_ == stage::guest_waits; }
  [[nodiscard]] const std::optional<node_id>& expected() const { return expected_; }
  [[nodiscard]] uint64_t number() const { return number_; }
  /// tls_stream::channel_binding if the guest has sent a peer_request, else empty.
  [[nodiscard]] const std::string& peer_binding() const { return peer_binding_; }
  /// tls_stream::is_foreign
  [[nodiscard]] bool is_foreign() const { return tls_.is_foreign(); }
  /// Of the peer, once it was admitted.
  [[nodiscard]] const std::shared_ptr<peer_channel>& channel() const { return channel_; }
  [[nodiscard]] const greeting& peer() const { return peer_; }

 private:
  enum class stage : uint8_t { greets, up, guest_speaks, guest_waits, ended };

  [[nodiscard]] bool finish(down_reason why, std::string text);
  [[nodiscard]] bool refuse(const farewell& words);
  [[nodiscard]] bool begin();
  [[nodiscard]] bool take_frames(steady_time now);
  [[nodiscard]] size_t body_max() const;
  [[nodiscard]] bool take(const frame_header& header, std::string_view body, steady_time now);
  [[nodiscard]] bool take_from_stranger(frame_kind kind, std::string_view body);
  [[nodiscard]] bool take_greeting(std::string_view body);
  [[nodiscard]] bool take_ping(std::string_view body);
  [[nodiscard]] bool take_pong(std::string_view body, steady_time now);
  [[nodiscard]] bool take_credit(link_stream on, std::string_view body);
  [[nodiscard]] bool take_data(link_stream on, bool is_part, std::string_view body);
  [[nodiscard]] bool take_bye(std::string_view body);

  session_owner& owner_;
  const greeting& self_;
  const link_timing& timing_;
  const std::optional<node_id> expected_;
  const uint64_t number_;
  tls_stream tls_;
  stage stage_ = stage::greets;
  bool has_begun_ = false;  ///< The TLS handshake is over.
  steady_time since_;       ///< Opened, or when the guest asked.
  steady_time last_heard_;
  steady_time last_ping_;
  std::chrono::microseconds round_trip_{0};
  std::shared_ptr<peer_channel> channel_;
  greeting peer_;
  std::string peer_binding_;
  std::string incoming_;  ///< Plain bytes that are no whole frame yet.
  std::string control_;   ///< Frames before all others.
  std::string outgoing_;
  std::array<std::string, link_streams> parts_;  ///< Of messages that go on.
  std::optional<ending> ending_;
};

}  // namespace statushive::cluster
