#include <array>

#include <openssl/evp.h>
#include <openssl/sha.h>

#include "actors/checks/stream/dialogue.hpp"
#include "actors/checks/types/types.hpp"
#include "actors/checks/web/headers.hpp"
#include "proto/vocabulary/random.hpp"

namespace statushive::checks {
namespace {

/// Up is a completed opening handshake (RFC 6455, 4.1).
class websocket_check final : public dialogue {
 public:
  explicit websocket_check(order&& given) : dialogue(std::move(given), "WebSocket") {}

 private:
  void greet() override {
    const auto key = base64(random_bytes(16, random_));
    const auto salted = key + "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";
    std::array<unsigned char, SHA_DIGEST_LENGTH> digest{};
    EVP_Digest(salted.data(), salted.size(), digest.data(), nullptr, EVP_sha1(), nullptr);
    proof_ = base64(std::string(digest.begin(), digest.end()));
    say(request_head(http_method::get, request().url, target(),
                     headers_for(request(), origin_of_hop::same) +
                         "Connection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: "
                         "13\r\nSec-WebSocket-Key: " +
                         key + "\r\n"));
    hear_line([this](std::string_view line) {
      const auto status = status_in(line);
      if (status == 0) return refuse_protocol();
      if (status == 101) return hear_proof();
      refuse(failure_for(failure_reason::http_status, {std::to_string(status), "101"}), status);
    });
  }

  void hear_proof() {
    hear_line([this](std::string_view line) {
      if (line.empty()) return refuse_protocol();
      const auto [name, value] = split_header(line);
      if (name != "sec-websocket-accept") return hear_proof();
      // An empty Close frame and its mask (5.5.1).
      value == proof_ ? pass("\x88\x80" + random_bytes(4, random_), 101) : refuse_protocol();
    });
  }

  system_random random_;
  std::string proof_;
};

}  // namespace

std::unique_ptr<running_check> make_websocket_check(running_check::order&& given) {
  return std::make_unique<websocket_check>(std::move(given));
}

}  // namespace statushive::checks
