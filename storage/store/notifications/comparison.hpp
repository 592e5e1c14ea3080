#pragma once

#include "storage/store/notifications/outbox.hpp"

namespace statushive::storage {

/// Compares what each channel was told about a subject with what is, writes the messages that close
/// the gap, and stores the alert or forgets it. The one place that decides who hears what. It goes
/// by levels and never by edges, so it is right to call at any time, and nothing can be missed.
void compare(outbox& box, alert about);

}  // namespace statushive::storage
