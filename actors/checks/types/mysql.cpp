#include <algorithm>
#include <array>

#include "actors/checks/stream/dialogue.hpp"
#include "actors/checks/types/types.hpp"

namespace statushive::checks {
namespace {

/// Up is a server that greets and judges a login (MySQL's "Client/Server Protocol", "Connection
/// Phase"). To leave after the greeting would count towards max_connect_errors, and get this
/// machine locked out.
class mysql_check final : public dialogue {
 public:
  explicit mysql_check(order&& given) : dialogue(std::move(given), "MySQL") {}

 private:
  static constexpr char error_packet = '\xff';
  static constexpr char other_method = '\xfe';

  void send(const std::string& payload) {
    say(std::string{static_cast<char>(payload.size()), 0, 0, ++sequence_} + payload);
  }

  void hear_packet(const step& next) {
    hear_bytes(4, [this, next](std::string_view head) {
      sequence_ = head[3];
      hear_bytes(from_big_endian(std::string{head[2], head[1], head[0]}), next);
    });
  }

  void greet() override {
    hear_packet([this](std::string_view greeting) {
      if (greeting.starts_with(error_packet)) return judge_error(greeting);
      if (!greeting.starts_with('\x0a')) return refuse_protocol();
      // LONG_PASSWORD, PROTOCOL_41, SECURE_CONNECTION, PLUGIN_AUTH; packets of 16 MiB; utf8.
      std::string login{1, '\x82', 8, 0, 0, 0, 0, 1, 33};
      login.resize(32);
      send(login + "statushive" + '\0' + '\0' + "mysql_native_password" + '\0');
      hear_verdict();
    });
  }

  void hear_verdict() {
    hear_packet([this](std::string_view verdict) {
      if (verdict.starts_with(error_packet)) return judge_error(verdict);
      if (!verdict.starts_with(other_method)) return pass(std::string{1, 0, 0, 0, 1});  // COM_QUIT
      send({});
      hear_verdict();
    });
  }

  void judge_error(std::string_view packet) {
    // Who only does not want us is at work: user, host, method, no password, no TLS.
    constexpr std::array<size_t, 5> denials{1045, 1130, 1251, 1698, 3159};
    if (packet.size() < 9) return refuse_protocol();
    if (std::ranges::count(denials, from_big_endian(std::string{packet[2], packet[1]})) != 0)
      return pass();
    refuse_with(packet.substr(packet[3] == '#' ? 9 : 3));
  }

  char sequence_ = 0;
};

}  // namespace

std::unique_ptr<running_check> make_mysql_check(running_check::order&& given) {
  return std::make_unique<mysql_check>(std::move(given));
}

}  // namespace statushive::checks
