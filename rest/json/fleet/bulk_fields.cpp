#include "rest/json/fleet/bulk_fields.hpp"

#include "proto/fields/answer_field.hpp"
#include "proto/fields/optional_values.hpp"
#include "rest/json/monitor_fields.hpp"

namespace statushive::rest {
namespace {

using enum field_type;

const resource<bulk_outcome::refusal>& refusal_resource() {
  static constexpr resource_field<bulk_outcome::refusal, nothing> table[] = {
      plain_field<bulk_outcome::refusal, &bulk_outcome::refusal::id>(
          {.name = "id", .type = id, .meaning = {"The monitor.", "Le moniteur."}}),
      plain_field<bulk_outcome::refusal, &bulk_outcome::refusal::code>(
          {.name = "code",
           .meaning = {"As a change of it alone would have answered.",
                       "Ce qu'aurait répondu sa seule modification."},
           .example = R"("not_found")"}),
      plain_field<bulk_outcome::refusal, &bulk_outcome::refusal::message>(
          {.name = "error",
           .meaning = {"The same for a person.", "La même chose pour une personne."},
           .example = R"("there is no such monitor")"}),
  };
  static constexpr resource<bulk_outcome::refusal> all(table);
  return all;
}

const resource<result<monitor_id>>& bulk_result_resource() {
  static constexpr resource_field<result<monitor_id>, nothing> table[] = {
      {{.name = "id",
        .type = id,
        .is_nullable = true,
        .meaning = {"The monitor; null if it was refused.", "Le moniteur ; null en cas de refus."}},
       [](json_writer& to, const result<monitor_id>& from) { from ? to.value(*from) : to.null(); }},
      {{.name = "code",
        .is_nullable = true,
        .meaning = {"Why it was refused.", "La cause du refus."},
        .example = "null"},
       [](json_writer& to, const result<monitor_id>& from) {
         from ? to.null() : to.value(from.failure().reason());
       }},
      {{.name = "error",
        .is_nullable = true,
        .meaning = {"The same for a person.", "La même chose pour une personne."},
        .example = "null"},
       [](json_writer& to, const result<monitor_id>& from) {
         from ? to.null() : to.value(from.failure().message());
       }},
  };
  static constexpr resource<result<monitor_id>> all(table);
  return all;
}

}  // namespace

result<bulk_change> bulk_request::checked() const {
  if (ids.has_value() != filter.is_null())
    return invalid_field("ids", "or filter must say which monitors, and only one of them");
  const auto fields = check_body(monitor_resource().fields(), set, body_purpose::change);
  if (!fields) return fields.failure();
  bulk_change wanted{ids.value_or(std::vector<monitor_id>()), {}, monitor_resource().take(*fields)};
  if (ids) return wanted;
  auto filters = monitor_query_resource().fields();
  std::erase_if(filters,
                [](const field& one) { return one.name == "limit" || one.name == "offset"; });
  const auto given = check_body(filters, filter, body_purpose::change);
  if (!given) return given.failure();
  wanted.filter = monitor_query_resource().take(*given);
  return wanted;
}

const resource<nothing, bulk_request>& bulk_request_resource() {
  static constexpr resource_field<nothing, bulk_request> table[] = {
      {{.name = "ids",
        .type = list,
        .use = field_use::optional,
        .high = bulk_monitors_max,
        .element = id,
        .meaning = {"Which monitors.", "Les moniteurs à modifier."}},
       nullptr,
       [](bulk_request& into, const json_value& value) {
         into.ids = taken_ids<monitor_id>(value);
       }},
      {{.name = "filter",
        .type = object,
        .use = field_use::optional,
        .meaning = {"In place of `ids`: the filters of a list.",
                    "Au lieu de `ids` : les filtres d'une liste."}},
       nullptr,
       [](bulk_request& into, const json_value& value) { into.filter = value; }},
      {{.name = "set",
        .type = object,
        .use = field_use::required,
        .meaning = {"Fields as a change of one monitor takes them.",
                    "Les champs, comme pour la modification d'un moniteur."}},
       nullptr,
       [](bulk_request& into, const json_value& value) { into.set = value; }},
  };
  static constexpr resource<nothing, bulk_request> all(table);
  return all;
}

const resource<bulk_outcome>& bulk_outcome_resource() {
  static constexpr resource_field<bulk_outcome, nothing> table[] = {
      plain_field<bulk_outcome, &bulk_outcome::changed>(
          {.name = "changed",
           .type = integer,
           .high = INT64_MAX,
           .meaning = {"How many are now as wanted.",
                       "Le nombre de ceux qui sont à présent comme demandé."}}),
      list_field<bulk_outcome, refusal_resource, &bulk_outcome::refused>("refused", "The others."),
  };
  static constexpr resource<bulk_outcome> all(table);
  return all;
}

const resource<nothing, bulk_exchange>& bulk_exchange_resource() {
  static constexpr resource_field<nothing, bulk_exchange> table[] = {
      {{.name = "delete",
        .type = list,
        .use = field_use::optional,
        .high = bulk_monitors_max,
        .element = id,
        .meaning = {"The monitors to delete.", "Les moniteurs à supprimer."}},
       nullptr,
       [](bulk_exchange& into, const json_value& value) {
         into.to_delete = taken_ids<monitor_id>(value);
       }},
      {{.name = "create",
        .type = list,
        .use = field_use::optional,
        .high = bulk_creations_max,
        .element = object,
        .members = shown_by<monitor_resource>,
        .meaning = {"The monitors to create.", "Les moniteurs à créer."}},
       nullptr,
       [](bulk_exchange& into, const json_value& value) {
         for (const auto& one : *value.elements())
           into.to_create.push_back(draft_of(monitor_resource().take(one)));
       }},
  };
  static constexpr resource<nothing, bulk_exchange> all(table);
  return all;
}

const resource<bulk_results>& bulk_results_resource() {
  static constexpr resource_field<bulk_results, nothing> table[] = {
      list_field<bulk_results, bulk_result_resource>(
          "results", "One for each deletion, then for each creation.")};
  static constexpr resource<bulk_results> all(table);
  return all;
}

}  // namespace statushive::rest
