#pragma once

#include <memory>
#include <utility>

#include "actors/checks/running_check.hpp"

namespace statushive::checks {

[[nodiscard]] std::unique_ptr<running_check> make_http_check(running_check::order given);
[[nodiscard]] std::unique_ptr<running_check> make_tcp_check(running_check::order given);

/// A check of the request's type, not yet started.
[[nodiscard]] inline std::unique_ptr<running_check> make_check(running_check::order given) {
  switch (given.taken.request.type) {
    case monitor_type::tcp: return make_tcp_check(std::move(given));
    case monitor_type::http: break;
  }
  return make_http_check(std::move(given));
}

}  // namespace statushive::checks
