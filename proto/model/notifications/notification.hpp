#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <vector>

#include "proto/model/heartbeat.hpp"
#include "proto/model/incident.hpp"
#include "proto/model/notifications/channel.hpp"

namespace statushive {

/// They sort in the order in which they were made.
using notification_id = strong_id<struct notification>;
/// The id of whatever a message is about: see alert_topic.
using subject_id = strong_id<struct subject_tag>;
/// Follows from page and address.
using subscriber_id = strong_id<struct subscriber>;

/// What kind of thing a subject is. Stored; never renumber.
enum class alert_topic : uint8_t {
  monitor = 1,
  incident = 2,  ///< One that a person opened.
  certificate = 3,
  node = 4,
  delivery = 5,  ///< Through a channel.
  page = 6,      ///< An incident in the words of a page.
};
template <>
inline constexpr auto names_of_enum<alert_topic> =
    names_table<alert_topic>({{alert_topic::monitor, "monitor"},
                              {alert_topic::incident, "incident"},
                              {alert_topic::certificate, "certificate"},
                              {alert_topic::node, "node"},
                              {alert_topic::delivery, "channel"},
                              {alert_topic::page, "status_page"}});

/// What a message says about its subject. Stored; never renumber.
enum class notification_kind : uint8_t {
  down = 1,  ///< Something is wrong with it.
  up = 2,
  unwatched = 3,  ///< Its end will not be told: it is paused, deleted, or no rule's any more.
  unstable = 4,
  reminder = 5,
  refresh = 6,  ///< For channel_manner::refresh.
  update = 7,
  acknowledged = 8,
  summary = 9,
  test = 10,
  confirmation = 11,  ///< Asks whether a visitor wants to subscribe.
};
template <>
inline constexpr auto names_of_enum<notification_kind> =
    names_table<notification_kind>({{notification_kind::down, "down"},
                                    {notification_kind::up, "up"},
                                    {notification_kind::unwatched, "unwatched"},
                                    {notification_kind::unstable, "unstable"},
                                    {notification_kind::reminder, "reminder"},
                                    {notification_kind::refresh, "refresh"},
                                    {notification_kind::update, "update"},
                                    {notification_kind::acknowledged, "acknowledged"},
                                    {notification_kind::summary, "summary"},
                                    {notification_kind::test, "test"},
                                    {notification_kind::confirmation, "confirmation"}});

[[nodiscard]] constexpr bool is_end(notification_kind kind) {
  return kind == notification_kind::up || kind == notification_kind::unwatched;
}

/// Stored; never renumber.
enum class notification_state : uint8_t {
  waiting = 1,
  accepted = 2,  ///< By the provider; whether a person has read it, nobody knows.
  failed = 3,
  gathered = 4,    ///< A summary tells it.
  superseded = 5,  ///< A later message tells the whole story, or its channel is gone.
};
template <>
inline constexpr auto names_of_enum<notification_state> =
    names_table<notification_state>({{notification_state::waiting, "waiting"},
                                     {notification_state::accepted, "accepted"},
                                     {notification_state::failed, "failed"},
                                     {notification_state::gathered, "gathered"},
                                     {notification_state::superseded, "superseded"}});

/// What a provider's answer means. Stored; never renumber.
enum class delivery_outcome : uint8_t {
  delivered = 1,
  later = 2,
  refused = 3,  ///< This message.
  gone = 4,     ///< The channel.
  moved = 5,
};
template <>
inline constexpr auto names_of_enum<delivery_outcome> =
    names_table<delivery_outcome>({{delivery_outcome::delivered, "delivered"},
                                   {delivery_outcome::later, "later"},
                                   {delivery_outcome::refused, "refused"},
                                   {delivery_outcome::gone, "gone"},
                                   {delivery_outcome::moved, "moved"}});

/// A subject as it was when a message was decided on: no secret, and no words of ours.
struct alert_facts {
  subject_id subject;
  alert_topic topic = alert_topic::monitor;
  std::string name;
  std::string target;  ///< Of a monitor: without the query. Of a page: its slug.
  incident_severity severity = incident_severity::major;
  failure_reason reason = failure_reason::none;
  std::string detail;  ///< What a check, a person or a provider said.
  timestamp since;
  std::optional<timestamp> until;  ///< Its end; of a certificate: when it expires.
  uint32_t failed_checks = 0;
  std::optional<incident_status> status;
  std::string acknowledged_by;
  // These stay empty below reliable_alerts_level.
  std::vector<std::string> tags;  ///< The monitor's tags.
  std::string description;        ///< The monitor's description.
  bool is_late = false;           ///< The outage was committed only after it had ended.

  static const record& rows();
  friend bool operator==(const alert_facts&, const alert_facts&) = default;
};

struct summary_line {
  notification_kind kind = notification_kind::down;
  alert_facts facts;

  static const record& rows();
  friend bool operator==(const summary_line&, const summary_line&) = default;
};

/// What one message tells in place of many.
struct storm_summary {
  uint32_t down = 0;
  uint32_t up = 0;
  uint32_t other = 0;
  uint32_t still_down = 0;          ///< Of the whole storm.
  std::vector<summary_line> lines;  ///< The first summary_lines_max.

  static const record& rows();
  friend bool operator==(const storm_summary&, const storm_summary&) = default;
};
inline constexpr size_t summary_lines_max = 100;

struct delivery_attempt {
  timestamp at;  ///< Its end.
  node_id node;
  delivery_outcome outcome = delivery_outcome::later;
  uint16_t status = 0;  ///< Of HTTP or SMTP; 0: there was no answer.
  std::string words;    ///< The provider's: one line of at most attempt_words_max bytes.
  std::chrono::milliseconds took{0};
  std::string blocked_address = {};  ///< The address that the guard refused; usually empty.

  static const record& rows();
  friend bool operator==(const delivery_attempt&, const delivery_attempt&) = default;
};
inline constexpr size_t attempt_words_max = 1024;
inline constexpr size_t attempts_kept = 5;

/// After so long a message that waits has failed, and a link acknowledges nothing any more.
inline constexpr std::chrono::hours notification_life{24};

/// One message for one channel. What is sent follows from it and the channel alone, so a repeat has
/// the same bytes.
struct notification {
  notification_id id;
  account_id account;
  channel_id channel;
  notification_id thread;  ///< The first message about the same outage; this one, if it is that.
  notification_kind kind = notification_kind::down;
  alert_facts facts;
  std::optional<storm_summary> summary;
  subscriber_id subscriber;           ///< Nil: it is for the channel's own recipients.
  std::optional<channel_spec> trial;  ///< Of a test that waits: the channel as it is to be tried.
  timestamp created_at;

  notification_state state = notification_state::waiting;
  timestamp expires_at;  ///< While it waits: when it fails. Then: when it is forgotten.
  timestamp due_at;      ///< Of the next attempt; zero: at once, whatever a clock says.
  node_id claimed_by;    ///< Who may be sending it.
  timestamp claimed_at;
  bool is_overtaken = false;  ///< It gets no further attempt: see notification_state::superseded.
  bool is_plain = false;      ///< It was refused once, and goes with nothing but title and link.
  uint32_t parts_done = 0;    ///< A bit for each of its requests that needs no repeat.
  uint32_t attempt_count = 0;
  std::vector<delivery_attempt> attempts;  ///< The latest attempts_kept, oldest first.
  json_text kept;                          ///< Of the answer, for later messages of the thread.
  uint32_t unconfirmed_attempts = 0;       ///< Attempts that failed but may have arrived.

  static const record& rows();
  friend bool operator==(const notification&, const notification&) = default;
};

/// A visitor who gets a status page's updates by e-mail.
struct subscriber {
  subscriber_id id;
  status_page_id page;
  std::string email;
  timestamp asked_at;
  bool is_confirmed = false;
  uint8_t refusals = 0;  ///< Mails in a row that the server refused.

  static const record& rows();
  friend bool operator==(const subscriber&, const subscriber&) = default;
};

}  // namespace statushive
