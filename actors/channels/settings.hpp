#pragma once

#include "actors/channels/channel_type.hpp"
#include "cluster/identity/cluster_key.hpp"
#include "proto/vocabulary/network.hpp"

namespace statushive::channels {

/// A channel's settings after a change: what is given as people meant it, null removed, defaults
/// filled in. A secret must be given again before it goes to another server, or through a proxy
/// that can read it, because whoever may edit could read it there. Errors: invalid_argument at
/// `settings.NAME`, with an example and without a secret's value.
[[nodiscard]] result<json::object> changed_settings(const channel_type& type,
                                                    const json::object& before,
                                                    const json::object& typed,
                                                    const address_policy& policy);

/// Refuses settings that a node at the cluster's feature level would ignore. Errors:
/// failed_precondition `feature_level_too_low` at `settings.NAME`.
[[nodiscard]] result<void> check_level(const channel_type& type, const json::object& settings,
                                       uint32_t cluster_level);

/// Makes the keys that the type generates and the settings lack. Answers these.
[[nodiscard]] json::object generate_keys(const channel_type& type, json::object& settings,
                                         random_source& random);

/// Writes `settings`, `secrets` and `sealed`.
void seal_settings(const channel_type& type, const json::object& settings, channel_spec& into,
                   const cluster::cluster_key& key, random_source& random);
/// All of them. Errors: corruption.
[[nodiscard]] result<json::object> open_settings(const channel_spec& of,
                                                 const cluster::cluster_key& key);

}  // namespace statushive::channels
