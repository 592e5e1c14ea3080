#include "rest/https/https_keeper.hpp"

#include <algorithm>
#include <filesystem>

#include <sys/stat.h>

#include "rest/https/acme_order.hpp"
#include "rest/https/plain_http.hpp"

namespace statushive::rest {
namespace {

constexpr const char* acme_file = "acme.pem";
constexpr std::chrono::hours renewal_look_interval{1};
/// 1, 4, 16, 64 minutes: Let's Encrypt allows five failed proofs of a name in an hour
/// (letsencrypt.org/docs/rate-limits).
constexpr int order_backoff = 4;
constexpr std::chrono::minutes order_wait_max{256};
constexpr size_t plain_connections_max = 256;

/// Changes with what the paths lead to, and with who may read it.
std::string stamp_of(const std::vector<http::certificate_files>& all) {
  std::string stamp;
  for (const auto& files : all) {
    for (const auto& path : {files.chain, files.key}) {
      struct stat found{};
      if (::stat(path.c_str(), &found) != 0) continue;
      stamp += std::to_string(found.st_ino) + ' ' + std::to_string(found.st_ctim.tv_sec) + '.' +
               std::to_string(found.st_ctim.tv_nsec) + ' ' + std::to_string(found.st_size) + '\n';
    }
  }
  return stamp;
}

}  // namespace

https_keeper::https_keeper(parts from) : with_(std::move(from)), port_(with_.config.http.port) {
  if (!with_.config.acme_domain.empty()) account_ = std::make_unique<acme_key>(with_.key);
}

https_keeper::~https_keeper() {
  {
    const std::lock_guard lock(mutex_);
    is_stopping_ = true;
  }
  stopping_.notify_all();
}

std::vector<http::certificate_files> https_keeper::files() const {
  std::vector<http::certificate_files> all;
  all.reserve(with_.config.tls_cert.size() + 1);
  for (size_t i = 0; i < with_.config.tls_cert.size(); ++i)
    all.push_back({with_.config.tls_cert[i], with_.config.tls_key[i]});
  const auto own = with_.directory.path() + '/' + acme_file;
  if (std::error_code unknown; account_ && std::filesystem::exists(own, unknown))
    all.push_back({own, own});
  return all;
}

result<void> https_keeper::equip(http::server::hooks& with) {
  const auto all = files();
  loaded_ = stamp_of(all);
  if (auto loaded = identity_.load(all); !loaded) return loaded;
  with.tls = &identity_;
  with.divert = [this](const http::request& asked) -> std::optional<http::response> {
    if (asked.is_encrypted || asked.is_local) return {};
    return answer_plainly(asked, port_, account_.get());
  };
  if (with_.config.hsts_days == 0) return {};
  const std::chrono::seconds age = std::chrono::days(with_.config.hsts_days);
  with.filter = [others = with.filter, policy = "max-age=" + std::to_string(age.count())](
                    const http::request& asked, auto route, auto took, http::response& answer) {
    others(asked, route, took, answer);
    if (asked.is_encrypted) answer.headers.emplace_back("Strict-Transport-Security", policy);
  };
  return {};
}

result<void> https_keeper::start(uint16_t port) {
  port_ = port;
  if (!with_.config.redirect_http) return {};
  http::server::hooks plain;
  plain.render = [](const http::failure& why) {
    return http::response{why.status, "text/plain", std::string(why.message), {}};
  };
  plain.divert = [this](const http::request& asked) {
    return answer_plainly(asked, port_, account_.get());
  };
  redirector_.emplace(std::vector<http::route>(),
                      http::limits{.connections_max = plain_connections_max, .workers = 1}, plain);
  if (auto started = redirector_->start(*with_.config.redirect_http); !started)
    return started.failure();
  if (account_) renewer_.emplace("acme", [this] { return renew(); });
  return {};
}

void https_keeper::tick() {
  const auto all = files();
  const auto stamp = stamp_of(all);
  if (stamp == loaded_) return;
  const auto loaded = identity_.load(all);
  // Certificate and key are not written in one moment.
  if (!loaded && std::exchange(doubted_, stamp) != stamp) return;
  report(stamp, loaded);
}

void https_keeper::reload() {
  const auto all = files();
  const auto stamp = stamp_of(all);
  report(stamp, identity_.load(all));
}

void https_keeper::report(const std::string& stamp, const result<void>& loaded) {
  loaded_ = stamp;
  if (loaded) return with_.inform("HTTPS has new certificates");
  ++failed_loads_;
  with_.warn("HTTPS keeps its certificates: " + loaded.failure().message());
}

bool https_keeper::pause(std::chrono::milliseconds span) {
  std::unique_lock lock(mutex_);
  return !stopping_.wait_for(lock, span, [this] { return is_stopping_; });
}

worker::duration https_keeper::renew() {
  const auto& names = with_.config.acme_domain;
  const auto kept = with_.directory.read_file(acme_file);
  if (kept && *kept && is_good_for_now(**kept, names, with_.time.now()))
    return renewal_look_interval;
  const auto made = order_certificate(
      {with_.config.acme_directory, names, [this](auto span) { return pause(span); }}, *account_);
  const auto stored = made ? with_.directory.write_secret_file(acme_file, *made) : made.failure();
  if (stored) {
    next_wait_ = std::chrono::minutes(1);
    return renewal_look_interval;
  }
  ++failed_orders_;
  const auto asked = stored.failure().retry_after().value_or(std::chrono::seconds(0));
  const auto wait = std::max(next_wait_, std::chrono::ceil<std::chrono::minutes>(asked));
  next_wait_ = std::min(next_wait_ * order_backoff, order_wait_max);
  with_.warn("no certificate for " + names.front() + ", next try in " +
             std::to_string(wait.count()) + " min: " + stored.failure().message());
  return wait;
}

void https_keeper::show(figure_list& out) const {
  const auto end = identity_.expires_at().value_or(timestamp());
  out.add("statushive_https_certificate_expiry_timestamp_seconds",
          "When the first of the certificates for HTTPS ends; 0 while there is none.",
          std::chrono::floor<std::chrono::seconds>(end).time_since_epoch().count());
  out.add("statushive_https_certificate_failures_total",
          "Changed files that were not taken, and orders by ACME that failed.",
          failed_loads_.load(), {{"source", "file"}});
  out.add("statushive_https_certificate_failures_total", {}, failed_orders_.load(),
          {{"source", "acme"}});
}

}  // namespace statushive::rest
