#include <memory>
#include <string>

#include <boost/json.hpp>
#include <CLI/App.hpp>
#include <CLI/Config.hpp>
#include <CLI/Formatter.hpp>

#include "cluster/ctl/arguments.hpp"
#include "cluster/ctl/json_answer.hpp"
#include "cluster/ctl/table.hpp"
#include "cluster/restore/node_examination.hpp"
#include "storage/doctor/heartbeat_salvage.hpp"

namespace statushive::ctl {
namespace doctor_cpp {
namespace {

namespace json = boost::json;

struct doctor_arguments {
  std::string data_dir;
  bool salvages = false;
};

void append(json::array& to, const storage::finding_list& findings) {
  for (const auto& one : findings.kept()) {
    to.push_back(json::object{{"what", printable(one.what)},
                              {"meaning", printable(one.meaning)},
                              {"remedy", printable(one.remedy)},
                              {"is_damage", one.is_damage}});
  }
}

json::object described(const cluster::node_examination& found) {
  json::array findings;
  append(findings, found.files);
  append(findings, found.control.findings);
  append(findings, found.heartbeats.findings);
  return {{"damage", found.damage()},
          {"findings", std::move(findings)},
          {"state_rows", found.control.state_rows},
          {"log_entries", found.control.log_entries},
          {"applied_index", found.control.applied_index},
          {"heartbeats", found.heartbeats.heartbeats},
          {"chunks", found.heartbeats.chunks},
          {"days", found.heartbeats.days},
          {"journal_entries", found.heartbeats.journal_entries}};
}

json::object described(const storage::heartbeat_salvage& made) {
  return {{"damaged_directory", made.damaged_directory},
          {"chunks", made.chunks},
          {"days", made.days},
          {"journal_entries", made.journal_entries},
          {"gaps", made.gaps},
          {"rows_from_files", made.rows_from_files},
          {"rows_left_out", made.rows_left_out},
          {"entries_missing", made.entries_missing}};
}

std::string render(const json::object& answer) {
  const auto& found = object_of(answer, "examination");
  std::string text;
  for (const auto* one : objects_of(found, "findings")) {
    text += text_of(*one, "what") + "; " + text_of(*one, "meaning") + ": " +
            text_of(*one, "remedy") + '\n';
  }
  const auto damage = number_of(found, "damage");
  text += (damage == "0" ? "sound" : damage + " findings of damage") + ": state of index " +
          number_of(found, "applied_index") + " with " + number_of(found, "state_rows") +
          " rows, " + number_of(found, "log_entries") + " log entries, " +
          number_of(found, "journal_entries") + " journal entries, " + number_of(found, "chunks") +
          " chunks, " + number_of(found, "days") + " days\n";
  const auto& salvage = object_of(answer, "salvage");
  if (salvage.empty()) return text;
  return text + "salvaged: " + number_of(salvage, "journal_entries") + " journal entries, " +
         number_of(salvage, "chunks") + " chunks, " + number_of(salvage, "days") +
         " days; the damaged database is in " + printable(text_of(salvage, "damaged_directory")) +
         '\n';
}

result<void> examine(context& with, const doctor_arguments& wanted) {
  with.doing = "examine " + wanted.data_dir;
  auto directory = cluster::data_directory::inspect(wanted.data_dir);
  if (!directory) return directory.failure();
  const auto disk = storage::environment::disk();
  const auto found = cluster::examine_node(**directory, disk);
  json::object answer{{"examination", described(found)}};
  auto healed = found.damage() == 0;
  if (wanted.salvages && found.heartbeats.findings.damage() > 0) {
    with.doing = "salvage the heartbeats in " + wanted.data_dir;
    const auto made =
        storage::salvage_heartbeats((*directory)->heartbeats_path(), disk, with.time.now());
    if (!made) return made.failure();
    answer["salvage"] = described(*made);
    healed = found.files.damage() + found.control.findings.damage() == 0;
  }
  if (!healed) with.outcome = exit_code::unhealthy;
  return print_answer(with, json::serialize(answer), render);
}

}  // namespace
}  // namespace doctor_cpp

void add_doctor(CLI::App& to, const choose_verb& choose) {
  using namespace doctor_cpp;
  auto* doctor = add_verb(
      to, "doctor", "Examine the data directory of a stopped node",
      "Reads everything, changes nothing, and says for each finding what is damaged, what it means "
      "and\nwhat to do. Ends with 5 when something is damaged.\n\n"
      "With --salvage it copies all heartbeats that can be read into a new database, which takes "
      "the\nplace of the damaged one; that is kept beside it. Nothing is ever deleted.\n\n" +
          examples_text({"statushivectl doctor --data-dir /var/lib/statushive",
                         "statushivectl doctor --data-dir /var/lib/statushive --salvage"}));
  const auto wanted = std::make_shared<doctor_arguments>();
  doctor->add_option("--data-dir", wanted->data_dir, "The node's data directory")
      ->type_name("DIR")
      ->required();
  doctor->add_flag("--salvage", wanted->salvages, "Copy what reads out of damaged heartbeats");
  doctor->callback(
      [choose, wanted] { choose([wanted](context& with) { return examine(with, *wanted); }); });
}

}  // namespace statushive::ctl
