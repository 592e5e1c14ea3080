#include "actors/checks/stream/dialogue.hpp"
#include "actors/checks/types/types.hpp"

namespace statushive::checks {
namespace {

/// Up is a server that names version 2 of the protocol, perhaps after other lines (RFC 4253, 4.2
/// and 5.1).
class ssh_check final : public dialogue {
 public:
  explicit ssh_check(order&& given) : dialogue(std::move(given), "SSH") {}

 private:
  void greet() override {
    say("SSH-2.0-StatusHive\r\n");
    hear_version();
  }

  void hear_version() {
    hear_line([this](std::string_view line) {
      has_spoken_ = true;
      if (!line.starts_with("SSH-")) return hear_version();
      line.starts_with("SSH-2.0-") || line.starts_with("SSH-1.99-") ? pass() : refuse_protocol();
    });
  }

  void on_end(CURLcode how) override { has_spoken_ ? refuse_protocol() : dialogue::on_end(how); }

  bool has_spoken_ = false;
};

}  // namespace

std::unique_ptr<running_check> make_ssh_check(running_check::order&& given) {
  return std::make_unique<ssh_check>(std::move(given));
}

}  // namespace statushive::checks
