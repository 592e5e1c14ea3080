#include <atomic>
#include <functional>
#include <thread>

#include <arpa/inet.h>
#include <boost/test/unit_test.hpp>
#include <sys/socket.h>
#include <unistd.h>

#include "cluster/fetch/http_client.hpp"
#include "tests/support/eventually.hpp"
#include "tests/support/servers/tls_server.hpp"
#include "tests/support/temporary_directory.hpp"

BOOST_AUTO_TEST_SUITE(ctl_http_client_test)

namespace {

using namespace statushive;
using namespace std::chrono_literals;
using fetch::http_limits;

/// What a server does when its bytes are out.
enum class afterwards : uint8_t { close, stay_silent };

/// Accepts one connection on loopback, keeps the request, and answers with fixed bytes.
class one_answer_server {
 public:
  explicit one_answer_server(std::string answer, afterwards then = afterwards::close,
                             std::function<std::string()> later = {})
      : answer_(std::move(answer)),
        then_(answer_.empty() ? afterwards::stay_silent : then),
        later_(std::move(later)) {
    listener_ = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    sockaddr_in address{};
    address.sin_family = AF_INET;
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    socklen_t size = sizeof address;
    BOOST_REQUIRE(::bind(listener_, reinterpret_cast<sockaddr*>(&address), size) == 0);
    BOOST_REQUIRE(::listen(listener_, 1) == 0);
    BOOST_REQUIRE(::getsockname(listener_, reinterpret_cast<sockaddr*>(&address), &size) == 0);
    url_ = "http://127.0.0.1:" + std::to_string(ntohs(address.sin_port));
    thread_ = std::thread([this] { serve(); });
  }
  ~one_answer_server() { stop(); }
  one_answer_server(const one_answer_server&) = delete;
  one_answer_server& operator=(const one_answer_server&) = delete;

  [[nodiscard]] const std::string& url() const { return url_; }
  /// What came, once the client has gone.
  [[nodiscard]] std::string request() {
    stop();
    return request_;
  }

 private:
  void serve() {
    const int client = ::accept(listener_, nullptr, nullptr);
    if (client < 0) return;
    std::string buffer(4096, '\0');
    while (request_.find("\r\n\r\n") == std::string::npos ||
           (request_.starts_with("POST") && !request_.ends_with('}') && !has_no_body())) {
      const auto got = ::recv(client, buffer.data(), buffer.size(), 0);
      if (got <= 0) break;
      request_.append(buffer, 0, static_cast<size_t>(got));
    }
    (void)::send(client, answer_.data(), answer_.size(), MSG_NOSIGNAL);
    if (later_) {
      const auto rest = later_();
      (void)::send(client, rest.data(), rest.size(), MSG_NOSIGNAL);
    }
    // The client waits, until it has had enough.
    while (then_ == afterwards::stay_silent &&
           ::recv(client, buffer.data(), buffer.size(), 0) > 0) {
    }
    ::close(client);
  }
  [[nodiscard]] bool has_no_body() const {
    return request_.find("\r\nContent-Length: 0\r\n") != std::string::npos;
  }
  void stop() {
    if (!thread_.joinable()) return;
    ::shutdown(listener_, SHUT_RDWR);
    thread_.join();
    ::close(listener_);
  }

  const std::string answer_;
  const afterwards then_;
  const std::function<std::string()> later_;  ///< Waits, and says what is sent then.
  std::string url_;
  std::string request_;
  int listener_ = -1;
  std::thread thread_;
};

std::string answer_of(const std::string& status, const std::string& body,
                      const std::string& headers = {}) {
  return "HTTP/1.1 " + status + "\r\n" + headers +
         "Content-Length: " + std::to_string(body.size()) + "\r\nConnection: close\r\n\r\n" + body;
}

const std::string chunked_head =
    "HTTP/1.1 200 OK\r\nContent-Type: text/csv\r\nTransfer-Encoding: chunked\r\n\r\n";

fetch::http_request wanted_from(const one_answer_server& server, fetch::body_sink sink) {
  return {"GET", server.url() + "/x", "", "", {}, {}, std::move(sink)};
}

/// A GET whose body a sink takes.
struct download {
  explicit download(const one_answer_server& from, const http_limits& bounds = {})
      : outcome(fetch::make_http_client(bounds)->send(wanted_from(from, sink()))) {}

  fetch::body_sink sink() {
    return [this](std::string_view part) -> result<void> {
      got += part;
      return {};
    };
  }

  std::string got;
  result<fetch::http_answer> outcome;
};

}  // namespace

BOOST_AUTO_TEST_CASE(a_request_carries_method_token_and_body) {
  one_answer_server server(answer_of("201 Created", R"({"a":1})"));
  const auto client = fetch::make_http_client();
  const auto answer =
      client->send({"POST", server.url() + "/api/monitors?x=1", "secret", R"({"name":"Shop"})"});
  BOOST_REQUIRE(answer.has_value());
  BOOST_TEST(answer->status == 201);
  BOOST_TEST(answer->body == R"({"a":1})");
  const auto request = server.request();
  BOOST_TEST(request.starts_with("POST /api/monitors?x=1 HTTP/1.1\r\n"));
  BOOST_TEST(request.find("\r\nAuthorization: Bearer secret\r\n") != std::string::npos);
  BOOST_TEST(request.find("\r\nContent-Type: application/json\r\n") != std::string::npos);
  BOOST_TEST(request.ends_with("\r\n\r\n{\"name\":\"Shop\"}"));
}

BOOST_AUTO_TEST_CASE(a_request_without_token_and_body_has_no_such_headers) {
  one_answer_server server(answer_of("404 Not Found", "{}"));
  const auto client = fetch::make_http_client();
  const auto answer = client->send({"DELETE", server.url() + "/x", "", ""});
  BOOST_REQUIRE(answer.has_value());
  BOOST_TEST(answer->status == 404);
  const auto request = server.request();
  BOOST_TEST(request.starts_with("DELETE /x HTTP/1.1\r\n"));
  BOOST_TEST(request.find("Authorization") == std::string::npos);
  BOOST_TEST(request.find("Content-Type") == std::string::npos);
  BOOST_TEST(request.find("Idempotency-Key") == std::string::npos);
  BOOST_TEST(request.find("apikey") == std::string::npos);
}

BOOST_AUTO_TEST_CASE(a_redirect_is_an_answer_and_is_not_followed) {
  one_answer_server elsewhere(answer_of("200 OK", "{}"));
  one_answer_server server(
      answer_of("302 Found", "", "Location: " + elsewhere.url() + "/stolen\r\n"));
  const auto client = fetch::make_http_client();
  const auto answer = client->send({"GET", server.url() + "/", "secret", ""});
  BOOST_REQUIRE(answer.has_value());
  BOOST_TEST(answer->status == 302);
  BOOST_TEST(elsewhere.request() == "");
}

BOOST_AUTO_TEST_CASE(a_port_where_nobody_listens_is_unavailable) {
  std::string url;
  {
    one_answer_server gone("");
    url = gone.url();
  }
  const auto answer = fetch::make_http_client()->send({"GET", url + "/", "", ""});
  BOOST_REQUIRE(!answer.has_value());
  BOOST_TEST((answer.failure().code() == errc::unavailable));
  BOOST_TEST(answer.failure().reason() == "no_connection");
  BOOST_TEST(!answer.failure().hint().empty());
}

BOOST_AUTO_TEST_CASE(whatever_breaks_once_the_request_is_out_is_a_broken_connection) {
  // Closed without a word, bytes that are no HTTP, a chunk without a size, a header without end.
  for (const auto* answer : {"\n", "SSH-2.0-OpenSSH_9.2\r\n\r\n",
                             "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\nxyz\r\n",
                             "HTTP/1.1 200 OK\r\nContent-Le",
                             "HTTP/1.1 200 OK\r\nContent-Encoding: gzip\r\nTransfer-Encoding: "
                             "chunked\r\n\r\n3\r\nabc\r\n"}) {
    one_answer_server server(answer);
    const auto sent = fetch::make_http_client()->send({"POST", server.url() + "/", "", "{}"});
    BOOST_REQUIRE_MESSAGE(!sent.has_value(), answer);
    BOOST_TEST(sent.failure().reason() == "broken_connection", answer);
    BOOST_TEST(!sent.failure().hint().empty());
  }
}

BOOST_AUTO_TEST_CASE(a_certificate_that_is_not_trusted_is_named_and_can_be_trusted) {
  const tests::temporary_directory directory;
  const tests::identity own({.name = "localhost"});
  own.save(directory / "own.pem");
  const auto sent_to = [](const std::string& url) {
    const auto answer = fetch::make_http_client()->send({"GET", url, "secret", ""});
    return answer ? std::to_string(answer->status) : answer.failure().reason();
  };
  const tests::tls_server server({.who = &own, .chain = {}});
  ::unsetenv("SSL_CERT_FILE");
  const auto refused =
      fetch::make_http_client()->send({"POST", server.url("localhost"), "secret", "{}"});
  BOOST_REQUIRE(!refused.has_value());
  BOOST_TEST((refused.failure().code() == errc::unavailable));
  BOOST_TEST(refused.failure().message().starts_with("the server's certificate is not trusted ("));
  BOOST_TEST(refused.failure().hint().find("SSL_CERT_FILE") != std::string::npos);

  ::setenv("SSL_CERT_FILE", (directory / "own.pem").c_str(), 1);
  BOOST_TEST(sent_to(server.url("localhost")) == "200");
  BOOST_TEST(sent_to(server.url("127.0.0.1")) == "untrusted_certificate");
  ::setenv("SSL_CERT_FILE", (directory / "none.pem").c_str(), 1);
  BOOST_TEST(sent_to(server.url("localhost")) == "untrusted_certificate");
  ::unsetenv("SSL_CERT_FILE");
}

BOOST_AUTO_TEST_CASE(an_answer_that_breaks_off_is_a_broken_connection) {
  for (const auto* method : {"GET", "POST"}) {
    one_answer_server server("HTTP/1.1 200 OK\r\nContent-Length: 10\r\n\r\nabc");
    const auto answer = fetch::make_http_client()->send({method, server.url() + "/", "", "{}"});
    BOOST_REQUIRE(!answer.has_value());
    BOOST_TEST((answer.failure().code() == errc::unavailable));
    BOOST_TEST(answer.failure().reason() == "broken_connection");
    BOOST_TEST(answer.failure().hint().empty() == (method == std::string("GET")));
  }
}

BOOST_AUTO_TEST_CASE(the_wait_that_an_answer_asks_for_is_kept_if_it_is_sane) {
  for (const auto& [header, wait] : {std::pair{"Retry-After: 250\r\n", 250},
                                     {"Retry-After: soon\r\n", 0},
                                     {"Retry-After: 999999999\r\n", 0},
                                     {"", 0}}) {
    one_answer_server server(answer_of("429 Too Many Requests", "{}", header));
    const auto answer = fetch::make_http_client()->send({"GET", server.url() + "/", "", ""});
    BOOST_REQUIRE(answer.has_value());
    BOOST_TEST(answer->retry_after.value_or(0s).count() == wait, header);
  }
}

BOOST_AUTO_TEST_CASE(a_request_carries_its_idempotency_key_and_the_anon_key) {
  one_answer_server server(answer_of("201 Created", "{}"));
  const auto client = fetch::make_http_client();
  BOOST_TEST(client->send({"POST", server.url() + "/x", "", "{}", "key-1", "anon"}).has_value());
  const auto request = server.request();
  BOOST_TEST(request.find("\r\nIdempotency-Key: key-1\r\n") != std::string::npos);
  BOOST_TEST(request.find("\r\napikey: anon\r\n") != std::string::npos);
}

BOOST_AUTO_TEST_CASE(a_post_without_a_body_says_so_and_claims_no_type) {
  one_answer_server server(answer_of("200 OK", "{}"));
  const auto client = fetch::make_http_client();
  BOOST_TEST(client->send({"POST", server.url() + "/x", "", ""}).has_value());
  const auto request = server.request();
  BOOST_TEST(request.find("\r\nContent-Length: 0\r\n") != std::string::npos);
  BOOST_TEST(request.find("Content-Type") == std::string::npos);
}

BOOST_AUTO_TEST_CASE(a_silent_server_is_given_up) {
  one_answer_server server("");
  http_limits bounds;
  bounds.timeout = 100ms;
  const auto answer = fetch::make_http_client(bounds)->send({"GET", server.url() + "/", "", ""});
  BOOST_REQUIRE(!answer.has_value());
  BOOST_TEST((answer.failure().code() == errc::deadline_exceeded));
}

BOOST_AUTO_TEST_CASE(an_answer_without_end_is_cut_off) {
  one_answer_server server(answer_of("200 OK", std::string(5000, 'x')));
  http_limits bounds;
  bounds.answer_bytes_max = 4999;
  const auto answer = fetch::make_http_client(bounds)->send({"GET", server.url() + "/", "", ""});
  BOOST_REQUIRE(!answer.has_value());
  BOOST_TEST(answer.failure().reason() == "bad_answer");
}

BOOST_AUTO_TEST_CASE(only_http_is_spoken) {
  const auto answer = fetch::make_http_client()->send({"GET", "file:///etc/passwd", "", ""});
  BOOST_TEST(!answer.has_value());
}

BOOST_AUTO_TEST_SUITE(downloads)

BOOST_AUTO_TEST_CASE(a_sink_gets_the_body_and_the_answer_does_not) {
  one_answer_server server(chunked_head + "3\r\nabc\r\n4\r\ndefg\r\n0\r\n\r\n");
  const download whole(server);
  BOOST_REQUIRE(whole.outcome.has_value());
  BOOST_TEST(whole.outcome->status == 200);
  BOOST_TEST(whole.outcome->body == "");
  BOOST_TEST(whole.got == "abcdefg");
  BOOST_TEST(server.request().find("\r\nAccept: */*\r\n") != std::string::npos);
}

BOOST_AUTO_TEST_CASE(a_sink_takes_more_bytes_than_any_other_answer_has) {
  one_answer_server server(answer_of("200 OK", std::string(500'000, 'x')));
  http_limits bounds;
  bounds.answer_bytes_max = 100;
  const download whole(server, bounds);
  BOOST_REQUIRE(whole.outcome.has_value());
  BOOST_TEST(whole.got.size() == 500'000u);
}

BOOST_AUTO_TEST_CASE(a_sink_does_not_get_what_is_no_success) {
  for (const auto* status : {"302 Found", "404 Not Found", "500 Internal Server Error"}) {
    one_answer_server server(answer_of(status, R"({"code":"gone"})"));
    const download refused(server);
    BOOST_REQUIRE(refused.outcome.has_value());
    BOOST_TEST(refused.got == "");
    BOOST_TEST(refused.outcome->body == R"({"code":"gone"})");
  }
  one_answer_server server(answer_of("404 Not Found", std::string(5000, 'x')));
  http_limits bounds;
  bounds.answer_bytes_max = 4999;
  const download large(server, bounds);
  BOOST_REQUIRE(!large.outcome.has_value());
  BOOST_TEST(large.outcome.failure().reason() == "bad_answer");
}

BOOST_AUTO_TEST_CASE(a_body_that_breaks_off_is_never_a_success) {
  for (const auto* rest :
       {"", "3\r\nabc", "3\r\nabc\r\n", "3\r\nabc\r\n4\r\nde", "3\r\nabc\r\n0\r\n"}) {
    one_answer_server server(chunked_head + rest);
    const download broken(server);
    BOOST_REQUIRE_MESSAGE(!broken.outcome.has_value(), rest);
    BOOST_TEST((broken.outcome.failure().code() == errc::unavailable));
    BOOST_TEST(broken.outcome.failure().reason() == "broken_connection");
  }
  one_answer_server server("HTTP/1.1 200 OK\r\nContent-Length: 10\r\n\r\nabc");
  const download shorter(server);
  BOOST_REQUIRE(!shorter.outcome.has_value());
  BOOST_TEST(shorter.outcome.failure().reason() == "broken_connection");
  BOOST_TEST(shorter.got == "abc");
}

BOOST_AUTO_TEST_CASE(a_body_whose_end_cannot_be_told_from_a_break_is_none) {
  for (const auto* version : {"1.0", "1.1"}) {
    const auto head = std::string("HTTP/") + version + " 200 OK\r\nConnection: close\r\n\r\n";
    one_answer_server server(head + "abc");
    const download unknown(server);
    BOOST_REQUIRE(!unknown.outcome.has_value());
    BOOST_TEST(unknown.outcome.failure().reason() == "broken_connection");
    one_answer_server again(head + "abc");
    BOOST_TEST(fetch::make_http_client()->send({"GET", again.url() + "/x", "", ""}).value().body ==
               "abc");
  }
  one_answer_server nothing("HTTP/1.1 204 No Content\r\nConnection: close\r\n\r\n");
  BOOST_TEST(download(nothing).outcome.has_value());
}

BOOST_AUTO_TEST_CASE(a_sink_that_refuses_ends_the_request_with_its_error) {
  one_answer_server server(answer_of("200 OK", std::string(500'000, 'x')));
  int calls = 0;
  const auto refuse = [&](std::string_view) -> result<void> {
    ++calls;
    return error(errc::internal, "disk_full", "the disk is full");
  };
  const auto answer = fetch::make_http_client()->send(wanted_from(server, refuse));
  BOOST_REQUIRE(!answer.has_value());
  BOOST_TEST(answer.failure().reason() == "disk_full");
  BOOST_TEST(calls == 1);
}

BOOST_AUTO_TEST_CASE(a_download_may_take_longer_than_other_calls_and_its_sink_as_long_as_it_wants) {
  using clock = std::chrono::steady_clock;
  const auto wait = [](std::chrono::milliseconds time) {
    const auto until = clock::now() + time;
    return tests::eventually(time + 5s, [until] { return clock::now() > until; });
  };
  std::atomic<bool> is_taken{false};
  one_answer_server server(chunked_head + "3\r\nabc\r\n", afterwards::close, [&] {
    const bool is_due = tests::eventually(5s, [&] { return is_taken.load(); }) && wait(50ms);
    return is_due ? "3\r\ndef\r\n0\r\n\r\n" : "";
  });
  http_limits bounds;
  bounds.timeout = 100ms;
  bounds.stall_timeout = 500ms;
  std::string got;
  const auto slow = [&](std::string_view part) -> result<void> {
    if (got.empty()) BOOST_TEST(wait(600ms));
    got += part;
    is_taken = true;
    return {};
  };
  const auto answer = fetch::make_http_client(bounds)->send(wanted_from(server, slow));
  BOOST_TEST(answer.has_value());
  BOOST_TEST(got == "abcdef");
}

BOOST_AUTO_TEST_CASE(a_download_that_stands_still_is_given_up) {
  http_limits bounds;
  bounds.stall_timeout = 100ms;
  for (const auto& sent : {std::string(), chunked_head + "3\r\nabc\r\n"}) {
    one_answer_server server(sent, afterwards::stay_silent);
    const download stalled(server, bounds);
    BOOST_REQUIRE(!stalled.outcome.has_value());
    BOOST_TEST((stalled.outcome.failure().code() == errc::deadline_exceeded));
    BOOST_TEST(stalled.outcome.failure().message() == "no answer in time (not a byte for 100 ms)");
    BOOST_TEST(stalled.got == (sent.empty() ? "" : "abc"));
  }
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE_END()
