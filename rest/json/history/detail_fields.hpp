#pragma once

#include <functional>

#include "proto/fields/answer_field.hpp"
#include "proto/model/checks/check_details.hpp"

namespace statushive::rest {

// Fields for whatever has `timings` with a `response_time`, or a `certificate`. `Part` gives that
// of what is shown.

struct timed_check {
  std::optional<check_timings> timings;
  std::chrono::milliseconds response_time;
};

/// REQUIRES: what it shows has timings.
[[nodiscard]] const resource<timed_check>& timings_resource();

template <class Shown, auto Part>
[[nodiscard]] constexpr resource_field<Shown, nothing> timings_field(
    translation meaning = {"How long its parts took.", "La durée de ses étapes."}) {
  return {{.name = "timings",
           .type = field_type::object,
           .is_nullable = true,
           .members = shown_by<timings_resource>,
           .meaning = meaning},
          [](json_writer& to, const Shown& from) {
            const auto& of = std::invoke(Part, from);
            of.timings ? timings_resource().show(to, {of.timings, of.response_time}) : to.null();
          }};
}

template <class Shown, auto Part>
[[nodiscard]] constexpr resource_field<Shown, nothing> expiry_field() {
  return {{.name = "certificate_expires_at",
           .type = field_type::time,
           .is_nullable = true,
           .meaning = {"When the target's certificate ends.",
                       "La fin de validité du certificat de la cible."}},
          [](json_writer& to, const Shown& from) {
            const auto& seen = std::invoke(Part, from).certificate;
            seen ? to.value(seen->expires_at) : to.null();
          }};
}

template <class Shown, auto Part>
[[nodiscard]] constexpr resource_field<Shown, nothing> issuer_field() {
  return {{.name = "certificate_issuer",
           .is_nullable = true,
           .meaning = {"Who issued it.", "Son émetteur."}},
          [](json_writer& to, const Shown& from) {
            const auto& seen = std::invoke(Part, from).certificate;
            seen ? to.value(seen->issuer) : to.null();
          }};
}

}  // namespace statushive::rest
