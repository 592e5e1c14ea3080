#pragma once

#include <optional>
#include <string>

#include "actors/gateway/notification_gateway.hpp"
#include "rest/public/html_frame.hpp"

namespace statushive::rest {

// What links in messages lead to. Each form posts to the address of its page.

/// With a link into the dashboard, and a button while the alert can be acknowledged.
[[nodiscard]] html_answer alert_page(const linked_alert& about);

/// Asks for the step, or says that it is done. Of `ask`: `typed` and `refusal` are of a try that
/// failed.
[[nodiscard]] html_answer subscription_page(const status_page_spec& page, subscription_step step,
                                            link_use use, const std::string& typed = {},
                                            const std::optional<error>& refusal = {});

}  // namespace statushive::rest
