#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <string_view>

#include "proto/model/heartbeat.hpp"
#include "proto/model/incident.hpp"
#include "proto/model/monitor.hpp"
#include "proto/model/status_page.hpp"

/// What monitors write about their outages. These words are public: they name no address, host or
/// answer of the target, whatever the heartbeats say.
namespace statushive {

/// A monitor that is down again so soon after its incident was resolved opens that one again
/// rather than a new one.
inline constexpr std::chrono::minutes reopening_window{30};

/// `shop is down`
[[nodiscard]] std::string automatic_title(std::string_view monitor_name,
                                          page_language language = page_language::english);
/// What visitors of a status page may know of a failure: `it refuses connections`.
[[nodiscard]] std::string_view reason_words(failure_reason reason, page_language language);
/// One sentence about a monitor that is now in the state, for the reason.
[[nodiscard]] std::string automatic_message(monitor_state to, failure_reason reason,
                                            page_language language = page_language::english);
/// The only update of an incident that was recorded after its outage had ended.
[[nodiscard]] std::string late_outage_message(failure_reason reason,
                                              page_language language = page_language::english);
/// The status that a change of the monitor's state asks of its incident: `investigating` when it is
/// down, `resolved` when it answers again or is no longer checked, nothing where we cannot tell.
[[nodiscard]] std::optional<incident_status> automatic_status(monitor_state to);

/// Whether the page shows the incident, whatever its age.
[[nodiscard]] bool is_on_page(const incident& one, const status_page& page);
/// The title that a monitor gave names it as the page does; `shown_name` is empty where that does
/// not show it. One that people changed is theirs.
[[nodiscard]] std::string public_title(const incident& of, std::string_view shown_name,
                                       page_language language);
/// What a monitor wrote, in the language; what people wrote, as it is.
[[nodiscard]] std::string public_message(const incident_update& of, page_language language);

}  // namespace statushive
