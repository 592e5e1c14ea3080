#include "actors/checks/stream/dialogue.hpp"
#include "actors/checks/types/types.hpp"
#include "proto/vocabulary/text.hpp"

namespace statushive::checks {
namespace {

/// Up is a server whose greeting is no BYE (RFC 9051, 7.1), and that turns to TLS if that is wanted
/// (6.2.1).
class imap_check final : public dialogue {
 public:
  explicit imap_check(order&& given) : dialogue(std::move(given), "IMAP") {}

 private:
  void greet() override {
    hear_line([this](std::string_view line) {
      const auto words = ascii_lower(line);
      if (words.starts_with("* bye")) return refuse_with(line.substr(2));
      if (!words.starts_with("* ok") && !words.starts_with("* preauth")) return refuse_protocol();
      if (!request().starttls || target().is_tls) return log_out();
      say("a STARTTLS\r\n");
      hear_consent();
    });
  }

  void hear_consent() {
    hear_line([this](std::string_view line) {
      if (line.starts_with('*')) return hear_consent();
      ascii_lower(line).starts_with("a ok") ? secure([this] { log_out(); }) : refuse_with(line);
    });
  }

  void log_out() { pass("z LOGOUT\r\n"); }
};

}  // namespace

std::unique_ptr<running_check> make_imap_check(running_check::order&& given) {
  return std::make_unique<imap_check>(std::move(given));
}

}  // namespace statushive::checks
