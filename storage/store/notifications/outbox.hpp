#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "storage/store/apply_context.hpp"
#include "storage/store/notifications/notification_rows.hpp"

namespace statushive::storage {

/// For one channel; what comes beyond has failed.
inline constexpr uint32_t waiting_notifications_max = 250'000;
/// Those that wait no more are kept so long, and so many in the cluster.
inline constexpr std::chrono::days notifications_kept_for{30};
inline constexpr uint64_t notifications_kept_max = 200'000;

/// Work for later, or too much for one command. Stored; never renumber.
enum class review_kind : uint8_t {
  alert = 1,        ///< Of an account's subject.
  all_alerts = 2,   ///< Of an account whose channels or rules changed, from a subject on.
  monitors = 3,     ///< Of an account that has its first channel, from a number on.
  summary = 4,      ///< Of a channel.
  expiry = 5,       ///< Of what waits for a channel.
  mailing = 6,      ///< Of a notification, from a subscriber on.
  unconfirmed = 7,  ///< A page's subscriber.
  subscribers = 8,  ///< Of a page that is gone.
};
struct review {
  timestamp due;
  review_kind kind = review_kind::alert;
  std::string of;  ///< An id, and where to go on: see the kind.
};

/// Who of an account may be told something.
struct audience {
  std::vector<channel> channels;
  std::vector<notification_rule> rules;
};

/// The rows of notifications, as one command changes them. A read that fails yields nothing and is
/// remembered for done(): the node then stops and drops all that was written, so no caller looks at
/// each read.
class outbox {
 public:
  explicit outbox(apply_context& of) : context(of) {}

  apply_context& context;

  template <class T>
  [[nodiscard]] T read(result<T> found) {
    if (found) return *std::move(found);
    note(found.failure());
    return {};
  }
  void note(const result<void>& outcome);
  /// Comes last. Answers `outcome`, or the first failure.
  [[nodiscard]] command_result done(command_result outcome = std::string());

  /// Read once: changes of channels and rules come before.
  [[nodiscard]] const audience& audience_of(const account_id& account);
  /// Written by done().
  [[nodiscard]] channel_state& state_of(const channel_id& id, const account_id& account);
  void forget_state(const channel_id& id);

  /// With a new id, as the first of its thread. Not stored yet.
  [[nodiscard]] notification make(const channel& to, notification_kind kind, alert_facts facts);
  /// Stores a new message, or one that take() gave.
  void put(notification message);
  /// The same, in a state in which it waits no more.
  void finish(notification message, notification_state as);
  /// Removes a message's rows. REQUIRES: it is stored so.
  void take(const notification& message);
  /// Forgets up to so many finished messages that are too old, or too many.
  void forget_finished(uint64_t most);

  /// Once, however often it is asked for.
  void plan(const review& work);
  void cancel(const review& work);
  /// The first that is due, which is planned no more.
  [[nodiscard]] std::optional<review> take_due();
  /// Up to `most` rows from the key on, among those that begin with the same id.
  [[nodiscard]] std::vector<std::pair<std::string, std::string>> rows_from(table rows,
                                                                           const std::string& key,
                                                                           size_t most);

 private:
  [[nodiscard]] notification_id next_id(const channel_id& of);

  std::optional<error> failure_;
  std::map<account_id, audience> audiences_;
  std::map<channel_id, channel_state> states_;
};

}  // namespace statushive::storage
