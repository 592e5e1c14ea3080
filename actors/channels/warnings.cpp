#include "actors/channels/warnings.hpp"

#include <re2/re2.h>

#include "actors/channels/common_settings.hpp"
#include "actors/channels/message_template.hpp"
#include "proto/vocabulary/network.hpp"

namespace statushive::channels {
namespace {

std::string unusual_value(const channel_type& type, const channel_setting& about) {
  if (!about.warning.empty()) return about.warning;
  return "The setting " + about.name + " does not have the form that is usual for " + type.label +
         ", such as " + about.example + ". Send a test to make sure that it works.";
}

}  // namespace

std::vector<std::string> warnings_about(const channel_type& type, const json::object& settings,
                                        const std::string& server) {
  std::vector<std::string> all;
  for (const auto& about : type.settings) {
    if (!about.usual_pattern.empty() && settings.contains(about.name) &&
        !RE2::FullMatch(text_in(settings, about.name), about.usual_pattern)) {
      all.push_back(unusual_value(type, about));
    }
    // People bring templates from other products (Uptime Kuma, issue 6190).
    if (about.kind == setting_kind::body &&
        text_in(settings, about.name).find("{{") != std::string::npos) {
      all.push_back("The setting " + about.name +
                    " has {{, which is sent as it is. Placeholders have single braces: {title}.");
    }
  }
  const auto title = common_setting(type, settings, "title_template");
  if (!title.empty() && !tells_the_state(title)) {
    all.emplace_back(
        "The title is the same for an outage and its recovery. Add {state} or {title} to "
        "title_template.");
  }
  if (!common_setting(type, settings, "skip_verification").empty()) {
    all.emplace_back(
        "The server's certificate is not verified, so others can read the messages and secrets. "
        "Set ca_certificate instead of skip_verification.");
  }
  if (const auto target = parse_url(server); target && is_loopback(*target)) {
    all.push_back("Links in messages lead to " + server +
                  ", which other devices cannot open. Start the nodes with --public-url.");
  }
  return all;
}

}  // namespace statushive::channels
