#pragma once

#include <optional>
#include <string>
#include <string_view>

#include <boost/json/object.hpp>

namespace statushive::channels {

// A user's own title or text: plain text with placeholders, such as `{monitor.name|cut:40} is
// {state}`. `\{` is a brace and `\n` a line break. The result is plain text, too, so the channel's
// type escapes all of it for the provider.

/// What is wrong with the template, and at which character. Follows the setting's name in a
/// sentence. REQUIRES: the text is UTF-8
[[nodiscard]] std::optional<std::string> mistake_in_template(std::string_view text);

/// The template with its placeholders filled from `values`, which are never searched for
/// placeholders. Empty if the template has a mistake.
[[nodiscard]] std::string filled_template(std::string_view text, const boost::json::object& values);

/// Whether the template has a placeholder that differs between an outage and its recovery.
[[nodiscard]] bool tells_the_state(std::string_view text);

}  // namespace statushive::channels
