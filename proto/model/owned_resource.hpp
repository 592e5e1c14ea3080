#pragma once

#include <cstdint>
#include <string_view>

#include "proto/fields/changes.hpp"
#include "proto/vocabulary/concatenated.hpp"
#include "proto/vocabulary/ids.hpp"
#include "proto/vocabulary/time.hpp"

namespace statushive {

// What an account owns, and people plainly list, create, show, change and delete. A new kind is a
// struct with rows() and a kind; store, routes, documents and commands follow from it.

/// The feature level of the second alert policy: late outages, delivery failover, fallback rules,
/// the end of certificate alerts, and descriptions of monitors.
inline constexpr uint32_t reliable_alerts_level = 9;

/// Of all kinds.
inline constexpr size_t owned_name_characters_max = 200;

/// Where a kind is in stored bytes; never renumber. What is used twice does not compile.
struct owned_numbers {
  uint8_t table = 0;         ///< Its rows; the next table has their names.
  uint32_t command = 0;      ///< Its creation; the next two are its change and its deletion.
  uint32_t since_level = 1;  ///< Builds below this feature_level do not know it.
};

/// What people, the API and statushivectl call a kind, and what its verbs do. Points only to
/// constants.
struct owned_kind {
  owned_numbers stored;
  std::string_view noun;         ///< `incident template`
  std::string_view collection;   ///< `/api/incident-templates`
  std::string_view one;          ///< The member of an answer with one of them: `incident_template`.
  std::string_view many;         ///< With a list of them: `incident_templates`.
  std::string_view full;         ///< Why an account gets no more: `too_many_incident_templates`.
  std::string_view in_use = {};  ///< Why one is not deleted, where others can need it.
  uint32_t per_account_max = 0;
  std::string_view example;      ///< A body that creates one, and changes one.
  std::string_view columns;      ///< The fields of statushivectl's list, with spaces between them.
  std::string_view effect = {};  ///< What it says after a change, before the last of those.

  translation group;  ///< As headings of the documents.
  translation lists;
  translation creates;
  translation shows;
  translation updates;
  translation deletes;
};

template <class Spec>
concept owned_spec = is_record<Spec> && requires(const Spec& spec) {
  { Spec::kind } -> std::convertible_to<owned_kind>;
  { spec.name } -> std::convertible_to<std::string_view>;
};

/// A kind with rules beyond the ranges of its rows has an overload. Errors: invalid_argument at the
/// field as the API names it.
template <owned_spec Spec>
[[nodiscard]] result<void> validate(const Spec& spec) {
  return check_ranges(spec);
}

/// A `Spec` that an account owns.
template <class Spec>
struct owned_resource {
  strong_id<Spec> id;
  account_id account;
  Spec spec;
  timestamp created_at;
  timestamp updated_at;
  uint64_t revision = 0;  ///< Log index of the last change.

  static const record& rows() {
    return record::numbered<"owned resource", &owned_resource::id, &owned_resource::account,
                            &owned_resource::spec, &owned_resource::created_at,
                            &owned_resource::updated_at, &owned_resource::revision>();
  }
  friend bool operator==(const owned_resource&, const owned_resource&) = default;
};

// Its commands.

/// Of creation, change and deletion: `create_channel`.
template <owned_spec Spec>
inline constexpr concatenated_name command_names_of[] = {
    {"create_", Spec::kind.one}, {"update_", Spec::kind.one}, {"delete_", Spec::kind.one}};

template <class Spec>
struct create_owned {
  strong_id<Spec> id;
  account_id account;
  Spec spec;

  static const record& rows() {
    return record::numbered<"creation", &create_owned::id, &create_owned::account,
                            &create_owned::spec>();
  }
  friend bool operator==(const create_owned&, const create_owned&) = default;
};

template <class Spec>
struct update_owned {
  strong_id<Spec> id;
  changes<Spec> patch;

  static const record& rows() {
    return record::numbered<"change", &update_owned::id, &update_owned::patch>();
  }
  friend bool operator==(const update_owned&, const update_owned&) = default;
};

template <class Spec>
struct delete_owned {
  strong_id<Spec> id;

  static const record& rows() { return record::numbered<"deletion", &delete_owned::id>(); }
  friend bool operator==(const delete_owned&, const delete_owned&) = default;
};

}  // namespace statushive
