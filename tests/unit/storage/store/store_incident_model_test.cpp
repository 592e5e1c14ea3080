#include <map>
#include <random>
#include <set>

#include <boost/test/unit_test.hpp>

#include "storage/store/incidents/outage_rows.hpp"
#include "store_fixture.hpp"

BOOST_AUTO_TEST_SUITE(store_incident_model_test)

using namespace statushive;
using namespace statushive::storage;
using namespace statushive::tests;

namespace {

using row_map = std::map<std::string, std::string>;

/// Commands about incidents, pages and their monitors, drawn with no regard to what is allowed, and
/// what the indexes and counts must be afterwards, from the resources alone.
struct random_incidents : store_fixture {
  explicit random_incidents(uint32_t seed) : store_fixture({}, seed), dice(seed) {
    bootstrap();
    editors = {administrator, add_user(role::editor)};
  }

  std::mt19937 dice;
  std::vector<user> editors;

  size_t below(size_t n) { return dice() % n; }

  /// The id of some stored row of the table, or sometimes one that names nothing.
  template <class Id>
  Id some(table of) {
    const auto prefix = table_prefix(first_generation, of);
    std::vector<Id> ids;
    for (auto row = rows.rows().lower_bound(prefix);
         row != rows.rows().end() && row->first.starts_with(prefix); ++row)
      ids.push_back(Id::from_raw(row->first.substr(2)).value());
    return ids.empty() || below(20) == 0 ? make_id<Id>() : ids[below(ids.size())];
  }
  std::vector<monitor_id> some_monitors() {
    std::set<monitor_id> ids;
    for (auto n = below(3); n > 0; --n)
      ids.insert(some<monitor_id>(table::monitors));
    return {ids.begin(), ids.end()};
  }
  std::vector<page_monitor> some_shown() {
    std::vector<page_monitor> shown;
    for (const auto& id : some_monitors())
      shown.push_back({id, "", "", ""});
    return shown;
  }
  std::string some_slug() { return "page-" + std::to_string(below(6)); }
  incident_status some_status() { return static_cast<incident_status>(1 + below(4)); }
  status_page_id some_page() {
    return below(2) == 0 ? status_page_id() : some<status_page_id>(table::status_pages);
  }

  command_body draw_for_incident(const account_id& account) {
    switch (below(4)) {
      case 0: {
        create_incident body{make_id<incident_id>(),        account, {}, some_status(),
                             make_id<incident_update_id>(), ""};
        body.spec = {"title", incident_severity::minor, some_page(), some_monitors(), ""};
        if (below(2) == 0) body.message = "text";
        return body;
      }
      case 1: {
        update_incident body{some<incident_id>(table::incidents), {}};
        if (below(2) == 0) body.patch.status = some_status();
        if (below(3) == 0) body.patch.page = some_page();
        if (below(3) == 0) body.patch.monitors = some_monitors();
        return body;
      }
      case 2:
        return add_incident_update{make_id<incident_update_id>(),
                                   some<incident_id>(table::incidents), some_status(), "text"};
      default: return delete_incident{some<incident_id>(table::incidents)};
    }
  }
  command_body draw_for_page(const account_id& account) {
    switch (below(3)) {
      case 0: {
        auto spec = a_page_spec(some_slug());
        spec.monitors = some_shown();
        if (below(2) == 0) spec.domains = {some_slug() + ".example.com"};
        return create_status_page{make_id<status_page_id>(), account, spec};
      }
      case 1: {
        update_status_page body{some<status_page_id>(table::status_pages), {}};
        if (below(3) == 0) body.patch[&status_page_spec::slug] = some_slug();
        if (below(3) == 0) body.patch[&status_page_spec::name] = some_slug();
        if (below(3) == 0) body.patch[&status_page_spec::monitors] = some_shown();
        if (below(3) == 0) body.patch[&status_page_spec::domains] = {some_slug() + ".example.com"};
        return body;
      }
      default: return delete_status_page{some<status_page_id>(table::status_pages)};
    }
  }
  command_body draw_for_monitor(const account_id& account) {
    const auto id = some<monitor_id>(table::monitors);
    if (below(4) == 0) return create_monitor{make_id<monitor_id>(), account, a_spec("site")};
    if (below(8) == 0) return delete_monitor{id};
    monitor_patch patch;
    if (below(2) == 0) patch[&monitor_spec::active] = below(3) != 0;
    if (below(2) == 0) patch[&monitor_spec::opens_incidents] = below(3) != 0;
    return update_monitor{id, patch};
  }
  command draw() {
    const auto& who = editors[below(editors.size())];
    const auto kind = below(10);
    if (kind < 3) return ask(acting(who), draw_for_incident(who.account));
    if (kind < 5) return ask(acting(who), draw_for_page(who.account));
    if (kind < 6) return ask(acting(who), draw_for_monitor(who.account));
    const auto id = some<monitor_id>(table::monitors);
    const auto found = find_monitor(view(), id).value();
    if (!found || kind < 8) {
      const auto version = found ? 1 + below(found->standing.version) : 1;
      return ask(by_node(), follow_transition{id, version, make_id<incident_id>(),
                                              make_id<incident_update_id>()});
    }
    return ask(by_node(), transition(*found, static_cast<monitor_state>(1 + below(7))));
  }

  [[nodiscard]] row_map rows_of(std::initializer_list<table> tables) const {
    row_map found;
    for (const auto one : tables) {
      const auto prefix = table_prefix(first_generation, one);
      for (auto row = rows.rows().lower_bound(prefix);
           row != rows.rows().end() && row->first.starts_with(prefix); ++row)
        found.insert(*row);
    }
    return found;
  }
};

void put(row_map& rows, table of, const std::string& key, std::string_view value = {}) {
  rows[table_prefix(first_generation, of) + key] = value;
}

template <class Value>
std::vector<Value> all_of(const random_incidents& state, table of,
                          result<Value> (*decode)(std::string_view)) {
  std::vector<Value> values;
  for (const auto& [key, value] : state.rows_of({of}))
    values.push_back(decode(value).value());
  return values;
}

void expect_sound_incidents(const random_incidents& state) {
  row_map wanted;
  std::map<account_id, std::array<uint32_t, 4>> counts;
  size_t updates = 0;
  for (const auto& one : all_of(state, table::incidents, decode<incident>)) {
    const auto& [id, account, made] = std::tie(one.id, one.account, one.created_at);
    put(wanted, table::incidents_by_age, incident_age_key(account, made, id));
    put(wanted, table::incidents_by_status, incident_status_key(account, one.status, made, id));
    BOOST_REQUIRE(one.resolved_at.has_value() == (one.status == incident_status::resolved));
    if (one.resolved_at)
      put(wanted, table::incidents_by_end, incident_end_key(account, *one.resolved_at, id));
    if (!one.spec.page.is_nil()) {
      put(wanted, table::incidents_by_page, page_incident_key(one.spec.page, id));
      BOOST_REQUIRE(find_status_page(state.view(), one.spec.page)->value().account == account);
    }
    for (const auto& site : one.spec.monitors) {
      put(wanted, table::incidents_by_monitor, monitor_incident_key(site, made, id),
          std::string(1, static_cast<char>(one.status)));
      BOOST_REQUIRE(find_monitor(state.view(), site)->value().account == account);
    }
    ++counts[account][static_cast<size_t>(one.status) - 1];
    BOOST_REQUIRE(find_incident_report(state.view(), id)->value().updates.size() == one.updates);
    updates += one.updates;
  }
  for (const auto& [account, by_status] : counts) {
    std::string bytes;
    for (const auto number : by_status)
      bytes += encode_u32(number);
    put(wanted, table::incident_counts, std::string(account.raw()), bytes);
  }
  BOOST_REQUIRE(state.rows_in(table::incident_updates) == updates);
  BOOST_REQUIRE((state.rows_of({table::incidents_by_age, table::incidents_by_status,
                                table::incidents_by_end, table::incidents_by_page,
                                table::incidents_by_monitor, table::incident_counts}) == wanted));
}

void expect_sound_pages(const random_incidents& state) {
  row_map wanted;
  std::map<account_id, uint32_t> counts;
  for (const auto& one : all_of(state, table::status_pages, decode<status_page>)) {
    const auto& spec = one.spec;
    put(wanted, table::status_pages_by_name, owned_name_key(one.account, spec.name, one.id));
    put(wanted, table::status_pages_by_slug, spec.slug, one.id.raw());
    for (const auto& domain : spec.domains)
      put(wanted, table::status_pages_by_domain, domain, one.id.raw());
    for (const auto& shown : spec.monitors) {
      put(wanted, table::status_pages_by_monitor, monitor_page_key(shown.id, one.id));
      BOOST_REQUIRE(find_monitor(state.view(), shown.id)->value().account == one.account);
    }
    ++counts[one.account];
  }
  for (const auto& [account, pages] : counts)
    put(wanted, table::status_page_counts, std::string(account.raw()), encode_u32(pages));
  BOOST_REQUIRE((state.rows_of({table::status_pages_by_name, table::status_pages_by_slug,
                                table::status_pages_by_domain, table::status_pages_by_monitor,
                                table::status_page_counts}) == wanted));
}

/// Each outage names an incident that is there, and each open one of a monitor is some outage's.
void expect_sound_outages(const random_incidents& state) {
  row_map wanted;
  for (const auto& [key, value] : state.rows_of({table::outages})) {
    const auto known = decode_outage(value).value();
    const auto site = state.stored(monitor_id::from_raw(key.substr(2)).value());
    BOOST_REQUIRE(known.followed_version <= site.standing.version);
    if (known.incident.is_nil()) continue;
    const auto named = find_incident(state.view(), known.incident)->value();
    BOOST_REQUIRE((named.source == incident_source::monitor));
    put(wanted, table::automatic_incidents,
        automatic_incident_key(!named.resolved_at.has_value(), named.id), site.id.raw());
  }
  BOOST_REQUIRE((state.rows_of({table::automatic_incidents}) == wanted));
}

}  // namespace

BOOST_AUTO_TEST_CASE(random_commands_keep_all_indexes_and_counts) {
  const auto seed = std::random_device{}();
  BOOST_TEST_MESSAGE("seed " << seed);
  BOOST_TEST_CONTEXT("seed " << seed) {
    random_incidents state(seed);
    std::map<std::string, size_t> done;
    for (int i = 0; i < 4000; ++i) {
      const auto asked = state.draw();
      const auto applied = state.apply(asked);
      BOOST_REQUIRE((applied.outcome.has_value() || applied.events.empty()));
      if (applied.outcome && !applied.outcome->empty()) ++done[std::string(name_of(asked.body))];
      if (applied.outcome && std::holds_alternative<follow_transition>(asked.body)) {
        BOOST_REQUIRE(applied.outcome->empty() == applied.events.empty());
      }
      state.now += std::chrono::seconds(state.below(600));
      if (i % 40 != 0) continue;
      BOOST_REQUIRE(accounts_to_sweep(state.view(), 1)->empty());
      expect_sound_incidents(state);
      expect_sound_pages(state);
      expect_sound_outages(state);
    }
    // Some 27 transitions are followed, a few more or less with the seed.
    for (const auto* often : {"create_incident", "update_incident", "add_incident_update",
                              "follow_transition", "create_status_page", "update_status_page"})
      BOOST_TEST(done[often] > 5u, often);
  }
}

BOOST_AUTO_TEST_SUITE_END()
