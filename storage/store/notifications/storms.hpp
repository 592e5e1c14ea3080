#pragma once

#include "storage/store/notifications/outbox.hpp"

namespace statushive::storage {

// People read the first messages of a storm, and then want one list: see channel_manner::lead.

/// Lets a new message wait for the sender, or for the channel's next summary.
void send_or_gather(outbox& box, const channel& to, notification message);
/// For an end that the channel does not want to hear.
void pass_over_end(outbox& box, const channel& to, const notification_id& thread);
/// Tells what was gathered, unless the channel is broken.
void summarise(outbox& box, const channel& to);

}  // namespace statushive::storage
