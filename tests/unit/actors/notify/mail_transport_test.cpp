#include <thread>

#include <arpa/inet.h>
#include <boost/test/unit_test.hpp>
#include <sys/socket.h>
#include <unistd.h>

#include "notifying_cluster.hpp"

BOOST_AUTO_TEST_SUITE(mail_transport_test)

using namespace statushive;
using namespace statushive::tests;
using namespace std::chrono_literals;

namespace {

/// Takes one connection, and speaks SMTP without TLS up to the step at which it falls silent.
class silent_mail_server {
 public:
  /// `step` is `greeting`, the beginning of a command, or `.` for the end of the content.
  explicit silent_mail_server(std::string step) : step_(std::move(step)) {
    sockaddr_in address{};
    address.sin_family = AF_INET;
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    socklen_t size = sizeof address;
    auto* generic = reinterpret_cast<sockaddr*>(&address);
    if (bind(listener_, generic, size) != 0 || listen(listener_, 1) != 0 ||
        getsockname(listener_, generic, &size) != 0) {
      throw std::runtime_error("no port for the mail server");
    }
    port_ = ntohs(address.sin_port);
    thread_ = std::thread([this] { serve(); });
  }
  ~silent_mail_server() {
    shutdown(listener_, SHUT_RDWR);
    thread_.join();
    close(listener_);
  }
  silent_mail_server(const silent_mail_server&) = delete;
  silent_mail_server& operator=(const silent_mail_server&) = delete;

  [[nodiscard]] uint16_t port() const { return port_; }

 private:
  void serve() const {
    const int client = accept(listener_, nullptr, nullptr);
    if (client < 0) return;
    bool is_silent = step_ == "greeting";
    const auto say = [&](std::string_view reply) {
      if (!is_silent) send(client, reply.data(), reply.size(), MSG_NOSIGNAL);
    };
    say("220 ready\r\n");
    bool is_content = false;
    std::string line;
    for (char byte = 0; recv(client, &byte, 1, 0) == 1;) {
      line += byte;
      if (byte != '\n') continue;
      const auto command = std::exchange(line, {});
      if (is_content && command != ".\r\n") continue;
      is_silent |= command.starts_with(step_);
      is_content = command.starts_with("DATA");
      say(is_content ? "354 go on\r\n" : "250 ok\r\n");
    }
    close(client);
  }

  const std::string step_;
  const int listener_ = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
  uint16_t port_ = 0;
  std::thread thread_;
};

struct mail_client {
  notify::transport_limits limits;
  notify::route way{address_policy({*cidr::parse("127.0.0.1")})};
  std::string scheme = "smtp";
  bool needs_tls = false;

  [[nodiscard]] notify::transport_answer send_to_one_silent_at(const std::string& step) const {
    const silent_mail_server server(step);
    const std::atomic<bool> is_stopping{false};
    channels::mail_server to;
    to.url = scheme + "://127.0.0.1:" + std::to_string(server.port()) + "/a.example";
    to.needs_tls = needs_tls;
    to.from = "status@a.example";
    return notify::make_transport(is_stopping, limits)
        ->mail(to, "ops@a.example", "Subject: x\r\n\r\nx\r\n", way);
  }
};

}  // namespace

BOOST_AUTO_TEST_CASE(the_limits_are_those_of_rfc_5321) {
  const notify::transport_limits limits;
  BOOST_TEST((limits.greeting == 5min && limits.command == 5min && limits.data_command == 2min &&
              limits.data_block == 3min && limits.confirmation == 10min));
}

BOOST_AUTO_TEST_CASE(each_step_has_its_own_limit_and_only_the_last_leaves_a_doubt) {
  using limits = notify::transport_limits;
  const std::tuple<const char*, std::chrono::milliseconds limits::*, const char*> steps[] = {
      {"greeting", &limits::greeting, "did not greet within 1 s"},
      {"RCPT", &limits::command, "did not answer a command within 1 s"},
      {"DATA", &limits::data_command, "did not answer a command within 1 s"},
      {".", &limits::confirmation, "did not confirm the message within 1 s"}};
  for (const auto& [step, limit, words] : steps) {
    mail_client client;
    client.limits.*limit = 500ms;
    const auto answer = client.send_to_one_silent_at(step);
    BOOST_TEST_INFO_SCOPE(step << ": " << answer.body);
    BOOST_TEST(answer.status == 0);
    BOOST_TEST(has(answer.body, words));
    BOOST_TEST(answer.may_have_arrived == (limit == &limits::confirmation));
  }
}

BOOST_FIXTURE_TEST_CASE(a_mail_is_delivered_although_quit_gets_no_answer, mail_client) {
  limits.quit = 100ms;
  BOOST_TEST(send_to_one_silent_at("QUIT").status == 250);
}

BOOST_FIXTURE_TEST_CASE(a_test_does_not_wait_minutes_for_a_server_that_expects_tls, mail_client) {
  way.is_test = true;
  limits.request = 1s;
  const auto words = send_to_one_silent_at("greeting").body;
  BOOST_TEST(has(words, "did not greet"), words);
  BOOST_TEST(has(words, "set security to tls"), words);
}

BOOST_FIXTURE_TEST_CASE(a_server_without_tls_is_answered_with_the_setting_that_helps, mail_client) {
  needs_tls = true;
  const auto without_starttls = send_to_one_silent_at("never");
  BOOST_TEST(without_starttls.status == 535);
  BOOST_TEST(has(without_starttls.body, "set security to none"), without_starttls.body);
  scheme = "smtps";
  const auto words = send_to_one_silent_at("never").body;
  BOOST_TEST(has(words, "set security to starttls"), words);
}

BOOST_AUTO_TEST_SUITE_END()
