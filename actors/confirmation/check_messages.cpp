#include "actors/confirmation/check_messages.hpp"

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <utility>

#include "check.pb.h"
#include "proto/model/monitor.hpp"

namespace statushive::actors {
namespace {

namespace pb = statushive::v1;

uint32_t whole_ms(std::chrono::milliseconds length) {
  return static_cast<uint32_t>(std::clamp<int64_t>(length.count(), 0, UINT32_MAX));
}

template <class Message>
bool parse(std::string_view bytes, Message& message) {
  return message.ParseFromArray(bytes.data(), static_cast<int>(bytes.size()));
}

/// What a node below feature level 4 asks for.
result<monitor_spec> spec_of_older(const pb::CheckQuestion& message) {
  if (message.expected_status() > UINT16_MAX ||
      message.type() != static_cast<uint32_t>(monitor_type::http) ||
      message.method() < static_cast<uint32_t>(http_method::get) ||
      message.method() > static_cast<uint32_t>(http_method::post)) {
    return corrupt("question for a check");
  }
  monitor_spec spec;
  spec.url = message.url();
  spec.method = static_cast<http_method>(message.method());
  spec.expected_status = static_cast<uint16_t>(message.expected_status());
  spec.timeout = std::chrono::milliseconds(message.timeout_ms());
  return spec;
}

}  // namespace

std::string encode(const checks::check_request& request) {
  pb::CheckQuestion message;
  message.set_type(static_cast<uint32_t>(request.type));
  message.set_url(request.url);
  message.set_method(static_cast<uint32_t>(request.method));
  message.set_expected_status(request.expected_status);
  message.set_spec(statushive::encode<monitor_spec>(request));
  message.set_timeout_ms(whole_ms(request.timeout));
  return message.SerializeAsString();
}

result<checks::check_request> decode_check_request(std::string_view bytes) {
  pb::CheckQuestion message;
  if (!parse(bytes, message)) return corrupt("question for a check");
  auto spec =
      message.spec().empty() ? spec_of_older(message) : decode<monitor_spec>(message.spec());
  if (!spec) return spec.failure();
  spec->name = "a check for another node";
  if (auto valid = validate(*spec); !valid) return valid.failure();
  return checks::check_request{*std::move(spec)};
}

std::string encode(const checks::check_outcome& outcome) {
  pb::CheckAnswer message;
  message.set_result(static_cast<uint32_t>(outcome.result));
  message.set_reason(static_cast<uint32_t>(outcome.reason));
  message.set_response_time_ms(whole_ms(outcome.response_time));
  if (outcome.status_code) message.set_status_code(*outcome.status_code);
  if (outcome.address) message.set_address(outcome.address->str());
  if (outcome.certificate) {
    message.set_certificate_expires_at_ms(to_ms(outcome.certificate->not_after));
    message.set_certificate_issuer(outcome.certificate->issuer);
  }
  if (outcome.timings) message.set_timings(statushive::encode(*outcome.timings));
  // Whoever records it cuts it between two characters.
  message.set_message(outcome.message.substr(0, 4 * heartbeat_message_bytes_max));
  return message.SerializeAsString();
}

result<checks::check_outcome> decode_check_outcome(std::string_view bytes) {
  pb::CheckAnswer message;
  if (!parse(bytes, message) || message.result() > UINT8_MAX || message.reason() > UINT8_MAX ||
      message.status_code() > UINT16_MAX) {
    return corrupt("answer of a check");
  }
  checks::check_outcome outcome;
  outcome.result = static_cast<check_result>(message.result());
  outcome.reason = static_cast<failure_reason>(message.reason());
  if (!is_known(outcome.result) || !is_known(outcome.reason)) return corrupt("answer of a check");
  outcome.response_time = std::chrono::milliseconds(message.response_time_ms());
  if (message.has_status_code()) {
    outcome.status_code = static_cast<uint16_t>(message.status_code());
  }
  outcome.message = message.message();
  if (const auto address = ip_address::parse(message.address())) outcome.address = *address;
  if (message.has_certificate_expires_at_ms()) {
    outcome.certificate.emplace().not_after = from_ms(message.certificate_expires_at_ms());
    outcome.certificate->issuer = message.certificate_issuer().substr(0, issuer_bytes_max);
  }
  if (const auto timings = decode<check_timings>(message.timings());
      timings && message.has_timings())
    outcome.timings = *timings;
  return outcome;
}

}  // namespace statushive::actors
