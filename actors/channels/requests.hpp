#pragma once

#include <optional>
#include <string>
#include <vector>

#include "actors/channels/channel_type.hpp"

namespace statushive::channels {

struct http_request {
  std::string method = "POST";
  std::string url;
  std::map<std::string, std::string> headers;  ///< Names in lower case.
  std::string body;
};

/// How many subjects of one summary get the request `also.gathered_end`.
inline constexpr size_t gathered_ends_max = 10;

/// All that one message takes, in order: one for each recipient, then what the type `also` sends.
/// The same for the same values, but for the signature, which has the attempt's time `now`.
/// `values` as holes.hpp has them, without `channel.*`.
[[nodiscard]] std::vector<http_request> requests_for(const channel_type& type,
                                                     const json::object& settings,
                                                     json::object values, timestamp now);

/// The request that must come before them, if these settings need one: see judge_lookup.
[[nodiscard]] std::optional<http_request> lookup_for(const channel_type& type,
                                                     const json::object& settings);

/// Whether these settings make the type send its JSON as the fields of a form or query.
[[nodiscard]] bool sends_fields(const channel_type& type, const json::object& settings);

/// The elements of the type's `each`, or one empty text.
[[nodiscard]] std::vector<std::string> recipients_in(const channel_type& type,
                                                     const json::object& settings);
/// `a=1&b=2`
[[nodiscard]] std::string form_encoded(const json::value& members);
/// Whether they make one header, and nothing more.
[[nodiscard]] bool is_header(std::string_view name, std::string_view value);

// Standard Webhooks 1.0.0, "Signature scheme".

/// The 24 to 64 bytes of `whsec_BASE64`.
[[nodiscard]] std::optional<std::string> signing_key_in(std::string_view secret);
void sign(http_request& request, const std::string& key, const std::string& id, timestamp now);

}  // namespace statushive::channels
