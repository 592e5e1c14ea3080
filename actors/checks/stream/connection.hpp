#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "actors/checks/running_check.hpp"

namespace statushive::checks {

/// As connect(2) answers.
int connect_to(int fd, const ip_address& address, uint16_t port);

/// A check's TCP connection to the first of several addresses that answers, with TLS or without. It
/// may be closed and opened again, also while it calls its user. On the loop's thread.
class connection final : event_loop::listener {
 public:
  class user {
   public:
    /// It stands, with TLS if the target has that; and again after secure().
    virtual void on_open() = 0;
    virtual void on_bytes(std::string_view bytes) = 0;
    /// Must close it. CURLE_GOT_NOTHING: the peer closed it in order.
    virtual void on_end(CURLcode how) = 0;
    /// Whether on_open() sends.
    [[nodiscard]] virtual bool speaks_first() const { return false; }

   protected:
    ~user() = default;
  };

  enum class ending : uint8_t { ours, theirs, reset };

  /// All outlive it.
  connection(const running_check::surroundings& around, const running_check& check, user& told)
      : around_(around), check_(check), user_(told) {}

  /// `protocols` are for ALPN, in its wire form, and a constant. May call the user before it
  /// returns. REQUIRES: it is closed, and there are addresses.
  void open(const url_target& to, std::vector<ip_address> addresses, bool is_tolerant,
            std::string_view protocols = {});
  /// Turns to TLS.
  void secure();
  /// A failure shows when the answer is read.
  void send(std::string_view bytes);
  /// For running_check::wake.
  void wake();
  /// `theirs` waits a moment for the peer to do it (farewells.hpp). Idempotent.
  void close(ending by);
  /// Of the latest one, without a code.
  [[nodiscard]] transfer_facts& facts() { return facts_; }

 private:
  void on_ready(int fd, bool is_readable, bool is_writable, bool is_failed) override;
  void attempt();
  void look_at_attempt(int fd);
  void on_failed_attempt(int fd, int os_errno);
  void drop(int fd);
  void shake_hands();
  void on_opened();
  void flush();
  void receive();
  void note_tls_error();
  void await(bool is_writing);

  const running_check::surroundings& around_;
  const running_check& check_;
  user& user_;
  uint16_t port_ = 0;
  std::string_view protocols_;
  std::vector<ip_address> untried_;
  std::vector<int> open_;               ///< The oldest first; once connected, that one alone.
  std::optional<bool> awaits_writing_;  ///< What the loop was told about that one.
  transfer_facts facts_;
  tls_session tls_;
  std::string unsent_;
  bool is_reset_ = false;  ///< Sending found it so; the system says it only once.
};

}  // namespace statushive::checks
