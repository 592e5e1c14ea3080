#include "sample_pages.hpp"

#include <array>
#include <string>

#include "tests/support/dice.hpp"
#include "tests/support/seeded_random.hpp"

namespace statushive::tests {
namespace {

using namespace std::chrono_literals;
using std::chrono::days;

constexpr std::string_view logo =
    R"(<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 48 48"><rect width="48" height="48" rx="12" )"
    R"(fill="#4f46e5"/><path d="M14 31V17l10 9 10-9v14" fill="none" stroke="#fff" stroke-width="4" )"
    R"(stroke-linecap="round" stroke-linejoin="round"/></svg>)";

/// Everything about a sample comes from one seed.
class page_builder {
 public:
  explicit page_builder(uint64_t seed) : random_(seed), dice_(seed) {
    auto& spec = page.page.spec;
    page.page.id = status_page_id::make(sample_moment - days(200), random_);
    page.page.created_at = sample_moment - days(200);
    page.page.updated_at = sample_moment - days(20);
    page.at = sample_moment;
    page.overall = overall_status::operational;
    spec.name = "Meridian";
    spec.slug = "meridian";
    spec.description = "Live and past status of everything we run.";
    spec.accent_color = "#4f46e5";
    spec.logo = page_logo{"image/svg+xml", std::string(logo)};
  }

  public_monitor& add(std::string name, std::string group = "", double troubled_percent = 1) {
    public_monitor made;
    made.id = monitor_id::make(sample_moment - days(200), random_);
    made.name = std::move(name);
    made.group = std::move(group);
    made.state = monitor_state::up;
    made.since = sample_moment - days(12);
    add_days(made, troubled_percent);
    add_responses(made);
    return page.monitors.emplace_back(std::move(made));
  }

  /// Opens or resolves it with the last of the updates; each says how long ago it was made.
  incident_report& tell(
      std::string title, incident_severity severity, std::vector<monitor_id> monitors,
      std::vector<std::tuple<std::chrono::minutes, incident_status, std::string>> updates) {
    incident_report made;
    auto& one = made.incident;
    const auto begin = sample_moment - std::get<0>(updates.front());
    one.id = incident_id::make(begin, random_);
    one.spec.title = std::move(title);
    one.spec.severity = severity;
    one.spec.monitors = std::move(monitors);
    one.created_at = one.started_at = begin;
    for (auto& [ago, status, message] : updates) {
      const auto at = sample_moment - ago;
      one.updated_at = at;
      one.status = status;
      if (status == incident_status::resolved) one.resolved_at = at;
      made.updates.push_back({.id = incident_update_id::make(at, random_),
                              .incident = one.id,
                              .status = status,
                              .message = std::move(message),
                              .created_at = at,
                              .author = {}});
    }
    auto& list = one.resolved_at ? page.past_incidents : page.open_incidents;
    return list.emplace_back(std::move(made));
  }

  public_page page;

 private:
  void add_days(public_monitor& to, double troubled_percent) {
    uint64_t checks = 0;
    uint64_t failed = 0;
    const auto today = std::chrono::floor<days>(sample_moment);
    for (int ago = 89; ago >= 0; --ago) {
      public_day day;
      day.day = today - days(ago);
      day.checks = ago == 0 ? 785 : 1440;
      if (dice_.chance(troubled_percent)) {
        day.failed = static_cast<uint32_t>(dice_.one_of({2, 4, 9, 31, 96, 240}));
        day.downtime = std::chrono::seconds(day.failed * 60 - 25);
      }
      day.uptime_basis_points = (day.checks - day.failed) * 10000 / day.checks;
      checks += day.checks;
      failed += day.failed;
      to.days.push_back(day);
    }
    const auto share = static_cast<uint32_t>((checks - failed) * 10000 / checks);
    using enum public_window;
    to.past[hours_24].uptime_basis_points = 10000;
    to.past[days_7].uptime_basis_points = std::min<uint32_t>(10000, share + 3);
    to.past[days_30].uptime_basis_points = std::min<uint32_t>(10000, share + 1);
    to.past[days_45].uptime_basis_points = std::min<uint32_t>(10000, share + 1);
    to.past[days_90].uptime_basis_points = share;
  }

  void add_responses(public_monitor& to) {
    const auto usual = dice_.between(40, 320);
    for (auto at = sample_moment - 24h; at < sample_moment; at += 5min) {
      auto shown = usual + dice_.between(0, usual / 4);
      if (dice_.chance(2)) shown += dice_.between(0, usual * 2);
      to.responses.push_back({at, static_cast<uint32_t>(shown)});
    }
    to.response_ms = to.responses.back().average_ms;
  }

  seeded_random random_;
  dice dice_;
};

void take_down(public_monitor& one, std::chrono::minutes ago) {
  one.state = monitor_state::down;
  one.since = sample_moment - ago;
  auto& today = one.days.back();
  today.failed = static_cast<uint32_t>(ago.count());
  today.downtime = ago;
  today.uptime_basis_points = (today.checks - today.failed) * 10000 / today.checks;
  one.past[public_window::hours_24].uptime_basis_points = today.uptime_basis_points;
  *one.past[public_window::days_90].uptime_basis_points -= 100 * today.failed / 1440;
}

void add_usual(page_builder& to) {
  auto& groups = to.page.page.spec.groups;
  groups = {{.id = "apps", .name = "Applications", .description = "", .parent = ""},
            {.id = "platform",
             .name = "Platform",
             .description = "What our applications and yours are built on.",
             .parent = ""}};
  to.add("Website");
  to.add("Web app", "apps");
  to.add("Mobile API", "apps", 3).description = "Used by the apps for iOS and Android.";
  to.add("Checkout", "apps");
  to.add("Public API", "platform", 4);
  to.add("Webhooks", "platform", 0);
  to.add("Object storage", "platform", 2);
}

void add_past(page_builder& to) {
  auto& one = to.tell(
      "Slow deliveries of webhooks", incident_severity::minor, {to.page.monitors[5].id},
      {{6760min, incident_status::investigating,
        "Some webhooks arrive minutes late. We are looking into it."},
       {6735min, incident_status::identified,
        "One of three queues is full because of a consumer that stopped. We start another."},
       {6690min, incident_status::resolved, "All deliveries have caught up. None were lost."}});
  one.incident.spec.postmortem =
      "A deployment left one consumer without credentials, and its queue filled up.\n\nWe now "
      "alert "
      "on the age of the oldest delivery, and refuse deployments without credentials.";
  to.tell("Mobile API is down", incident_severity::major, {to.page.monitors[2].id},
          {{15300min, incident_status::investigating, "Mobile API did not answer in time."},
           {15269min, incident_status::resolved, "Mobile API answers again."}});
}

std::string repeated(std::string_view text, size_t characters) {
  std::string all;
  while (all.size() + text.size() <= characters)
    all += text;
  return all;
}

}  // namespace

public_page page_all_up() {
  page_builder sample(1);
  add_usual(sample);
  return std::move(sample.page);
}

public_page page_one_down() {
  page_builder sample(2);
  add_usual(sample);
  auto& api = sample.page.monitors[4];
  take_down(api, 37min);
  sample.page.overall = overall_status::partial_outage;
  sample.tell("Public API is down", incident_severity::major, {api.id},
              {{37min, incident_status::investigating, "Public API refuses connections."},
               {24min, incident_status::identified,
                "A certificate of the load balancer has expired. We are replacing it.\nRequests "
                "through the regional addresses still work."}});
  add_past(sample);
  return std::move(sample.page);
}

public_page page_recovered() {
  auto page = page_one_down();
  page.at += 10min;
  page.overall = overall_status::operational;
  page.monitors[4].state = monitor_state::up;
  page.monitors[4].since = page.at;
  auto report = std::move(page.open_incidents.front());
  page.open_incidents.clear();
  report.incident = moved_to(report.incident, incident_status::resolved, page.at);
  page.past_incidents.insert(page.past_incidents.begin(), std::move(report));
  return page;
}

public_page page_major_outage() {
  page_builder sample(3);
  add_usual(sample);
  sample.page.page.spec.accent_color = "#ffd400";
  for (auto& one : sample.page.monitors)
    take_down(one, 12min);
  sample.page.overall = overall_status::major_outage;
  sample.tell("Our data centre has lost power", incident_severity::critical, {},
              {{11min, incident_status::investigating,
                "Nothing in our data centre answers. Engineers are on their way."}});
  return std::move(sample.page);
}

public_page page_without_data() {
  page_builder sample(4);
  auto& spec = sample.page.page.spec;
  spec.logo.reset();
  spec.accent_color.clear();
  sample.page.overall = overall_status::unknown;
  for (const auto* name : {"Website", "API"}) {
    auto& one = sample.add(name);
    one.state = monitor_state::pending;
    one.since = sample_moment;
    one.days.clear();
    one.responses.clear();
    one.response_ms.reset();
    one.past = {};
  }
  return std::move(sample.page);
}

public_page page_in_french() {
  page_builder sample(5);
  auto& spec = sample.page.page.spec;
  spec.name = "Librairie du Marché";
  spec.slug = "librairie";
  spec.description = "L’état de nos services, en direct.";
  spec.language = page_language::french;
  spec.time_zone = "Europe/Paris";
  spec.accent_color = "#0f766e";
  sample.add("Boutique en ligne", "", 3);
  auto& stock = sample.add("Gestion des stocks", "", 4);
  take_down(stock, 85min);
  const auto id = stock.id;
  sample.add("Paiement").state = monitor_state::degraded;
  sample.page.overall = overall_status::partial_outage;
  sample.tell("Gestion des stocks indisponible", incident_severity::major, {id},
              {{85min, incident_status::investigating,
                "Le service ne répond plus. Les commandes restent possibles."}});
  sample.tell("Paiements ralentis", incident_severity::minor, {},
              {{4400min, incident_status::identified, "Notre prestataire a un incident."},
               {4260min, incident_status::resolved, "Tout fonctionne de nouveau."}});
  return std::move(sample.page);
}

public_page page_with_long_names() {
  page_builder sample(6);
  auto& spec = sample.page.page.spec;
  spec.name = repeated("Donaudampfschifffahrtsgesellschaft", page_name_characters_max);
  spec.description = repeated("<b onclick=alert(1)>&amp;\"' ", 400);
  spec.groups = {{.id = "long",
                  .name = repeated("Elektrizitätenhauptbetriebswerk", 190),
                  .description = repeated("Wörter mit Abstand ", 500),
                  .parent = ""}};
  sample.add(repeated("api-gateway.eu-central-1.", name_characters_max), "long");
  auto& other = sample.add("<script>alert('name')</script>", "long");
  take_down(other, 3min);
  other.description = repeated("https://example.com/without/any/space/", 300);
  sample.page.overall = overall_status::partial_outage;
  auto& one = sample.tell(repeated("Zeichenkettenüberlauf", incident_title_characters_max - 10),
                          incident_severity::critical, {other.id},
                          {{3min, incident_status::investigating,
                            "</p><img src=x onerror=alert(2)>\n" + repeated("0123456789", 900)}});
  one.incident.spec.postmortem = "</details><iframe src=//example.com>";
  return std::move(sample.page);
}

public_page page_with_nested_groups() {
  page_builder sample(7);
  sample.page.page.spec.theme = page_theme::dark;
  sample.page.page.spec.groups = {
      {.id = "europe", .name = "Europe", .description = "All regions of Europe.", .parent = ""},
      {.id = "france", .name = "France", .description = "", .parent = "europe"},
      {.id = "paris", .name = "Paris", .description = "", .parent = "france"},
      {.id = "hall-3", .name = "Hall 3", .description = "", .parent = "paris"},
      {.id = "asia", .name = "Asia", .description = "", .parent = ""},
      {.id = "empty", .name = "Nothing here", .description = "", .parent = "asia"}};
  sample.add("Gateway", "europe", 2);
  sample.add("Lyon", "france", 2);
  sample.add("Paris 1", "paris", 2);
  sample.add("Rack 12", "hall-3", 5).state = monitor_state::degraded;
  sample.add("Rack 13", "hall-3", 2).state = monitor_state::maintenance;
  sample.add("Singapore", "asia", 2).state = monitor_state::paused;
  sample.page.overall = overall_status::degraded;
  return std::move(sample.page);
}

public_page page_of(size_t monitors, double troubled_percent) {
  page_builder sample(8);
  sample.page.page.spec.groups = {{.id = "all", .name = "All", .description = "", .parent = ""}};
  for (size_t i = 1; i <= monitors; ++i) {
    sample.add("service-" + std::to_string(i) + ".example.com", i > monitors / 2 ? "all" : "",
               troubled_percent);
  }
  return std::move(sample.page);
}

std::vector<named_page> sample_pages() {
  std::vector<named_page> all;
  all.push_back({"all-up", page_all_up()});
  all.push_back({"one-down", page_one_down()});
  all.push_back({"recovered", page_recovered()});
  all.push_back({"major-outage", page_major_outage()});
  all.push_back({"no-data", page_without_data()});
  all.push_back({"french", page_in_french()});
  all.push_back({"long-names", page_with_long_names()});
  all.push_back({"nested-groups", page_with_nested_groups()});
  all.push_back({"fifty", page_of(50, 5)});
  return all;
}

}  // namespace statushive::tests
