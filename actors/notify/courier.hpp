#pragma once

#include <map>
#include <mutex>
#include <string>

#include "actors/notify/envelope.hpp"
#include "actors/notify/transport.hpp"
#include "proto/model/notifications/notification_command.hpp"

namespace statushive::notify {

struct delivery {
  delivery_report report;     ///< For the state.
  channels::verdict verdict;  ///< For the channel's lane.
};

/// Makes one attempt: renders, sends, judges, and says when the next one is due. Tests and alerts
/// go this one way. Thread-safe.
class courier {
 public:
  /// All outlive the object.
  struct parts {
    const channels::channel_types& types;
    const cluster::cluster_key& key;
    const clock& time;
    random_source& random;
    node_id self;
    std::string public_url;  ///< Empty: the address at which the channel was saved.
  };
  explicit courier(parts with) : with_(std::move(with)) {}

  /// Blocks as long as the transport does, for each recipient.
  [[nodiscard]] delivery deliver(const envelope& what, transport& by);

 private:
  struct access_token {
    std::string text;
    steady_time good_until;
  };

  struct attempt;

  [[nodiscard]] channels::verdict send(const envelope& what, attempt& state);
  [[nodiscard]] channels::verdict send_requests(const channels::channel_type& type,
                                                boost::json::object settings,
                                                boost::json::object values, attempt& state) const;
  [[nodiscard]] transport_answer send_mail(const boost::json::object& settings,
                                           const boost::json::object& values, const std::string& to,
                                           attempt& state);
  /// A token as the body with status 200, or why there is none as a mail server would say it.
  [[nodiscard]] transport_answer token_for(const boost::json::object& settings,
                                           const std::string& refused, attempt& state);

  const parts with_;
  std::mutex mutex_;
  std::map<std::string, access_token> tokens_;  ///< Those that are good, by their request.
};

}  // namespace statushive::notify
