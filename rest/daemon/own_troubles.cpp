#include "rest/daemon/own_troubles.hpp"

#include <algorithm>
#include <bit>

#include "proto/vocabulary/open_files.hpp"

namespace statushive::rest {
namespace {

using actors::sense;

/// Checks come in waves.
constexpr unsigned seconds_until_enough = 60;

std::string words_for(sense lost) {
  switch (lost) {
    case sense::names: return "cannot look up names";
    case sense::internet: return "reaches hardly any public site";
    case sense::private_networks: return "reaches hardly any private address";
  }
  return "cannot see";
}

std::string remedy_for(sense lost, const std::string& name) {
  if (lost == sense::names) return "look at the DNS servers in " + name + "'s /etc/resolv.conf";
  return "look at " + name + "'s network, firewall and clock";
}

}  // namespace

cluster::node_troubles own_troubles::look(const storage::disk_space& disk,
                                          const actors::node_counters& counters,
                                          const checks::check_engine::statistics& engine) {
  cluster::node_troubles all;
  if (disk.current() != storage::disk_space::level::ample) {
    all.push_back(
        {"takes no heartbeats and changes: the data directory's disk has " + disk.shortage(),
         "make room on " + name_ + "'s disk", true});
  }
  for (const auto& [lost, sense_name] : names_of_enum<sense>.entries) {
    const auto reason = static_cast<failure_reason>(counters.blinded_by[lost].load());
    if (reason == failure_reason::none) continue;
    all.push_back({words_for(lost) + " (" + std::string(name_of(reason)) +
                       "), so its failed checks have no data",
                   remedy_for(lost, name_), true});
  }
  if (const auto forbidden = counters.monitors_forbidden.load(); forbidden > 0) {
    all.push_back({"may not contact the targets of " + std::to_string(forbidden) +
                       (forbidden == 1 ? " monitor" : " monitors") +
                       ": allow_targets does not open their addresses",
                   "open them: `statushivectl settings set allow_targets +RANGE`"});
  }
  look_at_files(engine);
  if (files_wanted_ > 0) {
    all.push_back({"may open " + std::to_string(open_files_max()) +
                       " files only, so checks wait for each other; " +
                       std::to_string(files_wanted_) + " would do",
                   "raise " + name_ + "'s limit of open files (ulimit -n, LimitNOFILE)"});
  }
  return all;
}

void own_troubles::look_at_files(const checks::check_engine::statistics& engine) {
  const bool is_short = engine.queued > 0 && engine.in_flight >= engine.in_flight_max &&
                        engine.in_flight_max < checks::check_engine::options().in_flight_max;
  if (is_short) {
    const auto wanted = std::bit_ceil((engine.in_flight + engine.queued) * files_for_check);
    files_wanted_ = std::max(files_wanted_, wanted);
    seconds_enough_ = 0;
  } else if (++seconds_enough_ >= seconds_until_enough) {
    files_wanted_ = 0;
  }
}

}  // namespace statushive::rest
