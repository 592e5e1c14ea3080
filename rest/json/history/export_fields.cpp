#include "rest/json/history/export_fields.hpp"

#include <algorithm>
#include <array>

#include "rest/json/history/csv_writer.hpp"
#include "rest/json/history/heartbeat_fields.hpp"
#include "rest/json/history/time_range_parameters.hpp"

namespace statushive::rest {
namespace export_fields_cpp {
namespace {

using enum field_type;
using enum field_use;

/// The names of export_kind.
constexpr auto kind_names = std::to_array<std::string_view>({"ndjson", "csv"});

/// The fields of a heartbeat (heartbeat_resource), in an order for people.
struct column {
  std::string_view name;
  void (*show)(csv_writer& to, const shown_heartbeat& from);
};
constexpr column columns[] = {
    {"slot", [](csv_writer& to, const auto& from) { to.word(rfc3339(from.beat.slot)); }},
    {"checked_at",
     [](csv_writer& to, const auto& from) { to.word(rfc3339(from.beat.checked_at())); }},
    {"state", [](csv_writer& to, const auto& from) { to.word(name_of(from.beat.result)); }},
    {"status",
     [](csv_writer& to, const auto& from) {
       const auto status = status_of(from.beat.result);
       status ? to.number(*status) : to.empty();
     }},
    {"response_time",
     [](csv_writer& to, const auto& from) { to.number(from.beat.response_time.count()); }},
    {"status_code",
     [](csv_writer& to, const auto& from) {
       from.beat.status_code ? to.number(*from.beat.status_code) : to.empty();
     }},
    {"reason",
     [](csv_writer& to, const auto& from) {
       from.beat.reason == failure_reason::none ? to.empty() : to.word(name_of(from.beat.reason));
     }},
    {"message",
     [](csv_writer& to, const auto& from) {
       from.beat.message.empty() ? to.empty() : to.text(from.beat.message);
     }},
    {"node", [](csv_writer& to, const auto& from) { to.text(from.node_name); }},
    {"attempt", [](csv_writer& to, const auto& from) { to.number(from.beat.attempt); }},
    {"dns_ms",
     [](csv_writer& to, const auto& from) {
       from.beat.timings ? to.number(from.beat.timings->dns) : to.empty();
     }},
    {"connect_ms",
     [](csv_writer& to, const auto& from) {
       from.beat.timings ? to.number(from.beat.timings->connect) : to.empty();
     }},
    {"tls_ms",
     [](csv_writer& to, const auto& from) {
       from.beat.timings ? to.number(from.beat.timings->tls) : to.empty();
     }},
    {"first_byte_ms",
     [](csv_writer& to, const auto& from) {
       from.beat.timings ? to.number(from.beat.timings->first_byte(from.beat.response_time))
                         : to.empty();
     }},
    {"certificate_expires_at",
     [](csv_writer& to, const auto& from) {
       from.beat.certificate ? to.word(rfc3339(from.beat.certificate->expires_at)) : to.empty();
     }},
    {"certificate_issuer",
     [](csv_writer& to, const auto& from) {
       from.beat.certificate ? to.text(from.beat.certificate->issuer) : to.empty();
     }},
};

export_format csv_format() {
  export_format format;
  csv_writer opening(format.opening);
  for (const auto& one : columns)
    opening.word(one.name);
  opening.end_row();
  format.append = [](std::string& to, const shown_heartbeat& from) {
    csv_writer row(to);
    for (const auto& one : columns)
      one.show(row, from);
    row.end_row();
  };
  return format;
}

export_format ndjson_format() {
  export_format format;
  format.append = [](std::string& to, const shown_heartbeat& from) {
    to += render(heartbeat_resource(), from);
    to += '\n';
  };
  return format;
}

constexpr resource_field<nothing, export_query> query_table[] = {
    {{.name = "format",
      .type = choice,
      .use = optional,
      .choices = kind_names,
      .fallback = "\"ndjson\"",
      .meaning = {"`ndjson` is a `Heartbeat` object a line, for programs; `csv` is a table with "
                  "the same columns, for spreadsheets.",
                  "`ndjson` donne un objet `Heartbeat` par ligne, pour les programmes ; `csv` un "
                  "tableau avec les mêmes colonnes, pour les tableurs."}},
     nullptr,
     [](export_query& into, const json_value& value) {
       const auto at = std::ranges::find(kind_names, *value.text());
       into.kind = static_cast<export_kind>(at - kind_names.begin());
     }},
    first_slot_parameter<export_query>(),
    last_slot_parameter<export_query>(),
};

constexpr resource<nothing, export_query> queries(query_table);

}  // namespace
}  // namespace export_fields_cpp

std::string_view content_type_of(export_kind kind) {
  return kind == export_kind::csv ? csv_content_type : ndjson_content_type;
}

std::string_view name_of(export_kind kind) {
  using namespace export_fields_cpp;
  return kind_names[static_cast<size_t>(kind)];
}

export_format format_of(export_kind kind) {
  using namespace export_fields_cpp;
  return kind == export_kind::csv ? csv_format() : ndjson_format();
}

const resource<nothing, export_query>& export_query_resource() {
  return export_fields_cpp::queries;
}

}  // namespace statushive::rest
