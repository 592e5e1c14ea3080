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
         reason == response_timeout || reason == body_timeout || reason == packet_loss;
}

}  // namespace

running_check::running_check(order&& given)
    : around_(given.around),
      plan_(std::move(given.taken)),
      policy_(std::move(given.policy)),
      slot_(given.slot),
      started_(std::chrono::steady_clock::now()) {}

void running_check::start() {
  if (plan_.target) return begin();
  const auto reason =
      has_foreign_scheme(request().url) ? failure_reason::url_scheme : failure_reason::url_invalid;
  fail(failure_for(reason, {plan_.target.failure().message()}));
}

void running_check::go_to(url_target next) {
  plan_.target = std::move(next);
  address_failure_.reset();
  if ((target().is_tls || request().starttls) && !around_.trust.is_loaded()) {
    return fail(failure_for(failure_reason::internal, {}, "trust"));
  }
  if (const auto literal = target().literal) return guard({*literal});
  phase_ = phase::resolving;
  resolving_since_ = std::chrono::steady_clock::now();
  around_.names.resolve(target().host, *this, request().looks_up_anew);
}

void running_check::on_resolved(const lookup_answer& answer) {
  phase_ = phase::running;
  spent_[0] += std::chrono::steady_clock::now() - resolving_since_;
  if (answer.error != lookup_error::none) {
    return fail(classify_lookup(answer.error, answer.detail, context()));
  }
  is_looked_up_ |= !answer.is_local;
  guard(answer.addresses);
}

void running_check::guard(std::vector<ip_address> addresses) {
  std::optional<failure> refused;
  std::erase_if(addresses, [&](const ip_address& address) {
    const auto family = address.kind == ip_address::family::v4 ? ip_family::ipv4 : ip_family::ipv6;
    if (request().family != ip_family::any && request().family != family) return true;
    const auto why = policy_->refusal(address);
    if (why && !refused) refused = blocked(address.str(), *why);
    return why.has_value();
  });
  if (addresses.empty()) {
    return fail(refused.value_or(failure_for(
        failure_reason::dns_nodata,
        {target().host, request().family == ip_family::ipv6 ? "AAAA" : "A"}, "record")));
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
  if (target().literal) return failure_for(failure_reason::blocked_address, {address, why});
  return failure_for(failure_reason::blocked_address, {target().host, address, why}, "name");
}

void running_check::note(const transfer_facts& facts) {
  const auto now = std::chrono::steady_clock::now();
  const auto& at = facts.marks;
  auto& [resolving, connecting, securing, receiving] = spent_;
  if (at.begun) connecting += at.connected.value_or(now) - *at.begun;
  if (at.securing) securing += at.secured.value_or(now) - *at.securing;
  if (at.answered) receiving += now - *at.answered;

  const auto& verdict = facts.certificate;
  if (verdict.error != X509_V_OK && verdict.is_tolerant && !tolerated_)
    tolerated_ = classify_certificate(verdict, context());
  // Others may be anybody's, and nobody is to be warned of their end.
  const bool is_its = verdict.error == X509_V_OK || verdict.error == X509_V_ERR_CERT_HAS_EXPIRED ||
                      verdict.is_tolerant;
  if (verdict.own && is_its && (!certificate_ || verdict.own->not_after < certificate_->not_after))
    certificate_ = verdict.own;
}

void running_check::succeed(uint16_t status) {
  const std::chrono::days wanted(request().certificate_days_min);
  if (certificate_ && wanted.count() > 0 &&
      certificate_->not_after < from_ms(context().now_seconds * 1000) + wanted) {
    return fail(failure_for(failure_reason::tls_expires_soon,
                            {certificate_->host, rfc3339(certificate_->not_after).substr(0, 10)}),
                status);
  }
  if (const auto most = request().degraded_over;
      most.count() > 0 &&
      response_time_.value_or(whole_ms(std::chrono::steady_clock::now() - started_)) > most) {
    return degrade(failure_for(failure_reason::slow_response, {std::to_string(most.count())}),
                   status);
  }
  finish(check_result::up, tolerated_.value_or(failure{failure_reason::none, {}}), status);
}

void running_check::degrade(const failure& found, uint16_t status) {
  finish(check_result::degraded, found, status);
}

void running_check::fail(failure found, uint16_t status) {
  if (is_timeout(found.reason) && is_own_delay(std::chrono::steady_clock::now())) {
    found = failure_for(failure_reason::overloaded, {}, "late");
  }
  found = telling(std::move(found), std::move(address_failure_));
  found.message += way_to(found.reason);
  finish(result_of(found.reason), found, status);
}

void running_check::finish(check_result result, const failure& found, uint16_t status) {
  const auto now = std::chrono::steady_clock::now();
  if (std::exchange(phase_, phase::ended) == phase::resolving) {
    around_.names.forget(target().host, *this);
    spent_[0] += now - resolving_since_;
  }
  auto outcome = outcome_without_start(plan_, found, started_);
  outcome.result = result;
  outcome.response_time = response_time_.value_or(whole_ms(now - started_));
  if (!response_time_) {
    auto& timings = outcome.timings.emplace();
    for (size_t i = 0; i < spent_.size(); ++i)
      timings.*timed_parts[i] =
          static_cast<uint16_t>(std::clamp<int64_t>(whole_ms(spent_[i]).count(), 0, UINT16_MAX));
  }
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
