#pragma once

#include <initializer_list>
#include <span>
#include <string>
#include <string_view>

#include "proto/model/heartbeat.hpp"

namespace statushive {

/// One way to say why a check failed. `{}` stands for a value, in the same order in both languages.
struct reason_sentence {
  failure_reason reason;
  std::string_view variant;  ///< Tells those of one reason apart; empty for its usual one.
  translation text;
};

[[nodiscard]] std::span<const reason_sentence> reason_sentences();

struct check_failure {
  failure_reason reason = failure_reason::internal;
  std::string message;  ///< One sentence, in English.
};

/// REQUIRES: there is such a sentence, with as many values.
[[nodiscard]] check_failure failure_for(failure_reason reason,
                                        std::initializer_list<std::string_view> values = {},
                                        std::string_view variant = {});

/// What is added to a sentence; empty for none.
[[nodiscard]] std::string after_redirects(unsigned count);

/// A heartbeat's message with its values. One that is no sentence of the reason stays as it is.
[[nodiscard]] std::string message_in_french(failure_reason reason, std::string_view message);

}  // namespace statushive
