#pragma once

#include <chrono>
#include <string>
#include <vector>

#include "proto/model/shard.hpp"
#include "proto/model/status_page.hpp"

namespace statushive {

/// What `apply` must know of a channel's type, whose declaration it may not read.
struct channel_manner {
  /// About so many subjects it is told at once within storm_window; what follows is gathered. 0:
  /// nothing ever is.
  uint8_t lead = 0;
  bool keeps_tickets = false;       ///< What it is told stays open there until it is told the end.
  std::chrono::seconds refresh{0};  ///< It forgets what it is not told again so often; 0: never.
  bool sends_mail = false;

  static const record& rows();
  friend bool operator==(const channel_manner&, const channel_manner&) = default;
};

/// A way to reach people or their programs.
struct channel_spec {
  std::string name;
  std::string type;
  json_text settings;                ///< Of its type; in the state, only those that are no secret.
  std::vector<std::string> secrets;  ///< The names of those in `sealed`.
  bool active = true;
  bool only_down = false;
  page_language language = page_language::english;
  std::string time_zone = "UTC";
  status_page_id page;  ///< Not nil: it is told what this page tells, and no alerts.
  std::string broken;   ///< Why nothing is sent; empty while it works.
  std::string sealed;   ///< The secret settings as a JSON object, sealed with the cluster key.
  channel_manner manner;
  std::string server_address;  ///< At which it was last saved: for links, without `--public-url`.

  static const record& rows();
  static const owned_kind& kind();
  friend bool operator==(const channel_spec&, const channel_spec&) = default;
};

/// All but the settings, which only its type knows. Errors: invalid_argument at the field.
[[nodiscard]] result<void> validate(const channel_spec& spec);

using channel_id = strong_id<channel_spec>;
using channel = owned_resource<channel_spec>;

/// Its owner sends all that is for the channel, so one node keeps its rate and order.
/// REQUIRES: shard_count > 0
[[nodiscard]] shard_number shard_of(const channel_id& id, uint16_t shard_count);

}  // namespace statushive
