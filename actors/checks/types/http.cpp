#include "actors/checks/check_options.hpp"
#include "actors/checks/redirect.hpp"
#include "actors/checks/types/types.hpp"
#include "actors/checks/web/body_judge.hpp"
#include "actors/checks/web/headers.hpp"
#include "actors/checks/web/web_check.hpp"
#include "proto/vocabulary/text.hpp"

namespace statushive::checks {
namespace {

/// Up is a response with an accepted status whose body was read as far as it is of use, and is as
/// wanted. A redirect is followed unless its status is accepted: who accepts 301 wants to see just
/// that. One that cannot be followed (scheme, credentials, no URL) is `redirect_blocked`.
class http_check final : public web_check {
 public:
  explicit http_check(order&& given)
      : web_check(std::move(given)),
        accepted_(accepted_statuses_of(request())),
        url_(request().url, 0, request().url.find('#')),  // libcurl would take it along.
        method_(request().method) {}

 private:
  void begin() override { visit(target()); }
  [[nodiscard]] std::string way_to(failure_reason reason) const override {
    return reason == failure_reason::too_many_redirects ? "" : after_redirects(redirects_);
  }
  void visit(const url_target& next);
  void describe(transfer_spec& into) override;
  void judge(transfer_facts& facts) override;
  void follow(transfer_facts& facts);

  const std::string accepted_;
  // Of the current hop.
  std::string url_;
  url_target server_;  ///< With a proxy, target() is that.
  origin_of_hop origin_ = origin_of_hop::same;
  http_method method_;
  std::optional<body_judge> body_;
  std::vector<std::string> cookies_;  ///< That earlier hops set: some sites ask who comes back.
  unsigned redirects_ = 0;
};

void http_check::visit(const url_target& next) {
  server_ = next;
  if (request().proxy.empty()) return go_to(server_);
  // Names are the proxy's to resolve and to judge.
  if (const auto why = server_.literal ? policy().refusal(*server_.literal) : std::nullopt)
    return fail(failure_for(failure_reason::blocked_address, {server_.literal->str(), *why}));
  const auto proxy = proxy_of(request());
  proxy ? go_to(*proxy)
        : fail(failure_for(failure_reason::url_invalid, {proxy.failure().message()}));
}

void http_check::describe(transfer_spec& into) {
  const auto& asked = request();
  into.url = url_;
  into.is_tls = server_.is_tls;
  into.host = server_.literal && server_.is_tls ? server_.literal->str() : server_.host;
  into.method = method_;
  into.cookies = cookies_;
  into.accepted_statuses = accepted_;
  into.is_http2 = asked.http2;
  if (method_ == asked.method) into.body = asked.body;
  if (origin_ == origin_of_hop::same) into.client_certificate = asked.client_certificate;
  if (!asked.proxy.empty())
    into.proxy_scheme = ascii_lower(asked.proxy).starts_with("socks") ? "socks5h" : "http";
  into.proxy_login = asked.proxy_login;
  if (body_judge::is_needed(asked)) into.reader = &body_.emplace(asked);

  into.headers = headers_for(asked, origin_);
  add_default(into.headers, "Accept", "*/*");
  // A body that nobody reads is asked for as browsers do.
  add_default(into.headers, "Accept-Encoding", body_ ? "gzip" : "gzip, deflate, br");
  if (!into.body.empty())
    add_default(into.headers, "Content-Type",
                trimmed(into.body).find_first_of("{[") == 0 ? "application/json"
                                                            : "application/x-www-form-urlencoded");
  into.headers += "Connection: close\r\n";
}

void http_check::judge(transfer_facts& facts) {
  if (facts.curl_code == CURLE_OK && !body_ && accepts(accepted_, facts.status))
    return succeed(facts.status);
  auto about = context();
  if (facts.marks.connected)
    std::tie(about.host, about.port) = std::tie(server_.host, server_.port);
  auto found = classify_transfer(facts, about);
  if (!found) {
    if (body_) found = body_->verdict(place(about));
    return found ? fail(*std::move(found), facts.status) : succeed(facts.status);
  }
  const bool is_read = facts.curl_code == CURLE_OK || facts.is_body_cut;
  if (is_read && is_redirect(facts.status) && !facts.location.empty() &&
      request().redirects_max > 0)
    return follow(facts);
  fail(*std::move(found), facts.status);
}

void http_check::follow(transfer_facts& facts) {
  if (const auto most = request().redirects_max; ++redirects_ > most)
    return fail(failure_for(failure_reason::too_many_redirects, {std::to_string(most)}),
                facts.status);
  url_ = redirect_url(url_, facts.location);
  method_ = method_after(facts.status, method_);
  cookies_ = std::move(facts.cookies);
  const auto next = parse_url(url_);
  if (!next) return fail(failure_for(failure_reason::redirect_blocked, {next.failure().message()}));
  // For good: another origin must not choose what is asked with the login, either.
  if (!is_same_origin(*next, server_)) origin_ = origin_of_hop::other;
  visit(*next);
}

}  // namespace

std::unique_ptr<running_check> make_http_check(running_check::order&& given) {
  return std::make_unique<http_check>(std::move(given));
}

}  // namespace statushive::checks
