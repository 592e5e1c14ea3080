#include "actors/gateway/identity/one_time_codes.hpp"

#include <algorithm>
#include <cstdlib>

#include <liboath/oath.h>

#include "actors/channels/safe_text.hpp"
#include "actors/gateway/identity/bearer_secret.hpp"
#include "proto/vocabulary/text.hpp"

namespace statushive {
namespace {

constexpr size_t totp_digits = 6;
constexpr size_t totp_secret_bytes_min = 16;
constexpr size_t recovery_codes = 10;

/// Empty for what `convert` does not take.
std::string converted(std::string_view from, decltype(&oath_base32_encode) convert) {
  char* bytes = nullptr;
  size_t size = 0;
  if (convert(from.data(), from.size(), &bytes, &size) != OATH_OK) return {};
  std::string made(bytes, size);
  std::free(bytes);
  return made;
}

std::string meant_code(std::string_view typed) {
  auto code = ascii_lower(trimmed(typed));
  std::erase_if(code, [](char c) { return c == ' ' || c == '-'; });
  return code;
}

}  // namespace

std::string make_totp_secret(random_source& random) {
  return converted(random_bytes(20, random), oath_base32_encode);
}

/// github.com/google/google-authenticator/wiki/Key-Uri-Format
std::string totp_url(std::string_view secret, std::string_view email) {
  return "otpauth://totp/StatusHive:" + channels::url_encoded(email) +
         "?secret=" + std::string(secret) + "&issuer=StatusHive";
}

std::optional<uint64_t> totp_step(std::string_view secret, std::string_view typed, timestamp now) {
  static const bool is_ready = oath_init() == OATH_OK;
  const auto key = converted(secret, oath_base32_decode);
  const auto code = meant_code(typed);
  // liboath makes codes as long as the one that it is given.
  if (!is_ready || key.size() < totp_secret_bytes_min || code.size() != totp_digits) return {};
  const auto seconds = std::chrono::floor<std::chrono::seconds>(now).time_since_epoch().count();
  int offset = 0;
  if (oath_totp_validate2(key.data(), key.size(), seconds, OATH_TOTP_DEFAULT_TIME_STEP_SIZE, 0, 1,
                          &offset, code.c_str()) < 0)
    return {};
  return seconds / OATH_TOTP_DEFAULT_TIME_STEP_SIZE + offset;
}

std::vector<std::string> make_recovery_codes(random_source& random) {
  std::vector<std::string> codes(recovery_codes);
  for (auto& code : codes) {
    code = ascii_lower(converted(random_bytes(10, random), oath_base32_encode));
    code.insert(12, "-").insert(8, "-").insert(4, "-");
  }
  return codes;
}

std::string hash_of_recovery_code(std::string_view typed) {
  return hash_of_bearer_secret(meant_code(typed));
}

std::optional<factor_proof> proof_of(std::string_view typed, const second_factor& factor,
                                     std::string_view secret, timestamp now) {
  if (const auto step = totp_step(secret, typed, now); step > factor.last_step)
    return factor_proof{*step, {}};
  auto hash = hash_of_recovery_code(typed);
  if (std::ranges::count(factor.recovery_hashes, hash) == 0) return {};
  return factor_proof{0, std::move(hash)};
}

}  // namespace statushive
