#include "actors/checks/running_check.hpp"

#include <algorithm>
#include <utility>

#include "actors/checks/redirect.hpp"

namespace statushive::checks {
namespace {

/// A time-out is the target's if our own delays took at most this part of the time.
constexpr int own_delay_divisor_max = 10;

std::chrono::milliseconds whole_ms(steady_time::duration span) {
  return std::chrono::duration_cast<std::chrono::milliseconds>(span);
}

check_result result_of(failure_reason reason) {
  if (reason == failure_reason::none) return check_result::up;
  return is_own_trouble(reason) ? check_result::no_data : check_result::down;
}

bool is_timeout(failure_reason reason) {
  using enum failure_reason;
  return reason == dns_timeout || reason == connect_timeout || reason == tls_timeout ||
         reason == response_timeout || reason == body_timeout;
}

}  // namespace

running_check::running_check(order given)
    : around_(given.around),
      plan_(std::move(given.taken)),
      policy_(std::move(given.policy)),
      slot_(given.slot),
      started_(std::chrono::steady_clock::now()) {}

void running_check::start() {
  if (plan_.target) return go_to(*plan_.target);
  const auto reason =
      has_foreign_scheme(request().url) ? failure_reason::url_scheme : failure_reason::url_invalid;
  fail({reason, "The " + plan_.target.failure().message()});
}

void running_check::go_to(url_target next) {
  plan_.target = std::move(next);
  address_failure_.reset();
  if (target().is_tls && !around_.trust.is_loaded()) {
    return fail(
        {failure_reason::internal, "This server has no certificate authorities to check with"});
  }
  if (const auto literal = target().literal) return guard({*literal});
  phase_ = phase::resolving;
  around_.names.resolve(target().host, *this, request().looks_up_anew);
}

void running_check::on_resolved(const lookup_answer& answer) {
  phase_ = phase::running;
  if (answer.error != lookup_error::none) {
    return fail(classify_lookup(answer.error, answer.detail, context()));
  }
  is_looked_up_ |= !answer.is_local;
  guard(answer.addresses);
}

void running_check::guard(std::vector<ip_address> addresses) {
  std::optional<failure> refused;
  std::erase_if(addresses, [&](const ip_address& address) {
    const auto why = policy_->refusal(address);
    if (why && !refused) refused = blocked(address.str(), *why);
    return why.has_value();
  });
  if (addresses.empty()) {
    return fail(refused.value_or(failure{failure_reason::dns_nodata, "The name has no address"}));
  }
  if (!first_address_) {
    const auto v4 = std::ranges::find(addresses, ip_address::family::v4, &ip_address::kind);
    first_address_ = v4 != addresses.end() ? *v4 : addresses.front();
  }
  connect(std::move(addresses));
}

void running_check::note_failed_address(failure found) {
  if (!address_failure_ && !is_own_trouble(found.reason)) address_failure_ = std::move(found);
}

void running_check::on_time(steady_time now) {
  if (now < deadline()) return wake();
  if (phase_ == phase::running) return time_out();
  fail(classify_lookup(lookup_error::timeout, "", context()));
}

void running_check::cancel(failure why) {
  if (phase_ != phase::ended) fail(std::move(why));
}

bool running_check::is_own_delay(steady_time now) const {
  const auto waited = started_ - plan_.submitted;
  const auto overdue = std::max(now - plan_.deadline, steady_time::duration::zero());
  return (waited + overdue) * own_delay_divisor_max > plan_.request.timeout;
}

failure_context running_check::context() const {
  failure_context context;
  context.host = plan_.target->host;
  context.port = plan_.target->port;
  context.timeout = plan_.request.timeout;
  context.accepted_statuses = accepted_statuses_of(plan_.request);
  context.now_seconds = std::chrono::system_clock::to_time_t(std::chrono::system_clock::now());
  return context;
}

failure running_check::blocked(const std::string& address, std::string_view why) const {
  const auto named = address + " (" + std::string(why) + ')';
  auto message = plan_.target->literal ? "This server may not contact " + named
                                       : plan_.target->host + " resolves to " + named +
                                             ", which this server may not contact";
  return {failure_reason::blocked_address, std::move(message)};
}

void running_check::note_certificate(const server_certificate& seen) {
  if (certificate_ && certificate_->not_after <= seen.not_after) return;
  certificate_ = seen;
  certificate_->host = target().host;
}

void running_check::succeed(uint16_t status) {
  finish({failure_reason::none, {}}, status);
}

void running_check::fail(failure found, uint16_t status) {
  if (is_timeout(found.reason) && is_own_delay(std::chrono::steady_clock::now())) {
    found = {failure_reason::overloaded, "Timed out, but this server was late itself"};
  }
  found = telling(std::move(found), std::move(address_failure_));
  found.message += way_to(found.reason);
  finish(found, status);
}

void running_check::finish(const failure& found, uint16_t status) {
  if (std::exchange(phase_, phase::ended) == phase::resolving) {
    around_.names.forget(target().host, *this);
  }
  auto outcome = outcome_without_start(plan_, found, started_);
  outcome.response_time = whole_ms(std::chrono::steady_clock::now() - started_);
  if (status != 0) outcome.status_code = status;
  outcome.address = first_address_;
  outcome.is_looked_up = is_looked_up_;
  outcome.certificate = std::move(certificate_);
  hang_up();
  around_.recipient.on_check_end(*this, std::move(outcome));
}

failure telling(failure last, std::optional<failure> earlier) {
  if (last.reason == failure_reason::network_unreachable && earlier) return *std::move(earlier);
  return last;
}

check_outcome outcome_without_start(const queued_check& unstarted, const failure& why,
                                    steady_time now) {
  check_outcome outcome;
  outcome.ticket = unstarted.request.ticket;
  outcome.result = result_of(why.reason);
  outcome.reason = why.reason;
  outcome.message = why.message;
  outcome.queue_time = whole_ms(now - unstarted.submitted);
  return outcome;
}

}  // namespace statushive::checks
