#pragma once

#include "actors/gateway/pages/public_page.hpp"

namespace statushive::rest {

/// All answers of a status page, from one snapshot: no clock, no file but the system's time zones.
/// Takes milliseconds for a page of 50 monitors, so call it once for each change and not for each
/// request. Thread-safe.
///
/// Forms for other programs have whole addresses: with `public_url` or a domain of the page, else
/// with server_mark, which whoever answers a request replaces.
///
/// The HTML names these routes of the same server, and no others, by relative links:
/// - `/status/<slug>`, the page itself, which is fetched again from where it was loaded;
/// - `/status/<slug>/logo`, if the page has one. A logo may be an SVG that people uploaded: answer
///   it with `logo_policy` and `X-Content-Type-Options: nosniff`;
/// - `/status/<slug>/events`, Server-Sent Events: one named `page` (its data is not read) whenever
///   the page has changed, and at once after a reconnection that missed one;
/// - `/status/<slug>.json`, `/status/<slug>/feed.atom`, `/status/<slug>/history`.
[[nodiscard]] rendered_page render(const public_page& from, const std::string& public_url = {});

/// The Content-Security-Policy of logos.
inline constexpr std::string_view logo_policy =
    "default-src 'none'; style-src 'unsafe-inline'; sandbox";

}  // namespace statushive::rest
