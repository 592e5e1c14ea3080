#pragma once

#include <optional>
#include <string>

#include <zlib.h>

#include "actors/checks/stream/text_search.hpp"
#include "actors/checks/transfer.hpp"

namespace statushive::checks {

/// Errors: invalid_argument at `field`, with the place of the mistake.
[[nodiscard]] result<void> validate_regex(const std::string& field, const std::string& pattern);

/// Holds one answer's body against a monitor's keywords and JSON condition. Of one thread.
class body_judge final : public answer_reader {
 public:
  /// Of the bodies that all judges of a thread keep for JSON and regular expressions; beyond,
  /// checks are `overloaded`.
  static constexpr size_t kept_bytes_max = 256 << 20;

  [[nodiscard]] static bool is_needed(const monitor_spec& spec);

  /// `spec` outlives the object.
  explicit body_judge(const monitor_spec& spec);
  ~body_judge();
  body_judge(const body_judge&) = delete;
  body_judge& operator=(const body_judge&) = delete;

  void on_header(std::string_view name, std::string_view value) override;
  bool on_body(std::string_view bytes) override;
  /// On what came so far, from `server`; nothing if it is as wanted.
  [[nodiscard]] std::optional<failure> verdict(const std::string& server) const;

 private:
  [[nodiscard]] bool unpack(std::string_view bytes);
  [[nodiscard]] bool look_through(std::string_view bytes);
  [[nodiscard]] bool has(const text_search& search, const std::string& keyword) const;

  const monitor_spec& spec_;
  text_search wanted_;
  text_search forbidden_;
  bool is_packed_ = false;
  std::optional<z_stream> unpacker_;
  std::string kept_;
  size_t bytes_ = 0;
  failure_reason ended_by_ = failure_reason::none;
};

}  // namespace statushive::checks
