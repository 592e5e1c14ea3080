#include "rest/json/storage_fields.hpp"

#include <limits>

#include "proto/fields/answer_field.hpp"

namespace statushive::rest {
namespace storage_fields_cpp {
namespace {

using enum field_type;

constexpr int64_t count_max = std::numeric_limits<int64_t>::max();

template <auto Member>
constexpr resource_field<storage_report, nothing> number_field(std::string_view name,
                                                               std::string_view meaning,
                                                               std::string_view example) {
  return {
      {.name = name, .type = integer, .high = count_max, .meaning = {meaning}, .example = example},
      [](json_writer& to, const storage_report& from) { to.value(from.*Member); }};
}

void show_or_null(json_writer& to, const std::optional<timestamp>& maybe) {
  maybe ? to.value(*maybe) : to.null();
}

constexpr resource_field<compaction_report, nothing> compaction_table[] = {
    {{.name = "began_at",
      .type = time,
      .meaning = {"When it was asked for.", "Quand elle a été demandée."}},
     [](json_writer& to, const compaction_report& from) { to.value(from.began_at); }},
    {{.name = "ended_at",
      .type = time,
      .is_nullable = true,
      .meaning = {"When it ended; null while it waits or runs.",
                  "Quand elle s'est terminée ; null tant qu'elle attend ou se déroule."}},
     [](json_writer& to, const compaction_report& from) { show_or_null(to, from.ended_at); }},
    {{.name = "freed_bytes",
      .type = integer,
      .high = count_max,
      .meaning = {"By how many bytes the files shrank.",
                  "De combien d'octets les fichiers ont diminué."},
      .example = "4194304"},
     [](json_writer& to, const compaction_report& from) { to.value(from.freed_bytes); }},
};

constexpr resource_field<storage_report, nothing> storage_table[] = {
    number_field<&storage_report::heartbeat_files_bytes>(
        "heartbeat_files_bytes", "Bytes that the heartbeats' files take.", "104857600"),
    number_field<&storage_report::control_files_bytes>(
        "control_files_bytes", "Bytes that the files of the cluster's state and log take.",
        "1048576"),
    number_field<&storage_report::free_bytes>("free_bytes", "Room that is left on the disk.",
                                              "53687091200"),
    number_field<&storage_report::reserve_bytes>(
        "reserve_bytes", "With less room than this the node writes nothing.", "268435456"),
    number_field<&storage_report::open_heartbeats>(
        "open_heartbeats", "Heartbeats in memory and the journal that are not sealed yet.", "1200"),
    number_field<&storage_report::journal_segments>("journal_segments",
                                                    "Hours of the journal that are kept.", "2"),
    {{.name = "sealed_until",
      .type = time,
      .is_nullable = true,
      .meaning = {"All hours before it are sealed; null before the first is.",
                  "Toutes les heures précédentes sont scellées ; null avant la première."}},
     [](json_writer& to, const storage_report& from) { show_or_null(to, from.sealed_until); }},
    {{.name = "verified_at",
      .type = time,
      .is_nullable = true,
      .meaning = {"When all files were last read and checked; null if not since the node started.",
                  "Quand tous les fichiers ont été lus et vérifiés en dernier ; null si cela n'a "
                  "pas eu lieu depuis le démarrage du nœud."}},
     [](json_writer& to, const storage_report& from) { show_or_null(to, from.verified_at); }},
    number_field<&storage_report::damaged>(
        "damaged", "Parts of the heartbeats that were found damaged since the node started.", "0"),
    {{.name = "last_compaction",
      .type = object,
      .is_nullable = true,
      .members = shown_by<compaction_resource>,
      .meaning = {"The latest rewriting of all files that was asked for; null if none was since "
                  "the node started.",
                  "La dernière réécriture demandée de tous les fichiers ; null s'il n'y en a pas "
                  "eu depuis le démarrage du nœud."}},
     [](json_writer& to, const storage_report& from) {
       from.last_compaction ? compaction_resource().show(to, *from.last_compaction) : to.null();
     }},
};

constexpr resource_field<storage_report, nothing> one_storage_table[] = {
    object_field<storage_report, storage_resource>("storage", "What the answering node stores."),
};

constexpr resource<compaction_report> compactions(compaction_table);
constexpr resource<storage_report> storages(storage_table);
constexpr resource<storage_report> one_storages(one_storage_table);

}  // namespace
}  // namespace storage_fields_cpp

const resource<compaction_report>& compaction_resource() {
  return storage_fields_cpp::compactions;
}
const resource<storage_report>& storage_resource() {
  return storage_fields_cpp::storages;
}
const resource<storage_report>& one_storage_resource() {
  return storage_fields_cpp::one_storages;
}

}  // namespace statushive::rest
