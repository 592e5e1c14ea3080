#include "rest/json/history/timeline_fields.hpp"

#include "proto/fields/answer_field.hpp"

namespace statushive::rest {
namespace {

using enum field_type;

const resource<timeline_entry>& timeline_entry_resource() {
  static constexpr resource_field<timeline_entry, nothing> table[] = {
      plain_field<timeline_entry, &timeline_entry::at>(
          {.name = "at",
           .type = time,
           .meaning = {"When it happened.", "Quand cela s'est produit."}}),
      plain_field<timeline_entry, &timeline_entry::type>(
          {.name = "type",
           .type = choice,
           .choices = choice_names<timeline_type>,
           .meaning = {"What happened.", "Ce qui s'est produit."},
           .example = R"("transition")"}),
      plain_field<timeline_entry, &timeline_entry::subject>(
          {.name = "subject",
           .is_nullable = true,
           .meaning = {"The name of the monitor or channel, or the address of the person.",
                       "Le nom du moniteur ou du canal, ou l'adresse de la personne."},
           .example = R"("Shop")"}),
      plain_field<timeline_entry, &timeline_entry::state>(
          {.name = "state",
           .is_nullable = true,
           .meaning = {"That of the monitor, the incident or the notification.",
                       "Celui du moniteur, de l'incident ou de la notification."},
           .example = R"("down")"}),
      plain_field<timeline_entry, &timeline_entry::text>(
          {.name = "text",
           .is_nullable = true,
           .meaning =
               {"What a check or a person said, or what a notification was about.",
                "Ce qu'a dit une vérification ou une personne, ou l'objet d'une notification."},
           .example = R"("connection refused")"}),
      plain_field<timeline_entry, &timeline_entry::monitor>(
          {.name = "monitor_id",
           .type = id,
           .is_nullable = true,
           .meaning = {"Of a transition.", "Pour une transition."}}),
      plain_field<timeline_entry, &timeline_entry::reason>(
          {.name = "reason",
           .is_nullable = true,
           .meaning = {"Why it failed, as a heartbeat says it.",
                       "La cause de l'échec, comme dans un heartbeat."},
           .example = R"("connect_refused")"}),
      plain_field<timeline_entry, &timeline_entry::nodes>(
          {.name = "nodes",
           .type = list,
           .meaning = {"The nodes that saw a transition.", "Les nœuds qui ont vu une transition."},
           .example = R"(["node-a"])"}),
  };
  static constexpr resource<timeline_entry> all(table);
  return all;
}

}  // namespace

const resource<std::vector<timeline_entry>>& timeline_resource() {
  static constexpr resource_field<std::vector<timeline_entry>, nothing> table[] = {
      list_field<std::vector<timeline_entry>, timeline_entry_resource>(
          "entries", "Oldest first; of transitions and notifications the latest 500."),
  };
  static constexpr resource<std::vector<timeline_entry>> all(table);
  return all;
}

}  // namespace statushive::rest
