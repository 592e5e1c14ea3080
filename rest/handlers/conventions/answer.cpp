#include "rest/handlers/conventions/answer.hpp"

#include <algorithm>

#include "rest/handlers/conventions/error_response.hpp"
#include "rest/http/gzip.hpp"

namespace statushive::rest {
namespace {

void add_limit(http::response& to, const rate_standing& standing) {
  to.headers.emplace_back("RateLimit-Limit", std::to_string(standing.limit));
  to.headers.emplace_back("RateLimit-Remaining", std::to_string(standing.remaining));
  to.headers.emplace_back("RateLimit-Reset", std::to_string(standing.reset.count()));
}

/// Less fits into one packet as it is. What varies by the coding has chosen its own.
bool is_worth_packing(const http::response& whole) {
  constexpr size_t bytes_min = 1024;
  return whole.body.size() >= bytes_min && whole.content_type.starts_with("application/json") &&
         std::ranges::none_of(whole.headers, [](const auto& one) {
           return one.first == "Vary" && one.second == "Accept-Encoding";
         });
}

/// What goes to the log of an error: `request ID: not_found gone: it is gone`.
std::string describe(const std::string& request_id, const error& why) {
  return "request " + request_id + ": " + std::string(name_of(why.code())) + ' ' + why.reason() +
         ": " + why.message();
}

/// Passes on what a gateway gives. While a part is owed the question keeps the gateway's source, so
/// that it does not go away while it reads.
class forwarded_parts final : public http::body_source {
 public:
  using failure_log = std::function<void(const error&)>;

  forwarded_parts(std::shared_ptr<part_source> from, failure_log log)
      : from_(std::move(from)), log_(std::move(log)) {}

  void next(giver give) override {
    from_->next([from = from_, log = log_, give = std::move(give)](result<std::string> part) {
      if (part) {
        const bool is_end = part->empty();
        return give(is_end ? http::body_part::end() : http::body_part::of(*std::move(part)));
      }
      log(part.failure());
      give(http::body_part::failure());
    });
  }

 private:
  const std::shared_ptr<part_source> from_;
  const failure_log log_;
};

/// Passes on what happens. The question does not keep the source, whose end withdraws it.
class forwarded_texts final : public http::body_source {
 public:
  forwarded_texts(std::shared_ptr<live_source> from, std::function<void(const error&)> log)
      : from_(std::move(from)), log_(std::move(log)) {}

  void next(giver give) override {
    from_->next([log = log_, give = std::move(give)](result<shared_text> text) {
      if (text) {
        return give(*text ? http::body_part::sharing(*std::move(text)) : http::body_part::end());
      }
      log(text.failure());
      give(http::body_part::failure());
    });
  }

 private:
  const std::shared_ptr<live_source> from_;
  const std::function<void(const error&)> log_;
};

}  // namespace

std::string entity_tag(uint64_t revision) {
  return '"' + std::to_string(revision) + '"';
}

void answer::send(int status, std::string body) const {
  send(status, std::move(body), {});
}

void answer::send(int status, std::string body, const shown_resource& of) const {
  if (from_->is_paged && body.size() > page_bytes_max) {
    return fail(error(errc::invalid_argument, "invalid_parameter",
                      "limit makes a page of " + std::to_string(body.size()) + " bytes, at most " +
                          std::to_string(page_bytes_max) + " are allowed")
                    .at("limit")
                    .hinting("ask for fewer at a time"));
  }
  auto response = json_response(status, std::move(body));
  if (of.revision != 0) response.headers.emplace_back("ETag", entity_tag(of.revision));
  if (!of.location.empty()) response.headers.emplace_back("Location", of.location);
  send(std::move(response));
}

void answer::send(http::response whole) const {
  if (diversion_) return (*diversion_)(std::move(whole));
  complete(whole);
  if (is_worth_packing(whole)) {
    whole.headers.emplace_back("Vary", "Accept-Encoding");
    if (may_gzip_) {
      whole.headers.emplace_back("Content-Encoding", "gzip");
      whole.body = http::gzip(whole.body, http::gzip_effort::quick);
    }
  }
  to_.send(std::move(whole));
}

void answer::complete(http::response& head) const {
  if (limit_) add_limit(head, *limit_);
  if (from_->applied_index) {
    head.headers.emplace_back("X-Index", std::to_string(from_->applied_index()));
  }
  if (from_->is_for_all_origins) head.headers.emplace_back("Access-Control-Allow-Origin", "*");
  if (!staleness_.empty()) head.headers.emplace_back("X-Staleness-Ms", staleness_);
}

void answer::send_no_content() const {
  auto response = json_response(204, {});
  response.content_type.clear();
  send(std::move(response));
}

void answer::fail(const error& why) const {
  auto response = error_response(why);
  if (response.status == internal_status || !from_->lists_error(why.reason())) {
    from_->log(from_->route, describe(request_id_, why));
  }
  send(std::move(response));
}

void answer::stream(http::response head, const std::shared_ptr<part_source>& parts) const {
  parts->next([self = *this, head = std::move(head), parts](result<std::string> first) {
    if (!first) return self.fail(first.failure());
    auto whole = head;
    whole.body = *std::move(first);
    if (whole.body.empty()) return self.send(std::move(whole));
    if (!whole.body_timeout) whole.body_timeout = part_timeout;
    self.complete(whole);
    self.to_.send(std::move(whole), std::make_shared<forwarded_parts>(parts, self.break_log()));
  });
}

void answer::follow(http::response head, std::shared_ptr<live_source> texts) const {
  head.body_timeout.reset();
  complete(head);
  to_.send(std::move(head), std::make_shared<forwarded_texts>(std::move(texts), break_log()));
}

std::function<void(const error&)> answer::break_log() const {
  return [from = from_, request_id = request_id_](const error& why) {
    from->log(from->route, describe(request_id, why) + " (the answer breaks off)");
  };
}

reply<void> answer::with_no_content() const {
  return [self = *this](const result<void>& outcome) {
    outcome ? self.send_no_content() : self.fail(outcome.failure());
  };
}

reply<std::shared_ptr<part_source>> answer::with_stream(http::response head) const {
  return [self = *this, head = std::move(head)](result<std::shared_ptr<part_source>> parts) {
    parts ? self.stream(head, *parts) : self.fail(parts.failure());
  };
}

reply<std::shared_ptr<live_source>> answer::with_events(http::response head) const {
  return [self = *this, head = std::move(head)](result<std::shared_ptr<live_source>> texts) {
    texts ? self.follow(head, *std::move(texts)) : self.fail(texts.failure());
  };
}

answer answer::intercepted(interceptor first) const {
  auto diverted = *this;
  diverted.diversion_ = std::make_shared<const std::function<void(http::response)>>(
      [first = std::move(first), onward = *this](http::response response) {
        first(std::move(response), onward);
      });
  return diverted;
}

void answer::limited_by(const rate_standing& standing) {
  if (!limit_ || standing.remaining <= limit_->remaining) limit_ = standing;
}

}  // namespace statushive::rest
