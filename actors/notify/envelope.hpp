#pragma once

#include <string>

#include "actors/channels/channel_type.hpp"
#include "cluster/identity/cluster_key.hpp"
#include "proto/model/notifications/notification.hpp"
#include "proto/vocabulary/network.hpp"
#include "storage/store/tables.hpp"

namespace statushive::notify {

/// All that one attempt needs of the state.
struct envelope {
  notification message;
  channel_spec to;
  json_text kept;         ///< Of the thread's first message.
  std::string recipient;  ///< A subscriber's address; empty: the channel's own.
  address_policy policy;
  std::string cluster_proxy = {};  ///< The cluster's notification_proxy; may be empty.
  /// The subject as the thread's first message has it, while that message is stored.
  std::optional<alert_facts> first_facts = {};
};

/// Nothing unless the message waits, claimed by the node, and has somebody to go to.
[[nodiscard]] result<std::optional<envelope>> envelope_of(const storage::table_reader& state,
                                                          const notification_id& id,
                                                          const channel_spec& to, node_id self);

/// The message with no more than the channel's readers may see: see the setting `hide_target`.
[[nodiscard]] notification visible_part(const notification& message, const channel_spec& to,
                                        const channels::channel_type& type);

/// What fills the holes of the channel's type, with the channel's own templates applied. Links
/// begin with `server`; without one there are none.
[[nodiscard]] boost::json::object values_of(const envelope& what,
                                            const channels::channel_type& type,
                                            const std::string& server,
                                            const cluster::cluster_key& key);
/// Removes what a provider may have refused: buttons, threads and great length. Title and text
/// stay, and the link follows the text.
void make_plain(boost::json::object& values);

}  // namespace statushive::notify
