#include "proto/model/notifications/channel.hpp"

namespace statushive {
namespace {

using enum field_use;
using spec = channel_spec;

constexpr row spec_rows[] = {
    {1,
     at<&spec::name>,
     {.name = "name",
      .use = required,
      .low = 1,
      .high = owned_name_characters_max,
      .meaning = {"What people call the channel.", "Le nom donné au canal."},
      .example = "\"Ops\""}},
    {2,
     at<&spec::type>,
     {.name = "type",
      .form = text_form::lower_case,
      .use = required,
      .low = 1,
      .high = 40,
      .meaning = {"One of the channel types; it never changes.",
                  "L'un des types de canal ; il ne change jamais."},
      .example = "\"webhook\""}},
    {3,
     at<&spec::settings>,
     {.name = "settings",
      .use = optional,
      .is_secret = true,
      .meaning =
          {"The settings of its type; a change keeps those that it leaves out, null removes one. "
           "Secrets are never shown, but for a generated one at the creation.",
           "Les réglages de son type ; une modification garde ceux qu'elle omet, null en retire "
           "un. Les secrets ne sont jamais affichés, sauf celui qui est généré à la création."},
      .example = "{}"}},
    {4,
     at<&spec::secrets>,
     {.name = "secrets",
      .meaning = {"Which secret settings it has.", "Les réglages secrets qu'il possède."},
      .example = "[\"url\"]"}},
    {5,
     at<&spec::active>,
     {.name = "active",
      .use = optional,
      .fallback = "true",
      .meaning = {"Whether it is told anything new.", "S'il est informé de ce qui arrive."}}},
    {6,
     at<&spec::only_down>,
     {.name = "only_down",
      .use = optional,
      .fallback = "false",
      .meaning = {"Whether the ends of outages are left out; types that keep tickets get them all "
                  "the same.",
                  "Si la fin des pannes est omise ; les types qui tiennent des tickets la "
                  "reçoivent quand même."}}},
    {7,
     at<&spec::language>,
     {.name = "language",
      .use = optional,
      .fallback = "\"en\"",
      .meaning = {"The language of its messages.", "La langue de ses messages."}}},
    {8,
     at<&spec::time_zone>,
     {.name = "time_zone",
      .use = optional,
      .low = 1,
      .high = 64,
      .fallback = "\"UTC\"",
      .meaning = {"The IANA time zone of its messages, beside UTC.",
                  "Le fuseau IANA de ses messages, à côté d'UTC."}}},
    {9,
     at<&spec::page>,
     {.name = "status_page_id",
      .use = optional,
      .is_nullable = true,
      .fallback = "null",
      .meaning = {"A status page whose updates it gets in place of alerts; through an e-mail "
                  "channel, visitors can subscribe, too.",
                  "Une page de statut dont il reçoit les mises à jour à la place des alertes ; par "
                  "un canal e-mail, les visiteurs peuvent aussi s'abonner."}}},
    {10,
     at<&spec::broken>,
     {.name = "broken",
      .is_nullable = true,
      .high = 1024,
      .meaning =
          {"Why its messages are held; a change or a delivered message ends that.",
           "Pourquoi ses messages sont retenus ; une modification ou un envoi réussi y met fin."}}},
    {14,
     at<&spec::warnings>,
     {.name = "warnings",
      .meaning = {"What may be wrong with it, as sentences.",
                  "Ce qui est peut-être incorrect, sous forme de phrases."},
      .example = "[]"}},
    {11, at<&spec::sealed>},
    {12, at<&spec::manner>},
    {13, at<&spec::server_address>},
};

}  // namespace

const record& channel_spec::rows() {
  return record::of<channel_spec, spec_rows, "channel">();
}
const record& channel_manner::rows() {
  return record::numbered<"channel manner", &channel_manner::lead, &channel_manner::keeps_tickets,
                          &channel_manner::refresh, &channel_manner::sends_mail>();
}

shard_number shard_of(const channel_id& id, uint16_t shard_count) {
  return shard_of(monitor_id(id.bytes()), shard_count);
}

}  // namespace statushive
