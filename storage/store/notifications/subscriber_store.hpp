#pragma once

#include "storage/store/notifications/outbox.hpp"

namespace statushive::storage {

// Who follows a status page: the channels that name it, and table `subscribers`.

/// Strangers can ask for these mails: so many for a page, and one for an address.
inline constexpr uint32_t confirmations_per_hour_max = 100;
inline constexpr std::chrono::hours unconfirmed_life{48};

/// Answers alike whether or not the address was known. Refusals: not_found for a page that takes no
/// subscribers, and for confirming what nobody asked for; permission_denied; resource_exhausted
/// `rate_limited`.
[[nodiscard]] command_result apply(const change_subscription& body, apply_context& context);

/// Tells those who follow a page that shows the incident, in that page's words.
void tell_pages(outbox& box, const incident& subject, const std::optional<incident_update>& update);
/// Brings status_page_spec::has_mail in line with the channels. The page may be nil.
void offer_mail(outbox& box, const account_id& account, const status_page_id& page);
/// Drops a subscriber whose address is unknown again and again.
void count_mail(outbox& box, const status_page_id& page, const subscriber_id& id,
                const delivery_attempt& attempt);
/// Whether the message is for a subscriber who is none any more.
[[nodiscard]] bool has_left(outbox& box, const notification& message);

// Reviews. Each takes up to `most` subscribers, plans the rest, and answers how many it took.

size_t go_on_mailing(outbox& box, const review& work, size_t most);
size_t erase_subscribers(outbox& box, const status_page_id& page, size_t most);
void erase_unconfirmed(outbox& box, const review& work);

}  // namespace statushive::storage
