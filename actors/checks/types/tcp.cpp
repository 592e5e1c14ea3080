#include "actors/checks/stream/dialogue.hpp"
#include "actors/checks/stream/text_search.hpp"
#include "actors/checks/types/types.hpp"

namespace statushive::checks {
namespace {

/// Of the types tcp and tls. Up is a connection that stands, takes `send`, and brings `expect`
/// within body_bytes_max. What the target sends is never repeated: it may be a secret, and need not
/// be text.
class tcp_check final : public dialogue {
 public:
  explicit tcp_check(order&& given) : dialogue(std::move(given), "TCP") {}

 private:
  void greet() override {
    say(request().send);
    if (request().expect.empty()) pass();
  }

  void on_bytes(std::string_view bytes) override {
    received_ += bytes.size();
    expected_.look_through(bytes);
    if (expected_.is_found()) return pass();
    if (received_ >= request().body_bytes_max) refuse(failure_reason::keyword_missing);
  }

  void on_end(CURLcode how) override {
    received_ == 0 ? dialogue::on_end(how) : refuse(failure_reason::keyword_missing);
  }

  text_search expected_{request().expect};
  size_t received_ = 0;
};

}  // namespace

std::unique_ptr<running_check> make_tcp_check(running_check::order&& given) {
  return std::make_unique<tcp_check>(std::move(given));
}

}  // namespace statushive::checks
