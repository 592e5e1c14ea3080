#include "actors/notify/transport.hpp"

#include <array>
#include <charconv>
#include <cstdlib>

#include <curl/curl.h>
#include <netdb.h>
#include <netinet/in.h>
#include <netinet/tcp.h>

namespace statushive::notify {
namespace {

constexpr scheme_rule receiver_schemes[] = {{"http", 80, false, true},
                                            {"https", 443, true, true},
                                            {"smtp", 25, false, true},
                                            {"smtps", 465, true, true}};

constexpr std::string_view certificate_advice =
    "If you trust this server, put its certificate or its authority's into the channel's setting "
    "ca_certificate, or set skip_verification to true.";
constexpr std::string_view implicit_tls_advice =
    "If the server expects TLS from the start, as is usual on port 465, set security to tls.";

/// Two sentences, whether or not the first one came with its full stop.
std::string with_advice(std::string words, std::string_view advice) {
  if (advice.empty()) return words;
  words.erase(words.find_last_not_of(". \r\n") + 1);
  return words.append(". ").append(advice);
}

/// One call of libcurl, and what its callbacks saw. HTTP and SMTP have this in common.
class exchange {
 public:
  exchange(CURL* easy, const route& way, const std::atomic<bool>& is_stopping)
      : easy_(easy), way_(way), is_stopping_(is_stopping) {
    set(CURLOPT_NOSIGNAL, 1L);
    set(CURLOPT_ERRORBUFFER, error_.data());
    set(CURLOPT_NOPROGRESS, 0L);
    call(CURLOPT_XFERINFOFUNCTION, CURLOPT_XFERINFODATA, &on_progress, this);
    call(CURLOPT_OPENSOCKETFUNCTION, CURLOPT_OPENSOCKETDATA, &on_open, this);
    call(CURLOPT_PREREQFUNCTION, CURLOPT_PREREQDATA, &on_connected, this);
    call(CURLOPT_WRITEFUNCTION, CURLOPT_WRITEDATA, &on_body, this);
    set_trust();
    set_proxy();
  }
  /// Connections stay for the next one.
  virtual ~exchange() {
    curl_easy_reset(easy_);
    curl_slist_free_all(list_);
  }
  exchange(const exchange&) = delete;
  exchange& operator=(const exchange&) = delete;

 protected:
  template <class Value>
  void set(CURLoption option, Value value) {
    curl_easy_setopt(easy_, option, value);
  }
  template <class Function>
  void call(CURLoption function, CURLoption argument, Function* which, void* self) {
    set(function, which);
    set(argument, self);
  }
  template <class Value>
  [[nodiscard]] Value info(CURLINFO which) const {
    Value value{};
    curl_easy_getinfo(easy_, which, &value);
    return value;
  }

  /// Asked about once a second; true ends the call.
  [[nodiscard]] virtual bool is_overdue() { return false; }

  [[nodiscard]] CURLcode perform(const std::string& url) {
    if (way_.proxy && !admits_behind_proxy(url)) return CURLE_COULDNT_CONNECT;
    set(CURLOPT_URL, url.c_str());
    return curl_easy_perform(easy_);
  }

  [[nodiscard]] bool has_connected() const {
    return info<curl_off_t>(CURLINFO_CONNECT_TIME_T) > 0 || is_ready_;
  }

  [[nodiscard]] std::string libcurl_words(CURLcode code) const {
    return error_.front() != '\0' ? error_.data() : curl_easy_strerror(code);
  }

  /// The answer of a call that got none. `advice` counts unless the route has better.
  [[nodiscard]] transport_answer failure(CURLcode code, std::string words,
                                         std::string_view advice) const {
    if (!refusal_.empty()) return {{.body = refusal_}, false, blocked_};
    const auto of_route = route_advice(code);
    return {{.body = with_advice(std::move(words), of_route.empty() ? advice : of_route)}};
  }

  [[nodiscard]] std::string_view proxy_advice() const {
    return way_.is_cluster_proxy
               ? "Check the cluster's setting notification_proxy, or set the channel's proxy to "
                 "another one or to none."
               : "Check the channel's setting proxy.";
  }

  CURL* const easy_;
  const route& way_;
  curl_slist* list_ = nullptr;
  bool is_ready_ = false;  ///< The connection is set up, and the message is about to leave.
  transport_answer answer_;

 private:
  static exchange& of(void* self) { return *static_cast<exchange*>(self); }

  void set_trust() {
    set(CURLOPT_SSLVERSION, static_cast<long>(CURL_SSLVERSION_TLSv1_2));
    if (const auto* file = std::getenv("SSL_CERT_FILE")) {
      set(CURLOPT_CAINFO, file);
      set(CURLOPT_PROXY_CAINFO, file);
    }
    // Only without a directory libcurl keeps what it parsed (CURLOPT_CA_CACHE_TIMEOUT(3)).
    const char* directory = std::getenv("SSL_CERT_DIR");
    if (!way_.ca_certificate.empty()) {
      // A blob replaces the file of authorities (CURLOPT_CAINFO_BLOB(3)), so the directory has to
      // supply the system's.
      if (directory == nullptr) directory = curl_version_info(CURLVERSION_NOW)->capath;
      curl_blob pem{const_cast<char*>(way_.ca_certificate.data()), way_.ca_certificate.size(),
                    CURL_BLOB_COPY};
      set(CURLOPT_CAINFO_BLOB, &pem);
      set(CURLOPT_PROXY_CAINFO_BLOB, &pem);
    }
    set(CURLOPT_CAPATH, directory);
    set(CURLOPT_PROXY_CAPATH, directory);
    set(CURLOPT_SSL_VERIFYPEER, way_.skips_verification ? 0L : 1L);
    set(CURLOPT_SSL_VERIFYHOST, way_.skips_verification ? 0L : 2L);
  }

  /// The environment's proxy variables never count: nodes would differ in them.
  void set_proxy() {
    set(CURLOPT_NOPROXY, "");
    if (!way_.proxy) return set(CURLOPT_PROXY, "");
    auto proxy = *way_.proxy;
    // The proxy resolves names, because a network that needs one often has no DNS for the outside.
    if (proxy.scheme == "socks5") proxy.scheme = "socks5h";
    set(CURLOPT_PROXY, proxy.str().c_str());
    if (!proxy.has_login()) return;
    set(CURLOPT_PROXYUSERNAME, proxy.user.c_str());
    set(CURLOPT_PROXYPASSWORD, proxy.password.c_str());
  }

  [[nodiscard]] std::string_view route_advice(CURLcode code) const {
    if (code == CURLE_PEER_FAILED_VERIFICATION) return certificate_advice;
    const bool is_unreached = code == CURLE_COULDNT_RESOLVE_HOST || code == CURLE_COULDNT_CONNECT ||
                              (code == CURLE_OPERATION_TIMEDOUT && !has_connected());
    if (way_.proxy) {
      // tinyproxy resets the connection when it refuses a request whose body it has not read.
      const bool is_cut_off =
          code == CURLE_RECV_ERROR || code == CURLE_SEND_ERROR || code == CURLE_GOT_NOTHING;
      const bool is_proxys = is_unreached || is_cut_off || code == CURLE_COULDNT_RESOLVE_PROXY ||
                             code == CURLE_PROXY || info<long>(CURLINFO_HTTP_CONNECTCODE) >= 300;
      return is_proxys ? proxy_advice() : std::string_view();
    }
    if (!is_unreached) return {};
    return "Check the address. If this network needs a proxy, set the channel's proxy or the "
           "cluster's notification_proxy.";
  }

  /// Notes why the guard refuses the address, if it does.
  bool judge(const std::string& text, std::string_view whose) {
    const auto address = ip_address::parse(text);
    const auto refusal = address ? way_.policy.refusal(*address) : std::string_view("link-local");
    if (!refusal) return true;
    refusal_ = std::string(whose) + text + " is not public (" + std::string(*refusal) +
               "); an administrator can open it: statushivectl settings set allow_targets +" + text;
    blocked_ = address && *refusal != "cloud metadata" ? text : std::string();
    return false;
  }

  /// As for checks, other names are the proxy's to resolve and to judge.
  bool admits_behind_proxy(const std::string& url) {
    const auto origin = url.substr(0, url.find_first_of("/?#", url.find("//") + 2));
    const auto target = parse_url(origin, receiver_schemes);
    if (!target) {
      refusal_ = target.failure().message();
      return false;
    }
    if (target->literal) return judge(target->literal->str(), {});
    return !is_loopback(*target) || judge("127.0.0.1", {});
  }

  bool admits(const std::string& text) {
    const bool is_open = judge(text, way_.proxy ? "the proxy's address " : "");
    has_admitted_ |= is_open;
    if (has_admitted_) refusal_.clear();
    return is_open;
  }

  static int on_progress(void* self, curl_off_t, curl_off_t, curl_off_t, curl_off_t) {
    return of(self).is_stopping_ || of(self).is_overdue() ? 1 : 0;
  }

  static curl_socket_t on_open(void* self, curlsocktype, curl_sockaddr* to) {
    of(self).is_ready_ = false;  // libcurl starts again when a connection that it kept is dead.
    std::array<char, NI_MAXHOST> text{};
    getnameinfo(&to->addr, to->addrlen, text.data(), text.size(), nullptr, 0, NI_NUMERICHOST);
    if (!of(self).admits(text.data())) return CURL_SOCKET_BAD;
    const auto made = socket(to->family, to->socktype | SOCK_CLOEXEC, to->protocol);
    // An address that does not answer is given up after about 7 s (tcp(7)), so that the next one is
    // tried in time. libcurl's own limit for that is too long for mail, as it includes the
    // greeting.
    const int syn_repeats = 2;
    if (made >= 0) setsockopt(made, IPPROTO_TCP, TCP_SYNCNT, &syn_repeats, sizeof syn_repeats);
    return made;
  }

  /// The policy may have changed since a connection was kept.
  static int on_connected(void* self, char* address, char*, int, int) {
    of(self).is_ready_ = of(self).admits(address);
    return of(self).is_ready_ ? CURL_PREREQFUNC_OK : CURL_PREREQFUNC_ABORT;
  }

  static size_t on_body(char* bytes, size_t, size_t count, void* self) {
    auto& body = of(self).answer_.body;
    const auto taken = std::min(count, transport::answer_bytes_max - body.size());
    body.append(bytes, taken);
    return taken;
  }

  const std::atomic<bool>& is_stopping_;
  std::array<char, CURL_ERROR_SIZE> error_{};
  std::string refusal_;  ///< Of the guard, as long as it has admitted no address.
  std::string blocked_;  ///< The address in that refusal.
  bool has_admitted_ = false;
};

class http_exchange final : exchange {
 public:
  http_exchange(CURL* easy, const route& way, const std::atomic<bool>& is_stopping)
      : exchange(easy, way, is_stopping) {}

  transport_answer run(const channels::http_request& what, std::chrono::milliseconds patience) {
    if (!channels::is_header(what.method, {})) return {{.body = "the method is not a single word"}};
    list_ = curl_slist_append(list_, "Expect:");
    for (const auto& [name, value] : what.headers) {
      if (!channels::is_header(name, value)) return {{.body = "a header has a control character"}};
      list_ = curl_slist_append(list_, (name + ": " + value).c_str());
    }
    set(CURLOPT_PROTOCOLS_STR, "http,https");
    set(CURLOPT_CONNECTTIMEOUT, 10L);  // With TLS.
    set(CURLOPT_TIMEOUT_MS, static_cast<long>(patience.count()));
    // As for checks: see actors/checks/transfer.cpp.
    // NOLINTNEXTLINE(readability-redundant-casting): an enum in libcurl 7.88, a long in 8.14.
    set(CURLOPT_HTTP_VERSION, static_cast<long>(CURL_HTTP_VERSION_1_1));
    set(CURLOPT_USERAGENT, "StatusHive/" STATUSHIVE_VERSION);
    set(CURLOPT_HTTPHEADER, list_);
    set(CURLOPT_MAXAGE_CONN, 20L);  // Routers forget idle ones without a word.
    set(CURLOPT_SUPPRESS_CONNECT_HEADERS, 1L);
    call(CURLOPT_HEADERFUNCTION, CURLOPT_HEADERDATA, &on_head, this);
    set_method(what);
    const auto code = perform(what.url);
    if (code != CURLE_OK && answer_.body.size() < transport::answer_bytes_max) return failed(code);
    answer_.status = static_cast<uint16_t>(info<long>(CURLINFO_RESPONSE_CODE));
    if (way_.proxy && answer_.status == 407)
      return {{.body = with_advice("The proxy wants another login (HTTP 407)", proxy_advice())}};
    if (curl_header* wait = nullptr;
        curl_easy_header(easy_, "Retry-After", 0, CURLH_HEADER, -1, &wait) == CURLHE_OK) {
      answer_.retry_after = wait->value;
    }
    return answer_;
  }

 private:
  void set_method(const channels::http_request& what) {
    if (what.method == "GET") return;
    if (what.method == "HEAD") return set(CURLOPT_NOBODY, 1L);
    set(CURLOPT_CUSTOMREQUEST, what.method.c_str());
    set(CURLOPT_POSTFIELDSIZE, static_cast<long>(what.body.size()));
    set(CURLOPT_POSTFIELDS, what.body.data());
  }

  [[nodiscard]] transport_answer failed(CURLcode code) const {
    auto answer = failure(code, libcurl_words(code),
                          code == CURLE_SSL_CONNECT_ERROR
                              ? "If the server has no TLS, begin its address with http://."
                              : "");
    // A connection that closes without a byte does not count. That is what a port forwarder does
    // for as long as the service behind it is down, and the message must outlast that.
    answer.may_have_arrived = is_ready_ && (code == CURLE_OPERATION_TIMEDOUT || head_bytes_ > 0);
    return answer;
  }

  static size_t on_head(char*, size_t, size_t count, void* self) {
    auto& bytes = static_cast<http_exchange*>(self)->head_bytes_;
    bytes += count;
    return bytes > transport::answer_bytes_max ? 0 : count;
  }

  size_t head_bytes_ = 0;
};

/// libcurl has one limit for all answers of a mail server, and one code for a refused sender,
/// recipient and content. So this follows the dialogue itself.
class mail_exchange final : exchange {
 public:
  mail_exchange(CURL* easy, const route& way, const std::atomic<bool>& is_stopping,
                const transport_limits& limits)
      : exchange(easy, way, is_stopping), limits_(limits) {}

  transport_answer run(const channels::mail_server& server, const std::string& to,
                       std::string_view content) {
    if (!channels::is_mail_address(to) || !channels::is_mail_address(server.from))
      return {{.status = 553, .body = "that is no e-mail address", .is_about_recipient = true}};
    unsent_ = content;
    list_ = curl_slist_append(list_, to.c_str());
    set(CURLOPT_PROTOCOLS_STR, "smtp,smtps");
    // NOLINTNEXTLINE(readability-redundant-casting): an enum in libcurl 7.88, a long in 8.14.
    set(CURLOPT_USE_SSL, static_cast<long>(server.needs_tls ? CURLUSESSL_ALL : CURLUSESSL_NONE));
    set(CURLOPT_MAIL_FROM, server.from.c_str());
    set(CURLOPT_MAIL_RCPT, list_);
    if (!server.user.empty()) {
      set(CURLOPT_USERNAME, server.user.c_str());
      server.token.empty() ? set(CURLOPT_PASSWORD, server.password.c_str())
                           : set(CURLOPT_XOAUTH2_BEARER, server.token.c_str());
    }
    set(CURLOPT_HTTPPROXYTUNNEL, 1L);
    set(CURLOPT_FORBID_REUSE, 1L);
    // These only bound the whole dialogue; is_overdue() has the limit of each step.
    for (const auto limit :
         {CURLOPT_TIMEOUT, CURLOPT_CONNECTTIMEOUT, CURLOPT_SERVER_RESPONSE_TIMEOUT})
      set(limit, 3600L);
    set(CURLOPT_UPLOAD, 1L);
    call(CURLOPT_READFUNCTION, CURLOPT_READDATA, &on_read, this);
    set(CURLOPT_VERBOSE, 1L);
    call(CURLOPT_DEBUGFUNCTION, CURLOPT_DEBUGDATA, &on_dialogue, this);
    begin(step::connection, limits_.request);
    const auto code = perform(server.url);
    if (answer_.status == 530 && !server.needs_tls) {
      answer_.body =
          with_advice(answer_.body, "If the server wants TLS, set security to starttls.");
    }
    const bool is_accepted = has_left_ && answer_.status / 100 == 2;
    if (code == CURLE_OK || is_accepted || answer_.status >= 400) return answer_;
    return failed(code, server.url.starts_with("smtps:"));
  }

 private:
  enum class step : uint8_t { connection, greeting, command, content, confirmation, quit };

  static mail_exchange& of(void* self) { return *static_cast<mail_exchange*>(self); }

  void begin(step next, std::chrono::milliseconds limit) {
    if (missed_) return;
    step_ = next;
    limit_ = limit;
    began_ = std::chrono::steady_clock::now();
  }

  bool is_overdue() override {
    if (step_ == step::connection && has_connected())
      begin(step::greeting, way_.is_test ? limits_.request : limits_.greeting);
    missed_ |= std::chrono::steady_clock::now() - began_ > limit_;
    return missed_;
  }

  [[nodiscard]] std::string timeout_words() const {
    const auto within =
        " within " + std::to_string(std::chrono::ceil<std::chrono::seconds>(limit_).count()) + " s";
    switch (step_) {
      case step::connection: return "There was no connection to the mail server" + within;
      case step::greeting:
        return "The mail server did not greet" + within +
               (way_.is_test ? " (alerts wait longer than tests)" : "");
      case step::content: return "The mail server did not take the content" + within;
      case step::confirmation: return "The mail server did not confirm the message" + within;
      default: return "The mail server did not answer a command" + within;
    }
  }

  [[nodiscard]] std::string_view advice_for(CURLcode code, bool begins_with_tls) const {
    if (code == CURLE_USE_SSL_FAILED) return "If the server has no TLS, set security to none.";
    if (code == CURLE_LOGIN_DENIED) return "Check the settings user, password and security.";
    if (code == CURLE_SSL_CONNECT_ERROR && begins_with_tls)
      return "If the server begins without TLS, as is usual on port 587, set security to starttls.";
    return answer_.status == 0 && !begins_with_tls ? implicit_tls_advice : std::string_view();
  }

  [[nodiscard]] transport_answer failed(CURLcode code, bool begins_with_tls) const {
    const bool is_late = missed_ && step_ != step::quit;
    auto answer =
        failure(is_late ? CURLE_OPERATION_TIMEDOUT : code,
                is_late ? timeout_words() : libcurl_words(code), advice_for(code, begins_with_tls));
    if (code == CURLE_LOGIN_DENIED || code == CURLE_USE_SSL_FAILED) answer.status = 535;
    answer.may_have_arrived = has_left_;
    if (has_left_) answer.body = with_advice(answer.body, "The message may have arrived.");
    return answer;
  }

  static size_t on_read(char* into, size_t size, size_t count, void* self) {
    auto& mail = of(self);
    const auto copied = mail.unsent_.copy(into, size * count);
    mail.unsent_.remove_prefix(copied);
    // libcurl asks for more only when it has sent the rest, and then ends with the dot.
    mail.has_left_ = copied == 0;
    mail.has_left_ ? mail.begin(step::confirmation, mail.limits_.confirmation)
                   : mail.begin(step::content, mail.limits_.data_block);
    return copied;
  }

  void on_command(std::string_view line) {
    if (line.starts_with("QUIT")) {
      has_quit_ = true;
      return begin(step::quit, limits_.quit);
    }
    if (answer_.status == 0) return;  // Before the greeting, it is for a proxy.
    answer_.is_about_recipient |= line.starts_with("RCPT");
    begin(step::command, line.starts_with("DATA") ? limits_.data_command : limits_.command);
  }

  void on_reply(std::string_view line) {
    const auto before = answer_.status;
    std::from_chars(line.data(), line.data() + line.size(), answer_.status);
    if (answer_.status != before) answer_.body.clear();
    if (answer_.body.size() < attempt_words_max) answer_.body += line;
  }

  static int on_dialogue(CURL*, curl_infotype type, char* bytes, size_t count, void* self) {
    if (of(self).has_quit_) return 0;
    if (type == CURLINFO_HEADER_OUT) of(self).on_command({bytes, count});
    if (type == CURLINFO_HEADER_IN) of(self).on_reply({bytes, count});
    return 0;
  }

  const transport_limits& limits_;
  std::string_view unsent_;
  step step_ = step::connection;
  std::chrono::steady_clock::time_point began_;
  std::chrono::milliseconds limit_{0};
  bool missed_ = false;    ///< The step's limit has passed.
  bool has_left_ = false;  ///< The whole content was sent.
  bool has_quit_ = false;
};

class curl_transport final : public transport {
 public:
  curl_transport(const std::atomic<bool>& is_stopping, const transport_limits& limits)
      : is_stopping_(is_stopping), limits_(limits) {
    if (!easy_) throw std::bad_alloc();
  }

  transport_answer request(const channels::http_request& what, const route& way) override {
    return http_exchange(easy_.get(), way, is_stopping_).run(what, limits_.request);
  }
  transport_answer mail(const channels::mail_server& server, const std::string& to,
                        const std::string& content, const route& way) override {
    return mail_exchange(easy_.get(), way, is_stopping_, limits_).run(server, to, content);
  }

 private:
  const std::unique_ptr<CURL, decltype(&curl_easy_cleanup)> easy_{curl_easy_init(),
                                                                  curl_easy_cleanup};
  const std::atomic<bool>& is_stopping_;
  const transport_limits limits_;
};

}  // namespace

std::unique_ptr<transport> make_transport(const std::atomic<bool>& is_stopping,
                                          const transport_limits& limits) {
  return std::make_unique<curl_transport>(is_stopping, limits);
}

}  // namespace statushive::notify
