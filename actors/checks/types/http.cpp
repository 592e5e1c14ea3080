#include <algorithm>
#include <utility>

#include "actors/checks/redirect.hpp"
#include "actors/checks/types/types.hpp"

namespace statushive::checks {
namespace {

bool has_not_connected(const transfer_facts& facts) {
  if (facts.curl_code == CURLE_COULDNT_CONNECT) return true;
  return facts.curl_code == CURLE_OPERATION_TIMEDOUT &&
         !(facts.is_tls ? facts.is_handshaken : facts.is_connected);
}

/// Up is a response with an accepted status whose body was read as far as it is of use. A redirect
/// is followed unless its status is accepted: who accepts 301 wants to see just that. One that
/// cannot be followed (scheme, credentials, no URL) is `redirect_blocked`.
class http_check final : public running_check, transfer::client {
 public:
  explicit http_check(order given)
      : running_check(std::move(given)),
        accepted_(accepted_statuses_of(request())),
        url_(request().url, 0, request().url.find('#')),  // libcurl would take it along.
        method_(request().method) {}

 private:
  void connect(std::vector<ip_address> addresses) override {
    untried_ = std::move(addresses);
    ask();
  }
  void time_out() override {
    on_transfer_end(around().transfers.abort(*transfer_, CURLE_OPERATION_TIMEDOUT));
  }
  void hang_up() override {
    if (transfer_ != nullptr) around().transfers.abort(*transfer_, CURLE_ABORTED_BY_CALLBACK);
  }
  [[nodiscard]] std::string way_to(failure_reason reason) const override {
    if (redirects_ == 0 || reason == failure_reason::too_many_redirects) return {};
    return " (after " + std::to_string(redirects_) +
           (redirects_ == 1 ? " redirect)" : " redirects)");
  }

  [[nodiscard]] std::vector<ip_address> next_addresses();
  void ask();
  void on_transfer_end(transfer_facts facts) override;
  void follow(transfer_facts& facts);

  const std::string accepted_;
  std::string url_;  ///< Of the current hop.
  http_method method_;
  std::vector<std::string> cookies_;  ///< That earlier hops set: some sites ask who comes back.
  unsigned redirects_ = 0;
  std::vector<ip_address> untried_;  ///< Of the current hop.
  transfer* transfer_ = nullptr;     ///< While a request is under way.
};

std::vector<ip_address> http_check::next_addresses() {
  std::vector<ip_address> chosen;
  for (const auto kind : {ip_address::family::v6, ip_address::family::v4}) {
    const auto found = std::find_if(untried_.begin(), untried_.end(),
                                    [kind](const ip_address& each) { return each.kind == kind; });
    if (found == untried_.end()) continue;
    chosen.push_back(*found);
    untried_.erase(found);
  }
  return chosen;
}

void http_check::ask() {
  using std::chrono::milliseconds;
  transfer_spec spec;
  spec.url = url_;
  spec.method = method_;
  spec.cookies = cookies_;
  spec.accepted_statuses = accepted_;
  spec.is_tls = target().is_tls;
  spec.port = target().port;
  spec.addresses = next_addresses();
  const auto left = deadline() - std::chrono::steady_clock::now();
  spec.time_left = std::max(std::chrono::floor<milliseconds>(left), milliseconds(1));
  // An address that does not answer must leave time for the others.
  spec.time_to_connect =
      untried_.empty() ? 2 * spec.time_left : (spec.time_left + milliseconds(1)) / 2;
  spec.policy = &policy();
  transfer_ = around().transfers.start(spec, *this);
  if (transfer_ == nullptr) {
    fail({failure_reason::overloaded, "This server could not start a request"});
  }
}

void http_check::on_transfer_end(transfer_facts facts) {
  transfer_ = nullptr;
  if (!facts.refusal.empty()) return fail(blocked(facts.refused_address, facts.refusal));
  if (facts.certificate.own && facts.status != 0) note_certificate(*facts.certificate.own);
  auto found = classify_transfer(facts, context());
  if (!found) return succeed(facts.status);
  const bool has_time = std::chrono::steady_clock::now() < deadline();
  if (!untried_.empty() && has_time && has_not_connected(facts)) {
    note_failed_address(*std::move(found));
    return ask();
  }
  const bool is_read = facts.curl_code == CURLE_OK || facts.is_body_cut;
  if (is_read && is_redirect(facts.status) && !facts.location.empty()) return follow(facts);
  fail(*std::move(found), facts.status);
}

void http_check::follow(transfer_facts& facts) {
  if (const auto most = around().settings.redirects_max; ++redirects_ > most) {
    return fail(
        {failure_reason::too_many_redirects, "More than " + std::to_string(most) + " redirects"},
        facts.status);
  }
  url_ = redirect_url(url_, facts.location);
  method_ = method_after(facts.status, method_);
  cookies_ = std::move(facts.cookies);
  auto next = parse_url(url_);
  if (next) return go_to(*std::move(next));
  fail({failure_reason::redirect_blocked,
        "Redirected to a bad URL: the " + next.failure().message()});
}

}  // namespace

std::unique_ptr<running_check> make_http_check(running_check::order given) {
  return std::make_unique<http_check>(std::move(given));
}

}  // namespace statushive::checks
