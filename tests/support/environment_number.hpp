#pragma once

#include <cstdint>
#include <cstdlib>
#include <optional>
#include <string>

namespace statushive::tests {

/// What an environment variable says, for tests that somebody may steer; nothing when it is not
/// set. Throws for what is no number.
inline std::optional<uint64_t> number_from(const char* variable) {
  const char* text = std::getenv(variable);
  if (text == nullptr) return std::nullopt;
  return std::stoull(text);
}

/// How often a test repeats itself with another seed: `few` times in scripts/test.sh, and `many`
/// times with STATUSHIVE_REPEATS in the environment (`scripts/soak.sh repeats`).
inline uint64_t repeats(uint64_t few, uint64_t many) {
  return std::getenv("STATUSHIVE_REPEATS") == nullptr ? few : many;
}

}  // namespace statushive::tests
