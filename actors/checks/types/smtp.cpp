#include "actors/checks/stream/dialogue.hpp"
#include "actors/checks/types/types.hpp"

namespace statushive::checks {
namespace {

/// Up is a server that greets and answers EHLO (RFC 5321, 3.1 and 3.2), and turns to TLS if that is
/// wanted (RFC 3207).
class smtp_check final : public dialogue {
 public:
  explicit smtp_check(order&& given) : dialogue(std::move(given), "SMTP") {}

 private:
  void greet() override {
    hear_reply("220", [this] {
      say("EHLO statushive.invalid\r\n");
      hear_reply("250", [this] { request().starttls && !target().is_tls ? start_tls() : quit(); });
    });
  }

  void start_tls() {
    say("STARTTLS\r\n");
    hear_reply("220", [this] { secure([this] { quit(); }); });
  }

  void quit() { pass("QUIT\r\n"); }

  /// All lines but its last have a hyphen behind the code (4.2.1).
  void hear_reply(std::string_view code, const std::function<void()>& next) {
    hear_line([this, code, next](std::string_view line) {
      if (std::min(line.find_first_not_of("0123456789"), line.size()) != 3)
        return refuse_protocol();
      if (!line.starts_with(code)) return refuse_with(line);
      line.substr(3).starts_with('-') ? hear_reply(code, next) : next();
    });
  }
};

}  // namespace

std::unique_ptr<running_check> make_smtp_check(running_check::order&& given) {
  return std::make_unique<smtp_check>(std::move(given));
}

}  // namespace statushive::checks
