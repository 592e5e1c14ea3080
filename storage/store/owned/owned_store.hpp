#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "proto/model/command.hpp"
#include "proto/model/owned_specs.hpp"
#include "storage/store/apply_context.hpp"
#include "storage/store/keys.hpp"
#include "storage/store/listing.hpp"

namespace statushive::storage {

/// The resources of one kind (proto/model/owned_resource.hpp): a table with them, and one with
/// their names.
template <owned_spec Spec>
class owned_store {
 public:
  using resource = owned_resource<Spec>;
  struct part {
    std::vector<resource> resources;
    uint32_t total = 0;
  };

  [[nodiscard]] static result<std::optional<resource>> find(const table_reader& rows,
                                                            const strong_id<Spec>& id);
  /// By name, then id. Reads the index of all of the account's, at most kind.per_account_max.
  [[nodiscard]] static result<part> list(const table_reader& rows, const account_id& account,
                                         const page& wanted,
                                         const std::optional<std::string>& name = {});
  /// Answers how many rows there were.
  [[nodiscard]] static result<uint64_t> erase_all_of(table_writer& rows, const account_id& account);

  // Of all commands: permission_denied `not_owner` or `role_too_low` for a user who may not change
  // what the account has, not_found `not_found`, invalid_argument at the field.

  /// Further refusals: already_exists; resource_exhausted kind.full.
  [[nodiscard]] static command_result apply(const create_owned<Spec>& body, apply_context& context);
  /// A patch that changes nothing leaves nothing behind. Further refusals: aborted
  /// `if_match_failed`.
  [[nodiscard]] static command_result apply(const update_owned<Spec>& body, apply_context& context);
  /// Further refusals: aborted `if_match_failed`.
  [[nodiscard]] static command_result apply(const delete_owned<Spec>& body, apply_context& context);

 private:
  static constexpr table rows_ = table_of<Spec>;
  static constexpr table by_name_ = table_by_name_of<Spec>;

  static void write(table_writer& rows, const resource& value);
  static void erase(table_writer& rows, const resource& value);
  static command_result recorded(const resource* before, const resource* after,
                                 apply_context& context);
};

template <owned_spec Spec>
[[nodiscard]] command_result apply(const create_owned<Spec>& body, apply_context& context) {
  return owned_store<Spec>::apply(body, context);
}
template <owned_spec Spec>
[[nodiscard]] command_result apply(const update_owned<Spec>& body, apply_context& context) {
  return owned_store<Spec>::apply(body, context);
}
template <owned_spec Spec>
[[nodiscard]] command_result apply(const delete_owned<Spec>& body, apply_context& context) {
  return owned_store<Spec>::apply(body, context);
}

}  // namespace statushive::storage
