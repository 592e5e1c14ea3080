#include "actors/checks/stream/dialogue.hpp"
#include "actors/checks/types/types.hpp"
#include "proto/vocabulary/random.hpp"

namespace statushive::checks {
namespace {

/// Up is a broker that accepts the connection, or without a username demands a login
/// (MQTT 3.1.1, 3.1 and 3.2).
class mqtt_check final : public dialogue {
 public:
  explicit mqtt_check(order&& given) : dialogue(std::move(given), "MQTT") {}

 private:
  static std::string counted(const std::string& text) { return big_endian(text.size(), 2) + text; }

  void greet() override {
    const auto& asked = request();
    const bool has_user = !asked.username.empty();
    const bool has_password = has_user && !asked.password.empty();
    constexpr size_t clean_session = 2;
    const auto flags = clean_session | (has_user ? 0x80U : 0) | (has_password ? 0x40U : 0);
    // A second client with the same id would push the first out (3.1.4).
    uint32_t number = 0;
    system_random().fill({reinterpret_cast<uint8_t*>(&number), sizeof number});
    const auto id = "statushive" + std::to_string(number);
    const auto body = counted("MQTT") + '\4' + big_endian(flags, 1) + big_endian(60, 2) +
                      counted(id) + (has_user ? counted(asked.username) : "") +
                      (has_password ? counted(asked.password) : "");
    std::string head = "\x10";
    for (auto left = body.size(); left > 0; left >>= 7)
      head += static_cast<char>((left & 0x7f) | (left > 0x7f ? 0x80 : 0));
    say(head + body);
    hear_bytes(4, [this, has_user](std::string_view answer) {
      if (!answer.starts_with("\x20\x02")) return refuse_protocol();
      const auto code = from_big_endian(answer.substr(3));
      if (code == 0) return pass(std::string{'\xe0', 0});
      if (code == 4 || code == 5) return has_user ? refuse(failure_reason::login_refused) : pass();
      refuse_with(code == 3 ? "server unavailable" : "return code " + std::to_string(code));
    });
  }
};

}  // namespace

std::unique_ptr<running_check> make_mqtt_check(running_check::order&& given) {
  return std::make_unique<mqtt_check>(std::move(given));
}

}  // namespace statushive::checks
