#include "cluster/link/greeting.hpp"

#include <algorithm>

#include "link.pb.h"

namespace statushive::cluster {
namespace {

namespace pb = statushive::v1;

constexpr size_t farewell_text_max = 200;
/// No peer may make the windows so small that nothing fits, nor give more than numbers hold.
constexpr uint32_t window_min = 1 << 10;
constexpr uint32_t window_max = 1 << 30;

/// Without control characters, which could forge lines of the log.
std::string log_text(std::string text) {
  text.resize(std::min(text.size(), farewell_text_max));
  std::replace_if(
      text.begin(), text.end(), [](char c) { return c < ' ' || c > '~'; }, '?');
  return text;
}

}  // namespace

std::string encode(const greeting& value) {
  pb::LinkGreeting message;
  message.set_protocol_version(value.protocol_version);
  message.set_feature_level(value.feature_level);
  message.set_cluster_id(std::string(value.cluster.raw()));
  message.set_node_id(value.node.value());
  message.set_incarnation(value.incarnation);
  message.set_process(value.process);
  message.set_address(log_text(value.address));
  message.set_is_duplicate(value.is_duplicate);
  for (const auto window : value.windows)
    message.add_windows(static_cast<uint32_t>(window));
  return message.SerializeAsString();
}

result<greeting> decode_greeting(std::string_view bytes) {
  pb::LinkGreeting message;
  if (!message.ParseFromArray(bytes.data(), static_cast<int>(bytes.size()))) {
    return corrupt("greeting");
  }
  const auto cluster = cluster_id::from_raw(message.cluster_id());
  if (!cluster || message.node_id() == 0) return corrupt("greeting");
  greeting value{message.protocol_version(), message.feature_level(), *cluster,
                 node_id(message.node_id()), message.incarnation()};
  value.process = message.process();
  value.address = log_text(message.address());
  value.is_duplicate = message.is_duplicate();
  if (static_cast<size_t>(message.windows_size()) < link_streams) return corrupt("greeting");
  for (size_t i = 0; i < link_streams; ++i) {
    const auto window = message.windows(static_cast<int>(i));
    if (window < window_min || window > window_max) return corrupt("greeting");
    value.windows[i] = window;
  }
  return value;
}

std::string encode(const farewell& value) {
  pb::LinkFarewell message;
  message.set_reason(static_cast<pb::LinkFarewellReason>(value.reason));
  message.set_text(log_text(value.text));
  return message.SerializeAsString();
}

result<farewell> decode_farewell(std::string_view bytes) {
  pb::LinkFarewell message;
  if (!message.ParseFromArray(bytes.data(), static_cast<int>(bytes.size()))) {
    return corrupt("farewell");
  }
  const auto reason = message.reason();
  const auto is_known = reason > 0 && reason <= static_cast<int>(farewell_reason::duplicate);
  return farewell{is_known ? static_cast<farewell_reason>(reason) : farewell_reason::other,
                  log_text(message.text())};
}

}  // namespace statushive::cluster
