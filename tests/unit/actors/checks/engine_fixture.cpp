#include "engine_fixture.hpp"

#include <algorithm>
#include <stdexcept>

#include <boost/test/unit_test.hpp>
#include <curl/curl.h>

namespace statushive::tests {

using checks::check_engine;
using checks::check_outcome;
using checks::check_request;

namespace {

// libcurl wants its initialization before the first thread.
struct curl_process {
  curl_process() { curl_global_init(CURL_GLOBAL_ALL); }
  ~curl_process() { curl_global_cleanup(); }
};

BOOST_TEST_GLOBAL_FIXTURE(curl_process);

}  // namespace

address_policy policy_allowing(const std::vector<std::string>& ranges) {
  std::vector<cidr> allowed;
  for (const auto& range : ranges)
    allowed.push_back(cidr::parse(range).value());
  return address_policy(std::move(allowed));
}

check_request request_for(const std::string& url, std::chrono::milliseconds timeout) {
  check_request request;
  request.url = url;
  request.timeout = timeout;
  return request;
}

void check_exact_timeout(const check_outcome& outcome, std::chrono::milliseconds timeout) {
  const auto total = outcome.queue_time + outcome.response_time;
  BOOST_TEST(total.count() >= timeout.count() - 2);
  BOOST_TEST(total.count() <= timeout.count() + 250);
}

checks::transfer_spec spec_for(const std::string& url, const address_policy& policy) {
  const auto target = parse_url(url).value();
  checks::transfer_spec wanted;
  wanted.url = url;
  wanted.accepted_statuses = default_accepted_statuses;
  wanted.is_tls = target.is_tls;
  wanted.host = target.host;
  wanted.headers = "Connection: close\r\n";
  wanted.port = target.port;
  wanted.addresses = {*ip_address::parse("127.0.0.1")};
  wanted.time_left = wanted.time_to_connect = std::chrono::seconds(20);
  wanted.policy = &policy;
  return wanted;
}

std::vector<checks::transfer_facts> run_all(checks::event_loop& loop,
                                            checks::transfer_set& transfers,
                                            const std::vector<checks::transfer_spec>& wanted) {
  struct listener final : checks::transfer::client {
    std::optional<checks::transfer_facts> facts;
    void on_transfer_end(checks::transfer_facts found) override { facts = std::move(found); }
  };
  std::vector<listener> owners(wanted.size());
  for (size_t i = 0; i < wanted.size(); ++i) {
    BOOST_REQUIRE(transfers.start(wanted[i], owners[i]) != nullptr);
  }
  const auto is_over = [&] {
    return std::ranges::all_of(owners, [](const auto& each) { return each.facts.has_value(); });
  };
  const auto end = std::chrono::steady_clock::now() + std::chrono::seconds(20);
  while (!is_over() && std::chrono::steady_clock::now() < end) {
    transfers.on_time(std::chrono::steady_clock::now());
    transfers.report_ended();
    if (!is_over()) loop.turn(std::min(transfers.next_deadline().value_or(end), end));
  }
  BOOST_REQUIRE(is_over());
  std::vector<checks::transfer_facts> facts;
  for (auto& each : owners)
    facts.push_back(std::move(*each.facts));
  return facts;
}

running_engine::running_engine(const check_engine::options& settings,
                               const std::vector<std::string>& allowed)
    : engine_(check_engine::start(
          settings, policy_allowing(allowed), [this](std::vector<check_outcome> ended) {
            const std::lock_guard lock(mutex_);
            std::move(ended.begin(), ended.end(), std::back_inserter(outcomes_));
            arrived_.notify_all();
          })) {
  if (!engine_) throw std::runtime_error("the check engine does not start");
}

running_engine::~running_engine() {
  engine_->stop();
}

check_outcome running_engine::run(check_request request) {
  static std::atomic<uint64_t> tickets{1'000'000};
  const auto ticket = request.ticket = ++tickets;
  if (!engine_->submit(std::move(request))) throw std::runtime_error("the check engine refuses");
  const auto has_ticket = [ticket](const check_outcome& outcome) {
    return outcome.ticket == ticket;
  };
  std::unique_lock lock(mutex_);
  const bool is_there = arrived_.wait_for(lock, std::chrono::seconds(40), [&] {
    return std::any_of(outcomes_.begin(), outcomes_.end(), has_ticket);
  });
  if (!is_there) throw std::runtime_error("a check did not end");
  return *std::find_if(outcomes_.begin(), outcomes_.end(), has_ticket);
}

check_outcome running_engine::run(const std::string& url, std::chrono::milliseconds timeout) {
  check_request request;
  request.url = url;
  request.timeout = timeout;
  return run(std::move(request));
}

std::vector<check_outcome> running_engine::wait_for(size_t count, std::chrono::seconds patience) {
  std::unique_lock lock(mutex_);
  (void)arrived_.wait_for(lock, patience, [&] { return outcomes_.size() >= count; });
  return outcomes_;
}

size_t running_engine::outcomes() const {
  const std::lock_guard lock(mutex_);
  return outcomes_.size();
}

}  // namespace statushive::tests
