#include "proto/model/notifications/notification_rule.hpp"

#include <algorithm>
#include <charconv>

#include "proto/model/monitor.hpp"
#include "proto/vocabulary/text.hpp"

namespace statushive {
namespace {

using enum field_use;
using spec = notification_rule_spec;
using std::chrono::minutes;

constexpr int64_t week_seconds = 604'800;
constexpr std::chrono::seconds repeat_min{60};
constexpr minutes whole_day{1440};

constexpr row step_rows[] = {
    {1,
     at<&escalation_step::after>,
     {.name = "after_seconds",
      .use = required,
      .low = 1,
      .high = week_seconds,
      .meaning = {"How long after the outage began.",
                  "Combien de temps après le début de la panne."},
      .example = "3600"}},
    {2,
     at<&escalation_step::channels>,
     {.name = "channel_ids",
      .use = required,
      .low = 1,
      .high = 100,
      .meaning = {"Who is told then.", "Qui est alors informé."}}},
};

constexpr row spec_rows[] = {
    {1,
     at<&spec::name>,
     {.name = "name",
      .use = required,
      .low = 1,
      .high = owned_name_characters_max,
      .meaning = {"What people call the rule.", "Le nom donné à la règle."},
      .example = "\"Shop\""}},
    {2,
     at<&spec::monitors>,
     {.name = "monitor_ids",
      .use = optional,
      .high = 200,
      .fallback = "[]",
      .meaning = {"The monitors that it is for; without these and tags, all.",
                  "Les moniteurs concernés ; sans eux ni étiquettes, tous."}}},
    {3,
     at<&spec::tags>,
     {.name = "tags",
      .use = optional,
      .high = tags_max,
      .element_low = 1,
      .element_high = tag_characters_max,
      .fallback = "[]",
      .meaning = {"It is also for monitors with one of these tags.",
                  "Elle vaut aussi pour les moniteurs qui ont l'une de ces étiquettes."}}},
    {4,
     at<&spec::severities>,
     {.name = "severities",
      .use = optional,
      .high = 3,
      .fallback = "[]",
      .meaning = {"The severities that it is for; none means all.",
                  "Les gravités concernées ; aucune signifie toutes."}}},
    {5,
     at<&spec::channels>,
     {.name = "channel_ids",
      .use = optional,
      .high = 100,
      .fallback = "[]",
      .meaning = {"Who is told; none means all that no step names.",
                  "Qui est informé ; aucun signifie tous ceux qu'aucune étape ne nomme."}}},
    {6,
     at<&spec::wait>,
     {.name = "wait_seconds",
      .use = optional,
      .high = week_seconds,
      .fallback = "0",
      .meaning = {"Shorter outages are not told.",
                  "Les pannes plus courtes ne sont pas signalées."}}},
    {7,
     at<&spec::repeat>,
     {.name = "repeat_seconds",
      .use = optional,
      .high = week_seconds,
      .fallback = "0",
      .meaning = {"The time between reminders, 60 at least, or 0 for none.",
                  "Le temps entre les rappels, 60 au moins, ou 0 pour aucun."}}},
    {8,
     at<&spec::repeat_at_most>,
     {.name = "repeat_at_most",
      .use = optional,
      .high = 1000,
      .fallback = "4",
      .meaning = {"How many reminders an outage gets.", "Le nombre de rappels par panne."}}},
    {9,
     at<&spec::steps>,
     {.name = "steps",
      .use = optional,
      .high = 10,
      .members = fields_of<escalation_step>,
      .fallback = "[]",
      .meaning = {"Who else is told while nobody acknowledges.",
                  "Qui d'autre est informé tant que personne n'acquitte."}}},
    {10,
     at<&spec::quiet_hours>,
     {.name = "quiet_hours",
      .use = optional,
      .is_nullable = true,
      .high = 20,
      .fallback = "null",
      .meaning = {"Such as `22:00-07:00`: outages that are not critical wait for their end.",
                  "Par exemple `22:00-07:00` : les pannes qui ne sont pas critiques attendent leur "
                  "fin."}}},
    {11,
     at<&spec::time_zone>,
     {.name = "time_zone",
      .use = optional,
      .low = 1,
      .high = 64,
      .fallback = "\"UTC\"",
      .meaning = {"The IANA time zone of the quiet hours.", "Le fuseau IANA des heures calmes."}}},
    {12, at<&spec::offsets>},
    {13,
     at<&spec::is_fallback>,
     {.name = "fallback",
      .use = optional,
      .fallback = "false",
      .meaning = {"Whether it matches only what no other rule matches.",
                  "Si elle ne vaut que pour ce qu'aucune autre règle ne couvre."}},
     {.since_level = reliable_alerts_level}},
};

std::optional<int> number_below(std::string_view digits, int bound) {
  int number = 0;
  const auto* end = digits.data() + digits.size();
  const auto read = std::from_chars(digits.data(), end, number);
  if (read.ec != std::errc() || read.ptr != end || number < 0 || number >= bound) return {};
  return number;
}

/// `7`, `07:30`, `7.30`, `7h30`
std::optional<minutes> time_of_day(std::string_view text) {
  const auto mark = std::min(text.find_first_of(":.h"), text.size());
  const auto hour = number_below(text.substr(0, mark), 25);
  const auto minute = mark + 1 >= text.size() ? 0 : number_below(text.substr(mark + 1), 60);
  if (!hour || !minute) return {};
  return minutes(*hour * 60 + *minute) % whole_day;
}

std::optional<std::pair<minutes, minutes>> hours_in(std::string_view text) {
  for (const std::string_view dash : {"-", "\u2013"}) {
    const auto mark = text.find(dash);
    if (mark == text.npos) continue;
    const auto from = time_of_day(trimmed(text.substr(0, mark)));
    const auto until = time_of_day(trimmed(text.substr(mark + dash.size())));
    if (from && until && from != until) return std::pair(*from, *until);
  }
  return {};
}

}  // namespace

const record& escalation_step::rows() {
  return record::of<escalation_step, step_rows, "escalation step">();
}
const record& notification_rule_spec::rows() {
  return record::of<spec, spec_rows, "notification rule">();
}
const record& zone_offset::rows() {
  return record::numbered<"zone offset", &zone_offset::from, &zone_offset::minutes>();
}

result<void> validate(const notification_rule_spec& spec) {
  if (auto sound = check_ranges(spec); !sound) return sound;
  for (const auto& step : spec.steps) {
    if (auto sound = check_ranges(step); !sound) return sound;
  }
  if (spec.repeat.count() > 0 && spec.repeat < repeat_min) {
    return invalid_field("repeat_seconds", "is " + std::to_string(spec.repeat.count()) +
                                               ", 0 or 60 to 604800 is allowed");
  }
  if (spec.is_fallback && !(spec.monitors.empty() && spec.tags.empty())) {
    return invalid_field("fallback", "is true, but the rule names monitors or tags")
        .hinting(
            "a fallback rule covers what no other rule matches: remove its monitor_ids and "
            "tags, or set fallback to false");
  }
  if (spec.quiet_hours.empty() || hours_in(spec.quiet_hours)) return {};
  return invalid_field("quiet_hours", "is '" + spec.quiet_hours +
                                          "', allowed are two different times such as 22:00-07:00");
}

std::optional<timestamp> quiet_until(const notification_rule_spec& rule, timestamp now) {
  const auto hours = hours_in(rule.quiet_hours);
  if (!hours) return {};
  const auto next = std::ranges::upper_bound(rule.offsets, now, {}, &zone_offset::from);
  const minutes offset(next == rule.offsets.begin() ? 0 : std::prev(next)->minutes);
  const auto [from, until] = *hours;
  const auto passed = (now.time_since_epoch() + offset - from) % whole_day;
  const auto length = (until - from + whole_day) % whole_day;
  if (passed >= length) return {};
  const timestamp end = now - passed + length;
  return next == rule.offsets.end() ? end : std::min(end, next->from);
}

std::vector<channel_id> channels_of(const notification_rule_spec& rule) {
  auto all = rule.channels;
  for (const auto& step : rule.steps)
    all.insert(all.end(), step.channels.begin(), step.channels.end());
  return all;
}

}  // namespace statushive
