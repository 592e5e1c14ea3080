#include "actors/channels/message_style.hpp"

#include <algorithm>
#include <array>

namespace statushive::channels {
namespace {

using tone = message_tone;
using loudness = message_loudness;

bool is_alert(notification_kind kind) {
  using enum notification_kind;
  return kind == down || kind == unstable || kind == reminder;
}

message_style alert_style(tone look, incident_severity severity) {
  if (severity == incident_severity::critical) return {look, loudness::critical, true};
  return {look, severity == incident_severity::major ? loudness::high : loudness::normal, true};
}

message_style summary_style(const storm_summary& storm, incident_severity severity) {
  const auto& lines = storm.lines;
  if (storm.down > 0 || std::ranges::any_of(lines, is_alert, &summary_line::kind))
    return alert_style(tone::outage, severity);
  if (std::ranges::any_of(lines, [](const auto& line) { return line.facts.is_late; }))
    return {tone::warning, loudness::normal};
  if (storm.still_down > 0) return {tone::warning, loudness::quiet};
  return {storm.other > 0 ? tone::info : tone::recovery, loudness::quiet};
}

}  // namespace

message_style style_of(const notification& message) {
  using enum notification_kind;
  const auto& facts = message.facts;
  if (message.summary) return summary_style(*message.summary, facts.severity);
  // It is over, but this is the only news of the outage, so it must be noticed.
  if (facts.is_late) return {tone::warning, loudness::normal};
  if (is_alert(message.kind)) {
    const bool is_warning = message.kind == unstable || facts.topic == alert_topic::certificate;
    return alert_style(is_warning ? tone::warning : tone::outage, facts.severity);
  }
  if (is_expiry(message)) return {tone::outage, loudness::normal};
  switch (message.kind) {
    case up: return {tone::recovery, loudness::quiet};
    case unwatched: return {tone::info, loudness::quiet};
    case acknowledged: return {tone::acknowledged, loudness::quiet};
    case refresh: return {tone::outage, loudness::quiet};
    case update: return {tone::warning, loudness::normal};
    default: return {};
  }
}

uint32_t color_of(message_tone look) {
  constexpr auto colors =
      std::to_array<uint32_t>({0xd92d20, 0xf79009, 0x12b76a, 0x2e90fa, 0x667085});
  return colors.at(static_cast<size_t>(look));
}

std::string_view sign_of(message_tone look) {
  constexpr auto signs = std::to_array<std::string_view>({"🔴", "🟠", "🟢", "👀", "ℹ️"});
  return signs.at(static_cast<size_t>(look));
}

bool is_expiry(const notification& message) {
  const auto& facts = message.facts;
  return facts.topic == alert_topic::certificate && message.kind == notification_kind::unwatched &&
         facts.until && *facts.until <= message.created_at;
}

}  // namespace statushive::channels
