#include "actors/gateway/notifications/completions.hpp"

#include <boost/json/serialize.hpp>

#include "actors/channels/settings.hpp"
#include "actors/channels/warnings.hpp"
#include "actors/notify/notifier.hpp"
#include "actors/zones/time_zone.hpp"
#include "actors/zones/wall_clock.hpp"
#include "proto/vocabulary/text.hpp"
#include "storage/store/cluster/cluster_store.hpp"
#include "storage/store/cluster/settings_store.hpp"

namespace statushive {
namespace {

result<void> check_chosen_zone(const std::string* name) {
  if (name == nullptr || is_time_zone(*name)) return {};
  return invalid_field("time_zone",
                       "is '" + *name + "', allowed is an IANA name such as Europe/Paris");
}

error no_channel_type(const std::string& name, const channels::channel_types& all) {
  std::string known;
  for (const auto& one : all)
    known += (known.empty() ? "" : ", ") + one.first;
  return invalid_field("type", "is '" + name + "', allowed are " + known);
}

}  // namespace

result<void> completion<channel_spec>::complete(const gateway_services& with, const caller& who,
                                                const channel_spec* before,
                                                changes<channel_spec>& patch) {
  if (auto known = check_chosen_zone(patch.find(&channel_spec::time_zone)); !known) return known;
  auto spec = patch.applied_to(before != nullptr ? *before : channel_spec());
  const auto& all_types = with.notifier->types();
  const auto found = all_types.find(folded_name(spec.type));
  if (found == all_types.end()) return no_channel_type(spec.type, all_types);
  const auto& type = found->second;
  if (before != nullptr && type.name != before->type)
    return invalid_field("type", "cannot change from " + before->type + ": create another channel");
  patch[&channel_spec::type] = type.name;
  patch[&channel_spec::manner] = type.manner;
  patch[&channel_spec::server_address] = who.server_address;
  if (patch.find(&channel_spec::settings) == nullptr) return {};

  const auto rules = current_settings(with.control.view());
  if (!rules) return rules.failure();
  const auto stored =
      before != nullptr ? channels::open_settings(*before, with.key) : boost::json::object();
  if (!stored) return stored.failure();
  auto all = changed_settings(type, *stored, channels::parsed_object(spec.settings.text),
                              address_policy(rules->allow_targets));
  if (!all) return all.failure();
  const auto level = cluster_feature_level(with.control.view());
  if (!level) return level.failure();
  if (auto known = channels::check_level(type, *all, *level); !known) return known;
  if (before == nullptr) {
    generated.text = boost::json::serialize(generate_keys(type, *all, with.random));
  } else if (*all == *stored) {
    patch.forget(&channel_spec::settings);
    return {};
  }
  seal_settings(type, *all, spec, with.key, with.random);
  patch[&channel_spec::settings] = spec.settings;
  patch[&channel_spec::secrets] = spec.secrets;
  patch[&channel_spec::sealed] = spec.sealed;
  return {};
}

void completion<channel_spec>::reveal(channel_spec& made) const {
  auto shown = channels::parsed_object(made.settings.text);
  for (const auto& one : channels::parsed_object(generated.text))
    shown[one.key()] = one.value();
  made.settings.text = boost::json::serialize(shown);
}

void annotate(const gateway_services& with, channel_spec& shown) {
  if (with.notifier == nullptr) return;
  const auto& all_types = with.notifier->types();
  const auto found = all_types.find(shown.type);
  const auto settings = channels::open_settings(shown, with.key);
  if (found == all_types.end()) {
    shown.warnings = {"This node has no channel type " + shown.type +
                      ", so it cannot send the messages. Give all nodes the same --channel-types."};
  } else if (!settings) {
    shown.warnings = {"The secret settings cannot be read: " + settings.failure().message()};
  } else {
    const auto& public_url = with.notifier->public_url();
    shown.warnings = channels::warnings_about(
        found->second, *settings, public_url.empty() ? shown.server_address : public_url);
  }
}

result<void> completion<notification_rule_spec>::complete(const gateway_services& with,
                                                          const caller& /*who*/,
                                                          const notification_rule_spec* /*before*/,
                                                          changes<notification_rule_spec>& patch) {
  const auto* zone = patch.find(&notification_rule_spec::time_zone);
  if (auto known = check_chosen_zone(zone); !known) return known;
  if (zone != nullptr)
    patch[&notification_rule_spec::offsets] = wall_clock(*zone).offsets(with.time.now());
  return {};
}

}  // namespace statushive
