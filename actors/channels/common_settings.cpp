#include "actors/channels/common_settings.hpp"

#include <algorithm>

namespace statushive::channels {
namespace {

struct common_row {
  std::string_view name;
  setting_kind kind = setting_kind::text;
  std::string_view example;
  std::string_view description;
  bool is_for_mail = false;
  std::string_view pattern = {};
  std::string_view wanted = {};
};

constexpr common_row common_rows[] = {
    {"from_name", setting_kind::text, "Acme Status",
     "The sender's name that mail programs show next to the address.", true, ".{1,64}",
     "one line of up to 64 characters"},
    {"ehlo_name", setting_kind::text, "monitor.acme.example",
     "The host name to greet the mail server with, if its administrator requires a certain one. "
     "The default is the domain of the sender's address.",
     true, R"([A-Za-z0-9]([A-Za-z0-9.-]{0,251}[A-Za-z0-9])?|\[[0-9A-Za-z:.]{7,50}\])",
     "a host name, or an address in square brackets"},
    {"title_template", setting_kind::message, "{sign} {monitor.name} is {state}",
     "Your own title, as plain text with placeholders such as {title}, {monitor.name}, {state} and "
     "{monitor.tags}."},
    {"text_template", setting_kind::message, R"({text}\nRunbook: {monitor.description})",
     "Your own text, as plain text with placeholders such as {text}, {reason}, {began}, "
     "{monitor.tags} and {monitor.description}."},
    {"hide_target", setting_kind::boolean, "true",
     "Leaves the monitored address out of messages, and error details that could reveal it."},
    {"proxy", setting_kind::proxy, "http://proxy.example:3128",
     "An HTTP or SOCKS5 proxy for this channel; ask your network's administrator. The default is "
     "the cluster's notification_proxy, and none turns that off."},
    {"ca_certificate", setting_kind::certificate,
     "-----BEGIN CERTIFICATE----- MIIB… -----END CERTIFICATE-----",
     "The content of the PEM file of your own certificate authority, or of the server's "
     "self-signed certificate. Ask the server's administrator for it."},
    {"skip_verification", setting_kind::boolean, "true",
     "Accepts any certificate, so anybody on the way can read the messages and secrets. Prefer "
     "ca_certificate."},
};

}  // namespace

void add_common_settings(channel_type& type) {
  for (const auto& row : common_rows) {
    if (row.is_for_mail && !type.manner.sends_mail) continue;
    if (std::ranges::count(type.settings, row.name, &channel_setting::name) > 0) continue;
    auto& setting = type.settings.emplace_back();
    setting.name = row.name;
    setting.kind = row.kind;
    setting.is_secret = row.kind == setting_kind::proxy;
    setting.is_advanced = setting.is_common = true;
    setting.example = row.example;
    setting.description = row.description;
    setting.pattern = row.pattern;
    setting.wanted = row.wanted;
    setting.since_level = reliable_alerts_level;
  }
}

std::string common_setting(const channel_type& type, const json::object& settings,
                           std::string_view name) {
  const auto found = std::ranges::find(type.settings, name, &channel_setting::name);
  return found != type.settings.end() && found->is_common ? text_in(settings, name) : std::string();
}

}  // namespace statushive::channels
