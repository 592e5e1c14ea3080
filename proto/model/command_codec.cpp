#include "proto/model/command.hpp"

namespace statushive {
namespace {

/// A command as it stands in the log: with the level that it needs, which nobody else has a use
/// for.
struct stored_command {
  command* of;
  uint32_t feature_level = 1;
};

/// at<Member>, of the command behind a stored one.
template <auto Member>
constexpr member_place behind{at<Member>.type, [](void* stored) -> void* {
                                return &(static_cast<stored_command*>(stored)->of->*Member);
                              }};

constexpr row command_rows[] = {
    {1, behind<&command::request>},
    {2, behind<&command::actor>},
    {3, behind<&command::source_address>},
    {4, behind<&command::proposed_at>},
    {5, at<&stored_command::feature_level>},
    {6, behind<&command::idempotency>},
    {7, behind<&command::expected_revisions>},
    {16, behind<&command::body>},
};

const record& stored_rows() {
  return record::of<stored_command, command_rows, "command">();
}

/// A reached_limit.
struct stored_limit {
  std::string name;
  uint64_t allowed = 0;
  uint64_t used = 0;

  static const record& rows();
  friend bool operator==(const stored_limit&, const stored_limit&) = default;
};

/// What `apply` answered, as messages between nodes and the table of requests have it.
struct stored_result {
  uint32_t code = 0;  ///< errc; 0 for success.
  std::string reason;
  std::string message;
  std::string hint;
  std::string field;
  std::string resource;
  std::optional<stored_limit> limit;
  std::chrono::seconds retry_after{};

  static const record& rows();
};

const record& stored_result::rows() {
  return record::numbered<"command result", &stored_result::code, &stored_result::reason,
                          &stored_result::message, &stored_result::hint, &stored_result::field,
                          &stored_result::resource, &stored_result::limit,
                          &stored_result::retry_after>();
}

const record& stored_limit::rows() {
  return record::numbered<"limit", &stored_limit::name, &stored_limit::allowed,
                          &stored_limit::used>();
}

}  // namespace

std::string encode(const command& value) {
  const stored_command stored{const_cast<command*>(&value), required_feature_level(value.body)};
  return detail::encoded(stored_rows(), &stored);
}

result<command> decode_command(std::string_view bytes) {
  command value;
  stored_command stored{&value};
  const auto read = detail::decode_into(stored_rows(), &stored, bytes, unknown_fields::are_refused);
  if (stored.feature_level > feature_level ||
      (!read && read.failure().reason() == "unknown_field")) {
    return error(errc::corruption, "unknown_command",
                 "the command needs feature level " + std::to_string(stored.feature_level) +
                     " or has fields that this build does not know");
  }
  if (!read) return read.failure();
  return value;
}

std::string encode(const command_result& value) {
  stored_result stored;
  if (value) {
    stored.resource = *value;
  } else {
    const auto& failure = value.failure();
    stored = {static_cast<uint32_t>(failure.code()),
              failure.reason(),
              failure.message(),
              failure.hint(),
              failure.field(),
              {},
              {},
              failure.retry_after().value_or(std::chrono::seconds(0))};
    if (const auto& limit = failure.limit())
      stored.limit = stored_limit{limit->name, limit->allowed, limit->used};
  }
  return encode(stored);
}

result<command_result> decode_command_result(std::string_view bytes) {
  auto stored = decode<stored_result>(bytes);
  if (!stored) return stored.failure();
  if (stored->code == 0) return command_result(std::move(stored->resource));
  if (stored->code > static_cast<uint32_t>(errc::internal)) return corrupt("command result");
  auto failure = error(static_cast<errc>(stored->code), stored->reason, stored->message)
                     .hinting(stored->hint)
                     .at(stored->field);
  if (stored->limit)
    failure = std::move(failure).limited_by(
        {stored->limit->name, stored->limit->allowed, stored->limit->used});
  if (stored->retry_after > std::chrono::seconds(0))
    failure = std::move(failure).retrying_after(stored->retry_after);
  return command_result(std::move(failure));
}

}  // namespace statushive
