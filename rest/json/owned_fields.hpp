#pragma once

#include <functional>

#include "actors/gateway/list_bounds.hpp"
#include "actors/gateway/owned_gateway.hpp"
#include "proto/fields/answer_field.hpp"
#include "rest/json/paging.hpp"

namespace statushive::rest {

/// Of the queries of all owned resources.
[[nodiscard]] const resource<nothing, owned_query>& owned_query_resource();

/// A resource as bodies set it and answers show it.
template <owned_spec Spec>
[[nodiscard]] const resource<owned_resource<Spec>, changes<Spec>>& owned_fields() {
  using shown = owned_resource<Spec>;
  static constexpr resource_field<shown, changes<Spec>> table[] = {
      {{.name = "id",
        .type = field_type::id,
        .meaning = {"Its id, which never changes.", "Son identifiant, qui ne change jamais."}},
       [](json_writer& to, const shown& from) { to.value(from.id); }},
      members_of<shown, changes<Spec>, &shown::spec, std::identity{}>(),
      {{.name = "created_at",
        .type = field_type::time,
        .meaning = {"When it was created.", "Sa date de création."}},
       [](json_writer& to, const shown& from) { to.value(from.created_at); }},
      {{.name = "updated_at",
        .type = field_type::time,
        .meaning = {"When it last changed.", "La date de sa dernière modification."}},
       [](json_writer& to, const shown& from) { to.value(from.updated_at); }},
  };
  static constexpr resource<shown, changes<Spec>> all(table);
  return all;
}

/// An answer with one of them.
template <owned_spec Spec>
[[nodiscard]] const resource<owned_resource<Spec>>& one_owned_resource() {
  static const resource_field<owned_resource<Spec>, nothing> table[] = {
      object_field<owned_resource<Spec>, owned_fields<Spec>>(Spec::kind.one, "It, as it is now.")};
  static const resource<owned_resource<Spec>> all(table);
  return all;
}

/// An answer with a part of them.
template <owned_spec Spec>
[[nodiscard]] const resource<owned_list<Spec>>& owned_list_resource() {
  static const resource_field<owned_list<Spec>, nothing> table[] = {
      list_field<owned_list<Spec>, owned_fields<Spec>, &owned_list<Spec>::resources>(
          Spec::kind.many, "The account's, by name, then id.", owned_list_limit_max),
      total_field<owned_list<Spec>, &owned_list<Spec>::total>()};
  static const resource<owned_list<Spec>> all(table);
  return all;
}

}  // namespace statushive::rest
