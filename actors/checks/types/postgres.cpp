#include "actors/checks/stream/dialogue.hpp"
#include "actors/checks/types/types.hpp"

namespace statushive::checks {
namespace {

/// Up is a server that takes connections, whether or not it would let this one in, as for
/// pg_isready (PostgreSQL's manual, "Message Flow" and "Message Formats").
class postgres_check final : public dialogue {
 public:
  explicit postgres_check(order&& given) : dialogue(std::move(given), "PostgreSQL") {}

 private:
  static constexpr size_t version_3 = 196608;
  static constexpr size_t ssl_request = 80877103;

  void send(const std::string& message) { say(big_endian(message.size() + 4, 4) + message); }

  void greet() override {
    if (!request().starttls) return start_up();
    send(big_endian(ssl_request, 4));
    hear_bytes(1, [this](std::string_view consent) {
      consent == "S" ? secure([this] { start_up(); }) : refuse(failure_reason::tls_not_tls);
    });
  }

  void start_up() {
    const auto login = request().username.empty() ? "postgres" : request().username;
    send(big_endian(version_3, 4) + "user" + '\0' + login + '\0' + '\0');
    hear_bytes(5, [this](std::string_view head) {
      if (head[0] != 'R' && head[0] != 'E') return refuse_protocol();
      hear_bytes(from_big_endian(head.substr(1)) - 4,
                 [this, kind = head[0]](std::string_view body) {
                   if (kind == 'E') return judge_error(body);
                   const bool is_let_in = body == big_endian(0, 4);
                   pass(is_let_in ? 'X' + big_endian(4, 4) : "");
                 });
    });
  }

  /// The classes 53, 57, 58 and XX are the server's own trouble (appendix A): too many clients,
  /// starting up, shutting down.
  void judge_error(std::string_view fields) {
    const auto field = [&](char name) {
      const auto at = fields.find(std::string{'\0', name});
      const auto rest = at == std::string_view::npos ? "" : fields.substr(at + 2);
      return rest.substr(0, rest.find('\0'));
    };
    field('C').starts_with('5') || field('C').starts_with('X') ? refuse_with(field('M')) : pass();
  }
};

}  // namespace

std::unique_ptr<running_check> make_postgres_check(running_check::order&& given) {
  return std::make_unique<postgres_check>(std::move(given));
}

}  // namespace statushive::checks
