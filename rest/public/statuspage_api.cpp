#include "rest/public/statuspage_api.hpp"

#include <algorithm>
#include <span>
#include <vector>

#include "proto/fields/json_writer.hpp"
#include "rest/public/group_tree.hpp"
#include "rest/public/page_address.hpp"

namespace statushive::rest {
namespace {

struct indicator {
  std::string_view name;
  std::string_view description;
};

indicator indicator_of(overall_status status) {
  switch (status) {
    case overall_status::operational: return {"none", "All Systems Operational"};
    case overall_status::maintenance: return {"none", "Service Under Maintenance"};
    case overall_status::degraded: return {"minor", "Minor Service Outage"};
    case overall_status::partial_outage: return {"major", "Partial System Outage"};
    case overall_status::major_outage: return {"critical", "Major System Outage"};
    case overall_status::paused: return {"none", "Monitoring Is Paused"};
    case overall_status::unknown: break;
  }
  return {"none", "Status Not Known Yet"};
}

std::string_view component_status(overall_status status) {
  switch (status) {
    case overall_status::maintenance: return "under_maintenance";
    case overall_status::degraded: return "degraded_performance";
    case overall_status::partial_outage: return "partial_outage";
    case overall_status::major_outage: return "major_outage";
    case overall_status::operational:
    case overall_status::paused:
    case overall_status::unknown: break;
  }
  return "operational";
}

/// The API has no word for what is not checked: only known trouble is told.
std::string_view component_status(monitor_state state) {
  switch (state) {
    case monitor_state::degraded: return "degraded_performance";
    case monitor_state::down: return "major_outage";
    case monitor_state::maintenance: return "under_maintenance";
    case monitor_state::pending:
    case monitor_state::up:
    case monitor_state::paused:
    case monitor_state::unknown: break;
  }
  return "operational";
}

/// A monitor or a group, in the order of the page.
struct component {
  const public_monitor* monitor = nullptr;  ///< Null: a group.
  std::string group;                        ///< Its id; of a monitor, the one that it is in.
  std::string name;
  std::string description;
  overall_status status = overall_status::unknown;  ///< Of a group.
  std::vector<monitor_id> members;
};

void collect(const group_branch& branch, const std::string& outer, std::vector<component>& all) {
  std::string name = outer;
  const std::string id = branch.group != nullptr ? branch.group->id : "";
  if (branch.group != nullptr) {
    name.append(outer.empty() ? "" : " / ").append(branch.group->name);
    if (!branch.monitors.empty()) {
      auto& group = all.emplace_back(component{.group = id,
                                               .name = name,
                                               .description = branch.group->description,
                                               .status = branch.status,
                                               .members = {}});
      for (const auto* one : branch.monitors)
        group.members.push_back(one->id);
    }
  }
  for (const auto* one : branch.monitors) {
    all.push_back({.monitor = one,
                   .group = id,
                   .name = one->name,
                   .description = one->description,
                   .members = {}});
  }
  for (const auto& one : branch.groups)
    collect(one, name, all);
}

class statuspage_writer {
 public:
  statuspage_writer(const public_page& page, const std::string& public_url)
      : page_(page), id_(page.page.id.str()), address_(page_address(page.page.spec, public_url)) {
    collect(tree_of(page), "", components_);
  }

  /// An object that begins with `page`, with what `add` adds.
  template <class Add>
  std::string answer(Add add) {
    json_writer to;
    to.open_object();
    to.key("page");
    to.open_object();
    to.member("id", id_);
    to.member("name", page_.page.spec.name);
    to.member("url", address_);
    to.member("time_zone", page_.page.spec.time_zone);
    to.member("updated_at", page_.at);
    to.close_object();
    add(to);
    to.close_object();
    return std::move(to).take();
  }

  void add_status(json_writer& to) const {
    const auto overall = indicator_of(page_.overall);
    to.key("status");
    to.open_object();
    to.member("indicator", overall.name);
    to.member("description", overall.description);
    to.close_object();
  }

  void add_components(json_writer& to) const {
    to.key("components");
    to.open_array();
    for (size_t i = 0; i < components_.size(); ++i)
      add(to, components_[i], i + 1);
    to.close_array();
  }

  void add_incidents(json_writer& to,
                     std::initializer_list<std::span<const incident_report>> lists) const {
    to.key("incidents");
    to.open_array();
    for (const auto& list : lists) {
      for (const auto& one : list)
        add(to, one);
    }
    to.close_array();
  }

  static void add_no_maintenances(json_writer& to) {
    to.key("scheduled_maintenances");
    to.open_array();
    to.close_array();
  }

 private:
  static void text_or_null(json_writer& to, std::string_view name, const std::string& text) {
    to.key(name);
    text.empty() ? to.null() : to.value(text);
  }

  void add(json_writer& to, const component& one, size_t position) const {
    const bool is_group = one.monitor == nullptr;
    to.open_object();
    to.member("id", is_group ? one.group : one.monitor->id.str());
    to.member("name", one.name);
    to.member("status",
              is_group ? component_status(one.status) : component_status(one.monitor->state));
    to.member("created_at", page_.page.created_at);
    to.member("updated_at", is_group ? page_.page.updated_at : one.monitor->since);
    to.member("position", position);
    text_or_null(to, "description", one.description);
    to.member("showcase", !is_group);
    to.key("start_date");
    to.null();
    text_or_null(to, "group_id", is_group ? "" : one.group);
    to.member("page_id", id_);
    to.member("group", is_group);
    to.member("only_show_if_degraded", false);
    if (is_group) {
      to.key("components");
      to.open_array();
      for (const auto& member : one.members)
        to.value(member);
      to.close_array();
    }
    to.close_object();
  }

  void add(json_writer& to, const incident_report& report) const {
    const auto& one = report.incident;
    std::optional<timestamp> monitoring_at;
    for (const auto& update : report.updates) {
      if (update.status == incident_status::monitoring) monitoring_at = update.created_at;
    }
    to.open_object();
    to.member("id", one.id);
    to.member("name", one.spec.title);
    to.member("status", name_of(one.status));
    to.member("created_at", one.created_at);
    to.member("updated_at", one.updated_at);
    to.member("monitoring_at", monitoring_at);
    to.member("resolved_at", one.resolved_at);
    to.member("impact", name_of(one.spec.severity));
    to.member("shortlink", address_ + "#incident-" + one.id.str());
    to.member("started_at", one.started_at);
    to.member("page_id", id_);
    to.key("incident_updates");
    to.open_array();
    for (size_t i = report.updates.size(); i > 0; --i)
      add(to, report.updates[i - 1]);
    to.close_array();
    to.key("components");
    to.open_array();
    for (size_t i = 0; i < components_.size(); ++i) {
      const auto* monitor = components_[i].monitor;
      if (monitor != nullptr && std::ranges::count(one.spec.monitors, monitor->id) > 0) {
        add(to, components_[i], i + 1);
      }
    }
    to.close_array();
    to.close_object();
  }

  static void add(json_writer& to, const incident_update& one) {
    to.open_object();
    to.member("id", one.id);
    to.member("status", name_of(one.status));
    to.member("body", one.message);
    to.member("incident_id", one.incident);
    to.member("created_at", one.created_at);
    to.member("updated_at", one.created_at);
    to.member("display_at", one.created_at);
    to.key("affected_components");
    to.null();
    to.member("deliver_notifications", true);
    to.key("custom_tweet");
    to.null();
    to.key("tweet_id");
    to.null();
    to.close_object();
  }

  const public_page& page_;
  std::string id_;
  std::string address_;
  std::vector<component> components_;
};

}  // namespace

statuspage_answers statuspage_answers_of(const public_page& page, const std::string& public_url) {
  statuspage_writer writer(page, public_url);
  const auto& open = page.open_incidents;
  return {
      .summary = writer.answer([&](json_writer& to) {
        writer.add_components(to);
        writer.add_incidents(to, {open});
        statuspage_writer::add_no_maintenances(to);
        writer.add_status(to);
      }),
      .status = writer.answer([&](json_writer& to) { writer.add_status(to); }),
      .components = writer.answer([&](json_writer& to) { writer.add_components(to); }),
      .incidents = writer.answer([&](json_writer& to) {
        writer.add_incidents(to, {open, page.past_incidents});
      }),
      .unresolved_incidents =
          writer.answer([&](json_writer& to) { writer.add_incidents(to, {open}); }),
      .scheduled_maintenances =
          writer.answer([](json_writer& to) { statuspage_writer::add_no_maintenances(to); }),
  };
}

}  // namespace statushive::rest
