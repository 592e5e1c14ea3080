#include "actors/gateway/checks/check_secrets.hpp"

#include "actors/checks/check_options.hpp"
#include "cluster/identity/base64url.hpp"
#include "cluster/identity/cluster_key.hpp"
#include "proto/model/checks/check_types.hpp"

namespace statushive {
namespace {

void seal_text(std::string& text, const cluster::cluster_key& key, random_source& random) {
  if (!text.empty()) text = to_base64url(key.seal(text, random));
}

result<void> validate_open(const monitor_spec& spec) {
  const auto sound = validate(spec);
  return sound ? checks::validate_options(spec) : sound;
}

bool goes_elsewhere(const monitor_spec& before, const monitor_spec& after) {
  const auto from = target_of(before.type, before.url);
  const auto to = target_of(after.type, after.url);
  return !from || !to || !checks::is_same_origin(*from, *to) || before.proxy != after.proxy;
}

}  // namespace

result<void> open_secrets(monitor_spec& spec, const cluster::cluster_key& key) {
  for (const auto& [member, name] : monitor_secrets) {
    if ((spec.*member).empty()) continue;
    auto opened = key.open(from_base64url(spec.*member).value_or(""));
    if (!opened) return opened.failure();
    spec.*member = *std::move(opened);
  }
  return {};
}

result<void> admit_spec(monitor_spec& typed, const cluster::cluster_key& key,
                        random_source& random) {
  if (auto sound = validate_open(typed); !sound) return sound;
  for (const auto& [member, name] : monitor_secrets) {
    if (typed.*member == hidden_secret)
      return invalid_field(name, "is what answers show in its place, the secret itself is needed");
    seal_text(typed.*member, key, random);
  }
  return {};
}

result<void> admit_patch(monitor_patch& typed, monitor_spec stored, const cluster::cluster_key& key,
                         random_source& random) {
  if (auto opened = open_secrets(stored, key); !opened) return opened;
  for (const auto& [member, name] : monitor_secrets) {
    if (typed.find(member) != nullptr && typed[member] == hidden_secret) typed.forget(member);
  }
  const auto merged = changed(stored, typed);
  if (auto sound = validate_open(merged); !sound) return sound;
  for (const auto& [member, name] : monitor_secrets) {
    if (typed.find(member) != nullptr) {
      seal_text(typed[member], key, random);
    } else if (!(stored.*member).empty() && goes_elsewhere(stored, merged)) {
      return invalid_field(name, "must be given again, or null, for another server or proxy");
    }
  }
  return {};
}

}  // namespace statushive
