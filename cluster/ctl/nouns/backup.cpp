#include <filesystem>
#include <memory>
#include <string>
#include <vector>

#include <boost/json.hpp>
#include <CLI/App.hpp>
#include <CLI/Config.hpp>
#include <CLI/Formatter.hpp>

#include "cluster/ctl/arguments.hpp"
#include "cluster/ctl/byte_size.hpp"
#include "cluster/ctl/json_answer.hpp"
#include "cluster/ctl/new_file.hpp"
#include "cluster/ctl/table.hpp"
#include "cluster/restore/restore.hpp"
#include "storage/backup/archive_reader.hpp"
#include "storage/backup/archive_verification.hpp"

namespace statushive::ctl {
namespace {

namespace json = boost::json;

json::object described(const storage::archive_outline& archive) {
  json::object about{{"archive_id", archive.head.id.str()},
                     {"base_id", nullptr},
                     {"cluster_id", archive.head.cluster.str()},
                     {"made_at", rfc3339(archive.head.made_at)},
                     {"version", archive.head.build},
                     {"state_index", archive.head.state_index},
                     {"state_rows", archive.tail.counts.state},
                     {"heartbeats", archive.tail.heartbeats},
                     {"chunks", archive.tail.counts.chunks},
                     {"days", archive.tail.counts.days},
                     {"journal_entries", archive.tail.counts.journal}};
  if (!archive.head.base.is_nil()) about["base_id"] = archive.head.base.str();
  return about;
}

// Create

/// What the server need not send, as a body; empty for all of it.
result<std::string> body_since(const std::string& file) {
  if (file.empty()) return std::string();
  const auto base = storage::read_archive_outline(file);
  if (!base) {
    const auto& why = base.failure();
    return error(why.code(), why.reason(), "--since " + file + ": " + why.message())
        .hinting(why.hint());
  }
  json::array units;
  for (const auto& unit : base->tail.units)
    units.emplace_back(storage::format_archive_unit(unit));
  return json::serialize(
      json::object{{"archive_id", base->head.id.str()}, {"units", std::move(units)}});
}

std::string render_created(const json::object& answer) {
  const auto& backup = object_of(answer, "backup");
  const auto base = text_of(backup, "base_id");
  return printable(text_of(backup, "file")) + " is a backup of " + bytes_of(backup, "bytes") +
         " with " + number_of(backup, "heartbeats") + " heartbeats and the state at index " +
         number_of(backup, "state_index") + (base.empty() ? "" : ", on top of archive " + base) +
         '\n';
}

result<void> create(context& with, const std::string& file, const std::string& since) {
  with.doing = "back up to " + file;
  const auto body = body_since(since);
  if (!body) return body.failure();
  auto made = new_file::create(file);
  if (!made) return made.failure();
  auto received = with.api.download("POST", "/api/backup", *body,
                                    [&](std::string_view part) { return (*made)->write(part); });
  if (!received) return received;
  // A node that ended early may look as if it had ended.
  const auto whole = storage::read_archive_outline((*made)->partial_path());
  if (!whole) return whole.failure();
  std::error_code unknown;
  const auto bytes = std::filesystem::file_size((*made)->partial_path(), unknown);
  if (auto kept = (*made)->keep(); !kept) return kept;
  auto about = described(*whole);
  about["file"] = file;
  if (!unknown) about["bytes"] = bytes;
  return print_answer(with, json::serialize(json::object{{"backup", std::move(about)}}),
                      render_created);
}

void add_create(CLI::App& backup, const choose_verb& choose) {
  auto* verb =
      add_verb(backup, "create", "Back up the cluster's state and a node's heartbeats",
               "The node works on meanwhile. The secrets in the file are sealed: restoring "
               "it takes the\ncluster's cluster.key, which is in every node's data "
               "directory and not in the backup.\n\n" +
                   examples_text({"statushivectl backup create monday.backup",
                                  "statushivectl backup create tuesday.backup --since "
                                  "monday.backup"}));
  const auto file = std::make_shared<std::string>();
  const auto since = std::make_shared<std::string>();
  verb->add_option("FILE", *file, "Where to write it; never replaced")->required();
  verb->add_option("--since", *since, "Leave out what this backup, or those before it, has")
      ->type_name("FILE");
  verb->callback([choose, file, since] {
    choose([file, since](context& with) { return create(with, *file, *since); });
  });
}

// Verify

std::string render_verified(const json::object& answer) {
  const auto& backup = object_of(answer, "backup");
  const auto base = text_of(backup, "base_id");
  return property_lines({
      {"archive", text_of(backup, "archive_id")},
      {"builds on", base},
      {"cluster", text_of(backup, "cluster_id")},
      {"made at", text_of(backup, "made_at")},
      {"version", text_of(backup, "version")},
      {"state", "index " + number_of(backup, "state_index") + ", " +
                    number_of(backup, "state_rows") + " rows"},
      {"heartbeats", number_of(backup, "heartbeats")},
      {"chunks", number_of(backup, "chunks")},
      {"days", number_of(backup, "days")},
      {"journal entries", number_of(backup, "journal_entries")},
      {"damaged", number_of(backup, "damaged")},
  });
}

result<void> verify(context& with, const std::string& file) {
  with.doing = "verify " + file;
  auto source = storage::file_source::open(file);
  if (!source) return source.failure();
  const auto found = storage::verify_archive(**source);
  if (!found) return found.failure();
  auto about = described({found->head, found->tail});
  about["damaged"] = found->damaged;
  json::array findings;
  for (const auto& one : found->findings)
    findings.emplace_back(printable(one));
  about["findings"] = findings;
  auto printed = print_answer(with, json::serialize(json::object{{"backup", std::move(about)}}),
                              render_verified);
  if (!printed || found->damaged == 0) return printed;
  for (const auto& one : found->findings)
    with.io.err << printable(one) << '\n';
  return error(errc::corruption, "archive_damaged",
               std::to_string(found->damaged) +
                   " rows do not decode: they were damaged before the backup was made")
      .hinting(
          "everything else of it can be restored; statushivectl doctor examines a stopped node");
}

void add_verify(CLI::App& backup, const choose_verb& choose) {
  auto* verb = add_verb(backup, "verify", "Check that a backup is whole and can be read",
                        examples_text({"statushivectl backup verify monday.backup"}));
  const auto file = std::make_shared<std::string>();
  verb->add_option("FILE", *file, "The backup")->required();
  verb->callback([choose, file] { choose([file](context& with) { return verify(with, *file); }); });
}

// Restore

std::string render_restored(const json::object& answer) {
  const auto& node = object_of(answer, "restored");
  return printable(text_of(node, "data_dir")) + " is node " + text_of(node, "node_id") +
         " of the new cluster " + text_of(node, "cluster_id") + ", with the state of index " +
         number_of(node, "state_index") + " and the heartbeats of " + text_of(node, "made_at") +
         '\n';
}

result<void> restore(context& with, const cluster::restore_options& wanted) {
  with.doing = "restore " + wanted.archive;
  system_random random;
  const auto made = cluster::restore(wanted, storage::environment::disk(), with.time.now(), random);
  if (!made) return made.failure();
  const json::object about{{"data_dir", wanted.data_dir},
                           {"node_id", made->identity.node.str()},
                           {"cluster_id", made->identity.cluster.str()},
                           {"made_at", rfc3339(made->made_at)},
                           {"state_index", made->state_index},
                           {"state_rows", made->state_rows},
                           {"chunks", made->chunks},
                           {"days", made->days},
                           {"journal_entries", made->journal_entries}};
  auto printed =
      print_answer(with, json::serialize(json::object{{"restored", about}}), render_restored);
  if (printed) advise(with.io, "statushived --data-dir " + wanted.data_dir);
  return printed;
}

void add_restore(CLI::App& backup, const choose_verb& choose) {
  auto* verb = add_verb(
      backup, "restore", "Make a node's data directory from a backup",
      "The node is the first of a new cluster that has everything of the old one but its other\n"
      "members. Do not run both: they would check the same monitors.\n\n" +
          examples_text(
              {"statushivectl backup restore monday.backup --data-dir /var/lib/statushive "
               "--key cluster.key",
               "statushivectl backup restore tuesday.backup --base monday.backup "
               "--data-dir new --key cluster.key"}));
  const auto wanted = std::make_shared<cluster::restore_options>();
  verb->add_option("FILE", wanted->archive, "The backup")->required();
  verb->add_option("--data-dir", wanted->data_dir, "A new or empty directory")
      ->type_name("DIR")
      ->required();
  verb->add_option("--key", wanted->key_file, "The old cluster's cluster.key")
      ->type_name("FILE")
      ->required();
  verb->add_flag("--new-key", wanted->wants_new_key,
                 "Give the new cluster another cluster.key; addresses for pushes change with it");
  verb->add_option("--base", wanted->bases, "A backup that FILE builds on; once for each")
      ->type_name("FILE")
      ->expected(1)
      ->multi_option_policy(CLI::MultiOptionPolicy::TakeAll);
  verb->callback(
      [choose, wanted] { choose([wanted](context& with) { return restore(with, *wanted); }); });
}

}  // namespace

void add_backup(CLI::App& to, const choose_verb& choose) {
  auto* backup = add_noun(
      to, "backup", "Backups of the cluster",
      {"statushivectl backup create monday.backup", "statushivectl backup verify monday.backup"});
  add_create(*backup, choose);
  add_verify(*backup, choose);
  add_restore(*backup, choose);
}

}  // namespace statushive::ctl
