#include "actors/checks/stream/dialogue.hpp"
#include "actors/checks/types/types.hpp"
#include "actors/checks/web/headers.hpp"
#include "actors/checks/web/web_check.hpp"
#include "proto/vocabulary/text.hpp"

namespace statushive::checks {
namespace {

struct health_question {
  std::string service;
  static const record& rows() {
    return record::numbered<"HealthCheckRequest", &health_question::service>();
  }
};

struct health_answer {
  static constexpr uint32_t serving = 1;
  uint32_t status = 0;
  static const record& rows() {
    return record::numbered<"HealthCheckResponse", &health_answer::status>();
  }
};

/// Up is SERVING, of the service that the URL's path names or of the whole server (gRPC's
/// doc/health-checking.md and doc/PROTOCOL-HTTP2.md).
class grpc_check final : public web_check, answer_reader {
 public:
  using web_check::web_check;

 private:
  /// A flag and a length stand before each message.
  static constexpr int frame_bytes = 5;

  void describe(transfer_spec& into) override {
    const auto path = path_of(request().url);
    const auto question = encode(health_question{std::string(path.substr(path.empty() ? 0 : 1))});
    body_ = big_endian(question.size(), frame_bytes) + question;
    into.url = (target().is_tls ? "https://" : "http://") + place(context()) +
               "/grpc.health.v1.Health/Check";
    into.method = http_method::post;
    into.is_http2 = true;
    into.accepted_statuses = "200";
    into.headers = headers_for(request(), origin_of_hop::same) +
                   "Content-Type: application/grpc\r\nTE: trailers\r\n";
    into.body = body_;
    into.client_certificate = request().client_certificate;
    into.body_bytes_max = 1024;
    into.reader = this;
  }

  void on_header(std::string_view name, std::string_view value) override {
    if (name == "grpc-status") status_ = first_line(value, 8);
  }

  bool on_body(std::string_view bytes) override {
    answer_ += bytes;
    return true;
  }

  void judge(transfer_facts& facts) override {
    using enum failure_reason;
    const auto server = place(context());
    const auto refuse = [&](std::string_view what) {
      fail(failure_for(service_error, {server, what}));
    };
    // An error may come at once, and end the stream.
    if (status_ == "7" || status_ == "16") return fail(failure_for(login_refused, {server}));
    if (status_ == "5") return refuse("NOT_FOUND");
    if (status_ == "12") return refuse("UNIMPLEMENTED");
    if (!status_.empty() && status_ != "0") return refuse("grpc-status " + status_);
    if (auto found = classify_transfer(facts, context()))
      return fail(*std::move(found), facts.status);
    const auto answer = decode<health_answer>(answer_.erase(0, frame_bytes));
    if (status_.empty() || !answer) return fail(failure_for(wrong_protocol, {server, "gRPC"}));
    answer->status == health_answer::serving ? succeed() : refuse("NOT_SERVING");
  }

  std::string body_;
  std::string status_;
  std::string answer_;
};

}  // namespace

std::unique_ptr<running_check> make_grpc_check(running_check::order&& given) {
  return std::make_unique<grpc_check>(std::move(given));
}

}  // namespace statushive::checks
