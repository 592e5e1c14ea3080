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

/// A way to reach people or their programs. validate() leaves out the settings, which only its type
/// knows.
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
  /// Doubts about the settings, as sentences. Never stored: the gateway adds them to responses.
  std::vector<std::string> warnings = {};

  static const record& rows();
  friend bool operator==(const channel_spec&, const channel_spec&) = default;

  static constexpr owned_kind kind{
      .stored = {.table = 0x70, .command = 52, .since_level = 5},
      .noun = "channel",
      .collection = "/api/channels",
      .one = "channel",
      .many = "channels",
      .full = "too_many_channels",
      .in_use = "channel_in_use",
      .per_account_max = 100,
      .example = R"({"name":"Ops","type":"webhook","settings":{"url":"https://ops.example/"}})",
      .columns = "name active broken type",
      .effect = "sends by",
      .group = {"Channels", "Canaux"},
      .lists = {"Lists the account's channels, by name.", "Énumère les canaux du compte, par nom."},
      .creates = {"Creates a channel; without rules it is told of every outage.",
                  "Crée un canal ; sans règles, il est informé de chaque panne."},
      .shows = {"Shows a channel.", "Affiche un canal."},
      .updates = {"Changes a channel.", "Modifie un canal."},
      .deletes = {"Deletes a channel, with the messages that wait for it.",
                  "Supprime un canal, avec les messages qui l'attendent."}};
};

using channel_id = strong_id<channel_spec>;
using channel = owned_resource<channel_spec>;

/// Its owner sends all that is for the channel, so one node keeps its rate and order.
/// REQUIRES: shard_count > 0
[[nodiscard]] shard_number shard_of(const channel_id& id, uint16_t shard_count);

}  // namespace statushive
