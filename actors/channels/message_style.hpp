#pragma once

#include <cstdint>
#include <string_view>

#include "proto/model/notifications/notification.hpp"

namespace statushive::channels {

/// What a message looks like. Channel types map these names to their provider's colours and icons.
enum class message_tone : uint8_t { outage, warning, recovery, acknowledged, info };
/// How much a message may disturb. Channel types map these names to their provider's priorities.
enum class message_loudness : uint8_t { quiet, normal, high, critical };

/// The colour and loudness of a message, the same for all providers.
struct message_style {
  message_tone tone = message_tone::info;
  message_loudness loudness = message_loudness::normal;
  bool is_alert = false;  ///< Somebody has to act. Only such messages are loud or mention people.
};

[[nodiscard]] message_style style_of(const notification& message);
/// As 0xRRGGBB.
[[nodiscard]] uint32_t color_of(message_tone tone);
/// An emoji, for providers without colours.
[[nodiscard]] std::string_view sign_of(message_tone tone);

/// Whether the message ends a certificate's alert because the certificate has expired.
[[nodiscard]] bool is_expiry(const notification& message);

}  // namespace statushive::channels

namespace statushive {

template <>
inline constexpr auto names_of_enum<channels::message_tone> =
    names_table<channels::message_tone>({{channels::message_tone::outage, "outage"},
                                         {channels::message_tone::warning, "warning"},
                                         {channels::message_tone::recovery, "recovery"},
                                         {channels::message_tone::acknowledged, "acknowledged"},
                                         {channels::message_tone::info, "info"}});
template <>
inline constexpr auto names_of_enum<channels::message_loudness> =
    names_table<channels::message_loudness>({{channels::message_loudness::quiet, "quiet"},
                                             {channels::message_loudness::normal, "normal"},
                                             {channels::message_loudness::high, "high"},
                                             {channels::message_loudness::critical, "critical"}});

}  // namespace statushive
