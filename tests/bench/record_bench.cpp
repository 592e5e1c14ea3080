#include <string>

#include "bench_report.hpp"
#include "proto/model/monitor.hpp"
#include "rest/json/monitor_fields.hpp"
#include "store_fixture.hpp"

// CPU of what happens to a monitor's record: stored bytes in both directions, a list of the API,
// and the `apply` of a transition on rows in memory.

using namespace statushive;

namespace {

monitor sample(tests::store_fixture& state) {
  auto made = state.add_monitor("Shop of the month");
  made.spec.url = "https://example.com/health";
  made.spec.retries = 2;
  return made;
}

/// Prints the CPU of one call, of the best of five runs.
template <class Do>
void measure(const std::string& name, int calls, Do once) {
  double best = 1e9;
  for (int run = 0; run < 5; ++run) {
    const bench::stopwatch taken;
    for (int i = 0; i < calls; ++i)
      once();
    best = std::min(best, taken.thread_seconds() / calls);
  }
  bench::print_figure(name, best * 1e9, "ns");
}

/// Keys and values of the tables of notifications, for 100,000 monitors with 3 channels.
void measure_notification_state() {
  constexpr int count = 100'000;
  tests::store_fixture state;
  state.bootstrap();
  const auto print = [&](const std::string& name) {
    size_t bytes = 0;
    for (const auto& [key, value] : state.rows.rows())
      bytes += static_cast<storage::table>(key[1]) >= storage::table_of<channel_spec>
                   ? key.size() + value.size()
                   : 0;
    bench::print_figure("100,000 monitors x 3 channels, " + name, static_cast<double>(bytes), "B");
  };
  channel_spec hook;
  hook.name = hook.type = "webhook";
  for (int i = 0; i < 3; ++i)
    state.apply(state.by_node(), create_channel{state.make_id<channel_id>(), state.owner.id, hook});
  std::vector<monitor_id> all(count);
  for (auto& id : all)
    id = state.add_monitor("Shop of the month").id;
  for (const auto to : {monitor_state::up, monitor_state::down}) {
    for (const auto& id : all)
      state.apply(state.by_node(), state.transition(state.stored(id), to));
    print(to == monitor_state::up ? "all up" : "all down, none sent");
  }
}

}  // namespace

int main() {
  tests::store_fixture state;
  state.bootstrap();
  const auto value = sample(state);
  const auto bytes = encode(value);
  volatile size_t seen = 0;

  measure("monitor to bytes", 200'000, [&] { seen = encode(value).size(); });
  measure("bytes to monitor", 200'000,
          [&] { seen = bench::must(decode<monitor>(bytes)).spec.name.size(); });

  monitor_list list;
  list.monitors.assign(50, {value, {}, false});
  measure("list of 50 to JSON", 2'000,
          [&] { seen = render(rest::monitor_list_resource(), list).size(); });

  bool is_down = false;
  measure("apply of a transition", 5'000, [&] {
    is_down = !is_down;
    const auto to = is_down ? monitor_state::down : monitor_state::up;
    const auto done = state.apply(state.by_node(), state.transition(state.stored(value.id), to));
    if (!done.outcome) bench::give_up(done.outcome.failure().message());
  });
  measure_notification_state();
}
