#include "rest/json/history/detail_fields.hpp"

namespace statushive::rest {
namespace {

constexpr field duration_named(std::string_view name, translation meaning) {
  return {.name = name,
          .type = field_type::integer,
          .high = INT64_MAX,
          .meaning = meaning,
          .example = "20"};
}

}  // namespace

const resource<timed_check>& timings_resource() {
  static constexpr resource_field<timed_check, nothing> table[] = {
      {duration_named("dns_ms", {"Looking up the name.", "La résolution du nom."}),
       [](json_writer& to, const timed_check& from) { to.value(from.timings->dns); }},
      {duration_named("connect_ms", {"Connecting.", "La connexion."}),
       [](json_writer& to, const timed_check& from) { to.value(from.timings->connect); }},
      {duration_named("tls_ms", {"The TLS handshake.", "La négociation TLS."}),
       [](json_writer& to, const timed_check& from) { to.value(from.timings->tls); }},
      {duration_named("first_byte_ms",
                      {"Then waiting for the first byte.", "Puis l'attente du premier octet."}),
       [](json_writer& to, const timed_check& from) {
         to.value(from.timings->first_byte(from.response_time));
       }},
      {duration_named("total_ms", {"All of these, and the rest of the answer.",
                                   "Le tout, avec le reste de la réponse."}),
       [](json_writer& to, const timed_check& from) { to.value(from.response_time.count()); }},
  };
  static constexpr resource<timed_check> all(table);
  return all;
}

}  // namespace statushive::rest
