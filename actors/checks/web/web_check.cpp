#include "actors/checks/web/web_check.hpp"

#include <algorithm>
#include <utility>

#include "actors/checks/web/odd_urls.hpp"

namespace statushive::checks {
namespace {

bool has_not_connected(const transfer_facts& facts) {
  if (facts.curl_code == CURLE_COULDNT_CONNECT) return true;
  return facts.curl_code == CURLE_OPERATION_TIMEDOUT &&
         !(facts.is_tls ? facts.is_handshaken : facts.is_connected);
}

}  // namespace

transfer_spec web_check::described() {
  transfer_spec spec;
  spec.is_tls = target().is_tls;
  spec.host = target().host;
  spec.port = target().port;
  spec.is_tolerant = request().ignore_tls_errors;
  spec.body_bytes_max = request().body_bytes_max;
  spec.policy = &policy();
  describe(spec);
  return spec;
}

void web_check::connect(std::vector<ip_address> addresses) {
  untried_ = addresses;
  auto spec = described();
  if (!around().settings.has_direct_path || !direct_transfer::can_do(spec, target()) ||
      around().odd.has(request().url))
    return ask_libcurl(std::move(spec));
  spec.addresses = std::move(addresses);
  direct_.start(std::move(spec), target());
}

void web_check::on_odd_answer() {
  around().odd.add(request().url);
  ask_libcurl(described());
}

std::vector<ip_address> web_check::next_addresses() {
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

void web_check::ask_libcurl(transfer_spec spec) {
  using std::chrono::milliseconds;
  spec.addresses = next_addresses();
  const auto left = deadline() - std::chrono::steady_clock::now();
  spec.time_left = std::max(std::chrono::floor<milliseconds>(left), milliseconds(1));
  // An address that does not answer must leave time for the others.
  spec.time_to_connect =
      untried_.empty() ? 2 * spec.time_left : (spec.time_left + milliseconds(1)) / 2;
  transfer_ = around().transfers.start(spec, *this);
  if (transfer_ == nullptr) fail(failure_for(failure_reason::overloaded));
}

void web_check::time_out() {
  if (transfer_ == nullptr) return direct_.time_out();
  on_transfer_end(around().transfers.abort(*transfer_, CURLE_OPERATION_TIMEDOUT));
}

void web_check::hang_up() {
  direct_.abort();
  if (transfer_ != nullptr) around().transfers.abort(*transfer_, CURLE_ABORTED_BY_CALLBACK);
}

void web_check::on_transfer_end(transfer_facts facts) {
  const bool is_libcurls = std::exchange(transfer_, nullptr) != nullptr;
  if (!facts.refusal.empty()) return fail(blocked(facts.refused_address, facts.refusal));
  note(facts);
  if (is_libcurls && !untried_.empty() && has_not_connected(facts) &&
      std::chrono::steady_clock::now() < deadline()) {
    note_failed_address(*classify_transfer(facts, context()));
    return ask_libcurl(described());
  }
  judge(facts);
}

}  // namespace statushive::checks
