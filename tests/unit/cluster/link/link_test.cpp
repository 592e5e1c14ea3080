#include <algorithm>
#include <csignal>
#include <filesystem>
#include <fstream>
#include <map>
#include <mutex>

#include <boost/test/unit_test.hpp>
#include <sys/wait.h>
#include <unistd.h>

#include "cluster/link/greeting.hpp"
#include "cluster/link/start_link.hpp"
#include "link_stranger.hpp"
#include "tests/support/cluster/member_certificates.hpp"
#include "tests/support/eventually.hpp"
#include "tests/support/temporary_directory.hpp"

BOOST_AUTO_TEST_SUITE(link_test)

// Links over real sockets on loopback, and those who must not disturb them.

namespace {

using namespace statushive;
using namespace statushive::cluster;
using namespace std::chrono_literals;

/// Takes all messages and returns their credit.
class node final : public link_listener {
 public:
  node(const tests::temporary_directory& files, tests::member_certificates& certificates,
       uint64_t id, uint64_t incarnation)
      : path(files / (std::to_string(id) + "." + std::to_string(incarnation))) {
    certificates.write(path, node_id(id));
    link_options options;
    options.cluster = certificates.cluster();
    options.node = node_id(id);
    options.incarnation = incarnation;
    options.credentials_path = path;
    options.listen = {"127.0.0.1", 0};
    over = std::move(start_link(options, *this, wall_).value());
  }
  ~node() override { over->stop(); }

  void peer_up(node_id peer, uint64_t incarnation, uint32_t) override {
    const std::lock_guard guard(mutex_);
    up_[peer.value()] = incarnation;
  }
  void peer_down(node_id peer, uint64_t, down_reason why) override {
    const std::lock_guard guard(mutex_);
    up_.erase(peer.value());
    downs_.push_back(std::to_string(peer.value()) + ' ' + std::string(name_of(why)));
  }
  void received(const message_origin& from, link_stream on, std::string bytes) override {
    over->consumed(from, on, bytes.size());
    const std::lock_guard guard(mutex_);
    got_.push_back(std::move(bytes));
  }
  void writable(node_id, link_stream) override {}
  void guest_asked(uint64_t guest, std::string request) override {
    over->answer_guest(guest, "welcome, " + request);
  }
  void disowned(node_id) override {}
  void log(const std::string& line) override {
    const std::lock_guard guard(mutex_);
    lines_ += line + '\n';
  }

  uint64_t incarnation_of(uint64_t peer) const {
    const std::lock_guard guard(mutex_);
    const auto found = up_.find(peer);
    return found == up_.end() ? 0 : found->second;
  }
  std::vector<std::string> downs() const {
    const std::lock_guard guard(mutex_);
    return downs_;
  }
  std::vector<std::string> got() const {
    const std::lock_guard guard(mutex_);
    return got_;
  }
  bool has_logged(std::string_view part) const {
    const std::lock_guard guard(mutex_);
    return lines_.find(part) != std::string::npos;
  }
  uint16_t port() const { return over->address().port; }

  const std::string path;
  std::unique_ptr<cluster::link> over;

 private:
  system_clock wall_;
  mutable std::mutex mutex_;
  std::map<uint64_t, uint64_t> up_;
  std::vector<std::string> downs_;
  std::vector<std::string> got_;
  std::string lines_;
};

/// How much of a core this process has used since the object was made. What waits for bytes must
/// not be tried again and again.
class busy_time {
 public:
  [[nodiscard]] double percent() const {
    const std::chrono::duration<double> all = std::chrono::steady_clock::now() - since_;
    return 100 * (cpu_seconds() - used_) / all.count();
  }

 private:
  static double cpu_seconds() {
    timespec used{};
    clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &used);
    return static_cast<double>(used.tv_sec) + static_cast<double>(used.tv_nsec) * 1e-9;
  }
  const steady_time since_ = std::chrono::steady_clock::now();
  const double used_ = cpu_seconds();
};

/// Of this process, in which all nodes and strangers are.
size_t open_descriptors() {
  const std::filesystem::directory_iterator all("/proc/self/fd");
  return static_cast<size_t>(std::distance(begin(all), end(all)));
}

struct fixture {
  node& start(uint64_t id, uint64_t incarnation = 1) {
    nodes[id].reset();
    return *(nodes[id] = std::make_unique<node>(files, certificates, id, incarnation));
  }
  /// Tells each node of all others, and waits for the links.
  void connect() {
    introduce({});
    for (const auto& [id, one] : nodes) {
      for (const auto& [other, unused] : nodes) {
        if (id != other) BOOST_TEST_REQUIRE(is_up(*one, other));
      }
    }
  }
  void introduce(const std::vector<peer_address>& others) {
    auto peers = others;
    for (const auto& [id, one] : nodes) {
      peers.push_back({node_id(id), {{"127.0.0.1", one->port()}}});
    }
    for (const auto& [id, one] : nodes)
      one->over->set_peers(peers);
  }
  static bool is_up(const node& at, uint64_t peer, uint64_t incarnation = 1) {
    return tests::eventually(20s, [&] { return at.incarnation_of(peer) == incarnation; });
  }
  /// Whether the links have stood all the time, and still carry messages.
  void check_links() {
    for (const auto& [id, one] : nodes) {
      BOOST_TEST(one->downs().empty());
      for (const auto& [other, to] : nodes) {
        if (id == other) continue;
        const auto text = "check " + std::to_string(++checks);
        BOOST_TEST((one->over->send(node_id(other), link_stream::request, text) ==
                    send_outcome::accepted));
        BOOST_TEST(tests::eventually(20s, [&, &receiver = *to] {
          const auto all = receiver.got();
          return std::find(all.begin(), all.end(), text) != all.end();
        }));
      }
    }
  }

  tests::temporary_directory files;
  tests::member_certificates certificates;
  std::map<uint64_t, std::unique_ptr<node>> nodes;
  int checks = 0;
};

struct three_nodes : fixture {
  three_nodes() {
    for (const uint64_t id : {2U, 3U, 4U})
      start(id);
    connect();
  }
};

}  // namespace

BOOST_FIXTURE_TEST_SUITE(link_suite, three_nodes)

BOOST_AUTO_TEST_CASE(messages_arrive_in_order_and_a_stop_is_told) {
  std::vector<std::string> sent;
  while (sent.size() < 5'000) {
    const auto text = std::to_string(sent.size()) + std::string(sent.size() % 700, 'x');
    const auto outcome = nodes[2]->over->send(node_id(3), link_stream::replication, text);
    if (outcome == send_outcome::accepted) sent.push_back(text);
  }
  BOOST_TEST(tests::eventually(20s, [&] { return nodes[3]->got().size() == sent.size(); }));
  BOOST_TEST((nodes[3]->got() == sent));
  const auto peers = nodes[2]->over->peers();
  BOOST_REQUIRE(peers.size() == 2U);
  BOOST_TEST((peers[0].id == node_id(3) && peers[0].is_up && peers[0].last_heard.has_value()));
  nodes[3]->over->stop();
  BOOST_TEST(tests::eventually(20s, [&] { return !nodes[2]->downs().empty(); }));
  BOOST_TEST((nodes[2]->downs() == std::vector<std::string>{"3 stopping"}));
  BOOST_TEST(
      (nodes[3]->over->send(node_id(2), link_stream::request, "x") == send_outcome::not_connected));
}

BOOST_AUTO_TEST_CASE(strangers_are_refused_and_disturb_no_link) {
  const auto port = nodes[4]->port();
  tests::link_stranger browser(port);
  browser.send("GET / HTTP/1.1\r\nHost: here\r\n\r\n");
  BOOST_TEST(browser.is_closed_within(20s));
  for (int i = 0; i < 50; ++i) {
    tests::link_stranger odd(port);
    odd.send(std::string(2'000, static_cast<char>(i * 5)));
  }

  tests::member_certificates others(2);
  auto forged = others.issue(certificates.cluster(), node_id(2));
  forged.authority = certificates.issue(node_id(2)).authority;
  const auto hello =
      make_frame(frame_kind::hello, encode(greeting{1, 2, certificates.cluster(), node_id(2), 99}));
  const std::pair<const char*, tls_context> attempts[]{
      {"without certificate", context_without_certificate(tests::stranger_protocol::none)},
      {"of another authority", make_tls_context(forged).value()},
      {"of another node", make_tls_context(certificates.issue(node_id(5))).value()},
      {"of another cluster",
       make_tls_context(certificates.issue(others.cluster(), node_id(2))).value()},
      {"expired",
       make_tls_context(certificates.issue(certificates.cluster(), node_id(2), 24h * 200))
           .value()}};
  for (const auto& [who, context] : attempts) {
    BOOST_TEST_CONTEXT(who) {
      tls_stream tls(context, tls_stream::side::dials, 1 << 20);
      tests::link_stranger stranger(port);
      const auto heard = stranger.talk(tls, hello, 1, 20s);
      const auto header = read_header(heard).value();
      BOOST_TEST((!header || header->kind == frame_kind::bye));
      BOOST_TEST(stranger.is_closed_within(20s));
    }
  }
  BOOST_TEST(tests::eventually(20s, [&] { return nodes[4]->over->counters().refused >= 56U; }));
  check_links();
}

BOOST_AUTO_TEST_CASE(guests_that_were_answered_and_stay_hold_no_socket_and_no_stop) {
  const auto before = open_descriptors();
  std::vector<std::unique_ptr<tests::link_stranger>> guests;
  const auto context = context_without_certificate(tests::stranger_protocol::guest);
  const auto ask = [&] {
    tls_stream tls(context, tls_stream::side::dials, 1 << 20);
    guests.push_back(std::make_unique<tests::link_stranger>(nodes[4]->port()));
    const auto request = make_frame(frame_kind::guest_request, "node e");
    BOOST_TEST(!guests.back()->talk(tls, request, frame_header::size + 1, 20s).empty());
  };
  for (int i = 0; i < 3; ++i)
    ask();
  // Their own ends are left.
  BOOST_TEST(tests::eventually(20s, [&] { return open_descriptors() == before + guests.size(); }));
  ask();
  // Returns when the thread of the links has ended.
  nodes[4]->over->stop();
}

BOOST_AUTO_TEST_CASE(silent_connections_are_few_and_short) {
  std::vector<tests::link_stranger> silent;
  for (int i = 0; i < 200; ++i)
    silent.emplace_back(nodes[4]->port());
  BOOST_TEST(tests::eventually(20s, [&] { return nodes[4]->over->counters().accepted >= 200U; }));
  BOOST_TEST(nodes[4]->over->counters().strangers <= nodes[4]->over->counters().strangers_max);
  check_links();
  const busy_time used;
  for (auto& one : silent)
    BOOST_TEST(one.is_closed_within(20s));
  BOOST_TEST(used.percent() < 25);
  check_links();
}

BOOST_AUTO_TEST_CASE(a_guest_is_heard_and_one_with_garbage_is_not) {
  const auto context = context_without_certificate(tests::stranger_protocol::guest);
  const auto ask = [&](const std::string& first) {
    tls_stream tls(context, tls_stream::side::dials, 1 << 20);
    tests::link_stranger guest(nodes[4]->port());
    return guest.talk(tls, first, frame_header::size + 1, 20s);
  };
  BOOST_TEST((ask(make_frame(frame_kind::guest_request, "node e")) ==
              make_frame(frame_kind::guest_answer, "welcome, node e")));
  BOOST_TEST(ask(std::string(100, '\x01')).empty());
  BOOST_TEST(ask(make_frame(frame_kind::hello, "x")).empty());
  check_links();
}

BOOST_AUTO_TEST_CASE(a_flood_to_a_peer_that_stopped_ends_at_its_window) {
  // It dials, as the lower id, and then reads nothing more.
  const node_id stopped(1);
  introduce({{stopped, {}}});
  tls_stream tls(make_tls_context(certificates.issue(stopped)).value(), tls_stream::side::dials,
                 1 << 20);
  tests::link_stranger peer(nodes[4]->port());
  const auto hello =
      make_frame(frame_kind::hello, encode(greeting{1, 2, certificates.cluster(), stopped, 1}));
  BOOST_TEST(!peer.talk(tls, hello, frame_header::size, 20s).empty());
  BOOST_TEST_REQUIRE(is_up(*nodes[4], 1));
  const std::string message(10'000, 'x');
  size_t accepted = 0;
  BOOST_TEST(tests::eventually(20s, [&] {
    while (true) {
      const auto outcome = nodes[4]->over->send(stopped, link_stream::replication, message);
      if (outcome != send_outcome::accepted) return outcome == send_outcome::not_connected;
      accepted += message.size();
    }
  }));
  BOOST_TEST(accepted <= link_windows[3]);
  BOOST_TEST(accepted > link_windows[3] / 2);
  // Told on the broker's thread, after others see it.
  BOOST_TEST(tests::eventually(20s, [&] { return !nodes[4]->downs().empty(); }));
  BOOST_TEST((nodes[4]->downs() == std::vector<std::string>{"1 silent"}));
  BOOST_TEST(nodes[2]->downs().empty());
}

BOOST_AUTO_TEST_CASE(members_that_do_not_answer_hold_up_nobody_and_cost_nothing) {
  // As of a process that is stopped: the system takes its connections.
  const tests::deaf_port stopped(16);
  // And behind a black hole, once its only place is taken.
  const tests::deaf_port lost(0);
  const tests::link_stranger filling(lost.port());
  const std::vector<peer_address> deaf{{node_id(8), {{"127.0.0.1", stopped.port()}}},
                                       {node_id(9), {{"127.0.0.1", lost.port()}}}};
  introduce(deaf);
  start(5);
  introduce(deaf);
  for (const uint64_t id : {2U, 3U, 4U})
    BOOST_TEST(is_up(*nodes[id], 5));
  check_links();
  const busy_time used;
  const auto dialled = nodes[2]->over->counters().dialled;
  BOOST_TEST(
      tests::eventually(20s, [&] { return nodes[2]->over->counters().dialled > dialled + 1; }));
  BOOST_TEST(used.percent() < 25);
  check_links();
}

BOOST_AUTO_TEST_CASE(a_second_process_with_a_members_identity_is_refused_and_named) {
  node second(files, certificates, 2, 2);
  second.over->set_peers({{node_id(3), {{"127.0.0.1", nodes[3]->port()}}}});
  BOOST_TEST(tests::eventually(20s, [&] {
    return std::ranges::any_of(nodes[3]->over->peers(), [&](const auto& peer) {
      return peer.id == node_id(2) &&
             peer.duplicate_at == "127.0.0.1:" + std::to_string(second.port());
    });
  }));
  BOOST_TEST(nodes[3]->incarnation_of(2) == 1U);
  check_links();
}

BOOST_AUTO_TEST_CASE(only_usable_certificates_are_taken_over) {
  auto& of = *nodes[2];
  BOOST_TEST(of.over->reload_certificates().has_value());
  const auto is_refused = [&] {
    const auto taken = of.over->reload_certificates();
    return !taken && taken.failure().reason() == "certificate_unusable";
  };
  std::ofstream(of.path) << "no certificate";
  BOOST_TEST(is_refused());
  certificates.write(of.path, node_id(3));
  BOOST_TEST(is_refused());
  std::ofstream(of.path) << write_pem(
      certificates.issue(certificates.cluster(), node_id(2), 24h * 200));
  BOOST_TEST(is_refused());
  check_links();
  // What was refused is not used for new connections either.
  start(3, 2);
  introduce({});
  BOOST_TEST(is_up(of, 3, 2));
  certificates.write(of.path, node_id(2));
  BOOST_TEST(of.over->reload_certificates().has_value());
  start(3, 3);
  introduce({});
  BOOST_TEST(is_up(of, 3, 3));
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_FIXTURE_TEST_CASE(a_link_that_cannot_work_does_not_start, fixture) {
  auto& first = start(2);
  link_options options;
  options.cluster = certificates.cluster();
  options.node = node_id(2);
  options.credentials_path = first.path;
  options.listen = {"127.0.0.1", first.port()};
  const auto why = [&] { return start_link(options, first, system_clock()).failure().reason(); };
  BOOST_TEST(why() == "cannot_listen");
  options.node = node_id(3);
  BOOST_TEST(why() == "certificate_unusable");
  options.credentials_path = files / "none";
  BOOST_TEST(why() == "certificate_unusable");
}

namespace {

/// Breaks the rule that listeners only hand over.
class throwing_listener final : public link_listener {
 public:
  void peer_up(node_id, uint64_t, uint32_t) override {}
  void peer_down(node_id, uint64_t, down_reason) override {}
  void received(const message_origin&, link_stream, std::string) override {}
  void writable(node_id, link_stream) override {}
  void guest_asked(uint64_t, std::string) override {}
  void disowned(node_id) override {}
  void log(const std::string&) override { throw std::runtime_error("the disk is full"); }
};

}  // namespace

BOOST_FIXTURE_TEST_CASE(an_exception_in_a_listener_ends_the_process_with_a_sentence, fixture) {
  certificates.write(files / "2", node_id(2));
  int output[2];
  BOOST_REQUIRE(pipe(output) == 0);
  const auto child = fork();
  if (child == 0) {
    dup2(output[1], STDERR_FILENO);
    std::signal(SIGABRT, SIG_DFL);
    alarm(60);
    throwing_listener listener;
    const system_clock wall;
    link_options options;
    options.cluster = certificates.cluster();
    options.node = node_id(2);
    options.credentials_path = files / "2";
    options.listen = {"127.0.0.1", 0};
    const auto over = start_link(options, listener, wall);
    tests::link_stranger((*over)->address().port).send("GET / HTTP/1.1\r\n\r\n");
    pause();
  }
  close(output[1]);
  std::string text;
  char bytes[1'000];
  for (ssize_t size = 0; (size = read(output[0], bytes, sizeof bytes)) > 0;) {
    text.append(bytes, static_cast<size_t>(size));
  }
  close(output[0]);
  int status = 0;
  BOOST_TEST(waitpid(child, &status, 0) == child);
  BOOST_TEST((WIFSIGNALED(status) && WTERMSIG(status) == SIGABRT));
  BOOST_TEST(text.find("the links between nodes failed: the disk is full") != std::string::npos);
}

BOOST_AUTO_TEST_SUITE_END()
