#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <type_traits>
#include <utility>

#include "actors/gateway/identity/rate_limiter.hpp"
#include "actors/gateway/reply.hpp"
#include "actors/gateway/streams/live_source.hpp"
#include "actors/gateway/streams/part_source.hpp"
#include "rest/http/server.hpp"

namespace statushive::rest {

/// Gets the details of answers with status 500, which clients do not see, and of answers that the
/// documents do not list: the route, and the request id with the error. Thread-safe; must not
/// block.
using api_log = std::function<void(std::string_view where, std::string_view what)>;

/// What an answer says of the resource that it shows.
struct shown_resource {
  uint64_t revision = 0;   ///< For the header ETag; 0: none.
  std::string location{};  ///< The path, for the header Location of a creation; empty: none.
};

/// `"17"`: the revision as a strong entity tag (RFC 9110, 8.8.3).
[[nodiscard]] std::string entity_tag(uint64_t revision);

/// Answers one request in the API's form. Copyable, usable from any thread; the first answer
/// counts.
class answer {
 public:
  /// What an answer knows of its route. Lives as long as the routes and every answer.
  struct origin {
    std::string route;  ///< `GET /api/monitors/:id`
    api_log log;
    std::function<bool(std::string_view code)> lists_error;  ///< Whether the documents do.
    /// How far this node's state is, for the header X-Index; null where answers do not say it.
    std::function<uint64_t()> applied_index;
    /// Pages of every origin may read what it answers: nothing in it is for one visitor only.
    bool is_for_all_origins = false;
    bool is_paged = false;  ///< By a parameter `limit`.
  };

  answer(http::responder to, std::shared_ptr<const origin> from, std::string request_id)
      : to_(std::move(to)), from_(std::move(from)), request_id_(std::move(request_id)) {}

  void send(int status, std::string body) const;
  void send(int status, std::string body, const shown_resource& of) const;
  /// What is not JSON.
  void send(http::response whole) const;
  /// 204.
  void send_no_content() const;
  void fail(const error& why) const;
  /// Sends the parts, each when the client has room for it. An error instead of the first one is an
  /// ordinary answer; after a later one, which is logged, the body breaks off. A part may take
  /// part_timeout, unless `head` says otherwise.
  void stream(http::response head, const std::shared_ptr<part_source>& parts) const;

  /// Sends the head at once and the texts as they come, for as long as client and node stay.
  void follow(http::response head, std::shared_ptr<live_source> texts) const;

  static constexpr std::chrono::seconds part_timeout{30};
  /// A larger page of a list is refused: cut short, it would look like the last one.
  static constexpr size_t page_bytes_max = 16 << 20;

  /// For a gateway: sends what `render(value)` makes of the value, or the error.
  template <class T, class Render>
  [[nodiscard]] reply<T> with(int status, Render render) const {
    return [self = *this, status, render](result<T> outcome) {
      if (!outcome) return self.fail(outcome.failure());
      if constexpr (std::is_void_v<T>) {
        self.send(status, render());
      } else {
        self.send(status, render(*outcome));
      }
    };
  }
  /// The same, with the headers of the one resource that it shows: `describe(value)` is a
  /// shown_resource.
  template <class T, class Render, class Describe>
  [[nodiscard]] reply<T> with(int status, Render render, Describe describe) const {
    return [self = *this, status, render, describe](result<T> outcome) {
      if (!outcome) return self.fail(outcome.failure());
      self.send(status, render(*outcome), describe(*outcome));
    };
  }
  /// For a gateway whose success has nothing to show: sends 204, or the error.
  [[nodiscard]] reply<void> with_no_content() const;
  /// For a gateway whose answer comes in parts: streams them behind the head, or sends the error.
  [[nodiscard]] reply<std::shared_ptr<part_source>> with_stream(http::response head) const;
  /// For a gateway whose answer comes when something happens: follows it, or sends the error.
  [[nodiscard]] reply<std::shared_ptr<live_source>> with_events(http::response head) const;

  /// Gets a response before it is sent, and must answer through `onward`, at once or later. It
  /// runs on the thread that answers, so it must not block.
  using interceptor = std::function<void(http::response response, const answer& onward)>;
  /// A copy whose responses go to `first`; streams and events that have begun do not.
  [[nodiscard]] answer intercepted(interceptor first) const;

  /// From now on answers say how much of the limit is left. Called before there is one.
  void limited_by(const rate_standing& standing);
  /// The same for how old what they show may be, in milliseconds or `unknown`.
  void as_old_as(std::string staleness) { staleness_ = std::move(staleness); }
  /// From now on larger JSON is packed.
  void may_gzip() { may_gzip_ = true; }

 private:
  /// Adds the headers that answers of the route have in common.
  void complete(http::response& head) const;
  /// Says why an answer that has begun breaks off.
  [[nodiscard]] std::function<void(const error&)> break_log() const;

  http::responder to_;
  std::shared_ptr<const origin> from_;
  std::string request_id_;
  std::optional<rate_standing> limit_;  ///< The one with the least left, of several.
  std::string staleness_;               ///< Empty: it is not said.
  bool may_gzip_ = false;
  std::shared_ptr<const std::function<void(http::response)>> diversion_;  ///< Null: none.
};

}  // namespace statushive::rest
