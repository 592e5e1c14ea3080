#include "actors/checks/stream/dialogue.hpp"
#include "actors/checks/types/types.hpp"

namespace statushive::checks {
namespace {

/// Up is a PONG, or without a password the demand for one. Errors such as LOADING are down (Redis'
/// "serialization protocol specification", and its page of AUTH).
class redis_check final : public dialogue {
 public:
  explicit redis_check(order&& given) : dialogue(std::move(given), "Redis") {}

 private:
  static std::string command(std::initializer_list<std::string_view> words) {
    auto text = '*' + std::to_string(words.size()) + "\r\n";
    for (const auto word : words)
      text.append('$' + std::to_string(word.size()) + "\r\n").append(word).append("\r\n");
    return text;
  }

  void greet() override {
    const auto& asked = request();
    if (asked.password.empty()) return ping();
    say(asked.username.empty() ? command({"AUTH", asked.password})
                               : command({"AUTH", asked.username, asked.password}));
    hear_line([this](std::string_view line) {
      if (line == "+OK") return ping();
      if (line.starts_with("-ERR max number")) return refuse_with(line.substr(1));
      // Its other words may quote the password.
      line.starts_with('-') ? refuse(failure_reason::login_refused) : refuse_protocol();
    });
  }

  void ping() {
    say(command({"PING"}));
    hear_line([this](std::string_view line) {
      if (line == "+PONG" || line.starts_with("-NOAUTH")) return pass(command({"QUIT"}));
      line.starts_with('-') ? refuse_with(line.substr(1)) : refuse_protocol();
    });
  }
};

}  // namespace

std::unique_ptr<running_check> make_redis_check(running_check::order&& given) {
  return std::make_unique<redis_check>(std::move(given));
}

}  // namespace statushive::checks
