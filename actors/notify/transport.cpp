#include "actors/notify/transport.hpp"

#include <array>
#include <charconv>
#include <cstdlib>

#include <curl/curl.h>
#include <netdb.h>

namespace statushive::notify {
namespace {

using channels::provider_answer;

/// One call of libcurl, and what its callbacks saw.
class exchange {
 public:
  exchange(CURL* easy, const address_policy& policy, const std::atomic<bool>& is_stopping,
           std::chrono::milliseconds patience)
      : easy_(easy), policy_(policy), is_stopping_(is_stopping) {
    set(CURLOPT_NOSIGNAL, 1L);
    set(CURLOPT_PROXY, "");  // The guard would see only the proxy.
    set(CURLOPT_ERRORBUFFER, error_.data());
    set(CURLOPT_CONNECTTIMEOUT, 10L);  // With TLS, and with SMTP's greeting and login.
    set(CURLOPT_TIMEOUT_MS, static_cast<long>(patience.count()));
    set(CURLOPT_SSLVERSION, static_cast<long>(CURL_SSLVERSION_TLSv1_2));
    if (const auto* file = std::getenv("SSL_CERT_FILE")) set(CURLOPT_CAINFO, file);
    // Only without a directory libcurl keeps what it parsed (CURLOPT_CA_CACHE_TIMEOUT(3)).
    set(CURLOPT_CAPATH, std::getenv("SSL_CERT_DIR"));
    set(CURLOPT_NOPROGRESS, 0L);
    call(CURLOPT_XFERINFOFUNCTION, CURLOPT_XFERINFODATA, &on_progress);
    call(CURLOPT_OPENSOCKETFUNCTION, CURLOPT_OPENSOCKETDATA, &on_open);
    call(CURLOPT_PREREQFUNCTION, CURLOPT_PREREQDATA, &on_connected);
    call(CURLOPT_WRITEFUNCTION, CURLOPT_WRITEDATA, &on_body);
  }
  /// Connections stay for the next one.
  ~exchange() {
    curl_easy_reset(easy_);
    curl_slist_free_all(list_);
  }
  exchange(const exchange&) = delete;
  exchange& operator=(const exchange&) = delete;

  provider_answer request(const channels::http_request& what) {
    list_ = curl_slist_append(list_, "Expect:");
    for (const auto& [name, value] : what.headers) {
      if (!channels::is_header(name, value)) return {.body = "a header has a control character"};
      list_ = curl_slist_append(list_, (name + ": " + value).c_str());
    }
    set(CURLOPT_PROTOCOLS_STR, "http,https");
    set(CURLOPT_URL, what.url.c_str());
    // As for checks: see actors/checks/transfer.cpp.
    set(CURLOPT_HTTP_VERSION, static_cast<long>(CURL_HTTP_VERSION_1_1));
    set(CURLOPT_USERAGENT, "StatusHive/" STATUSHIVE_VERSION);
    set(CURLOPT_HTTPHEADER, list_);
    set(CURLOPT_MAXAGE_CONN, 20L);  // Routers forget idle ones without a word.
    call(CURLOPT_HEADERFUNCTION, CURLOPT_HEADERDATA, &on_head);
    if (what.method != "GET") {
      set(CURLOPT_CUSTOMREQUEST, what.method.c_str());
      set(CURLOPT_POSTFIELDSIZE, static_cast<long>(what.body.size()));
      set(CURLOPT_POSTFIELDS, what.body.data());
    }
    const auto code = curl_easy_perform(easy_);
    if (code != CURLE_OK && answer_.body.size() < transport::answer_bytes_max)
      return {.body = why(code)};
    long status = 0;
    curl_easy_getinfo(easy_, CURLINFO_RESPONSE_CODE, &status);
    answer_.status = static_cast<uint16_t>(status);
    if (curl_header* wait = nullptr;
        curl_easy_header(easy_, "Retry-After", 0, CURLH_HEADER, -1, &wait) == CURLHE_OK) {
      answer_.retry_after = wait->value;
    }
    return answer_;
  }

  provider_answer mail(const channels::mail_server& server, const std::string& to,
                       std::string_view content) {
    if (!channels::is_mail_address(to) || !channels::is_mail_address(server.from)) {
      return {.status = 553, .body = "that is no e-mail address", .is_about_recipient = true};
    }
    unsent_ = content;
    list_ = curl_slist_append(list_, to.c_str());
    set(CURLOPT_PROTOCOLS_STR, "smtp,smtps");
    set(CURLOPT_URL, server.url.c_str());
    set(CURLOPT_USE_SSL, static_cast<long>(server.needs_tls ? CURLUSESSL_ALL : CURLUSESSL_NONE));
    set(CURLOPT_MAIL_FROM, server.from.c_str());
    set(CURLOPT_MAIL_RCPT, list_);
    if (!server.user.empty()) {
      set(CURLOPT_USERNAME, server.user.c_str());
      server.token.empty() ? set(CURLOPT_PASSWORD, server.password.c_str())
                           : set(CURLOPT_XOAUTH2_BEARER, server.token.c_str());
    }
    set(CURLOPT_FORBID_REUSE, 1L);
    set(CURLOPT_SERVER_RESPONSE_TIMEOUT, 10L);  // QUIT knows no other.
    set(CURLOPT_UPLOAD, 1L);
    call(CURLOPT_READFUNCTION, CURLOPT_READDATA, &on_read);
    // libcurl has one code for a refused sender, recipient and content: the dialogue tells more.
    set(CURLOPT_VERBOSE, 1L);
    call(CURLOPT_DEBUGFUNCTION, CURLOPT_DEBUGDATA, &on_dialogue);
    const auto code = curl_easy_perform(easy_);
    if (code == CURLE_OK || answer_.status >= 400) return answer_;
    const bool is_setting = code == CURLE_LOGIN_DENIED || code == CURLE_USE_SSL_FAILED;
    return {.status = static_cast<uint16_t>(is_setting ? 535 : 0), .body = why(code)};
  }

 private:
  template <class Value>
  void set(CURLoption option, Value value) {
    curl_easy_setopt(easy_, option, value);
  }
  template <class Function>
  void call(CURLoption function, CURLoption argument, Function* which) {
    set(function, which);
    set(argument, this);
  }
  static exchange& of(void* self) { return *static_cast<exchange*>(self); }

  [[nodiscard]] std::string why(CURLcode code) const {
    if (!refusal_.empty()) return refusal_;
    return error_.front() != '\0' ? error_.data() : curl_easy_strerror(code);
  }

  bool admits(const std::string& text) {
    const auto address = ip_address::parse(text);
    const auto refusal = address ? policy_.refusal(*address) : std::string_view("link-local");
    has_admitted_ |= !refusal;
    refusal_ =
        has_admitted_
            ? ""
            : text + " is not public (" + std::string(*refusal) +
                  "); an administrator can open it: statushivectl settings set allow_targets +" +
                  text;
    return !refusal;
  }

  static int on_progress(void* self, curl_off_t, curl_off_t, curl_off_t, curl_off_t) {
    return of(self).is_stopping_ ? 1 : 0;
  }

  static curl_socket_t on_open(void* self, curlsocktype, curl_sockaddr* to) {
    std::array<char, NI_MAXHOST> text{};
    getnameinfo(&to->addr, to->addrlen, text.data(), text.size(), nullptr, 0, NI_NUMERICHOST);
    if (!of(self).admits(text.data())) return CURL_SOCKET_BAD;
    return socket(to->family, to->socktype | SOCK_CLOEXEC, to->protocol);
  }

  /// The policy may have changed since a connection was kept.
  static int on_connected(void* self, char* address, char*, int, int) {
    return of(self).admits(address) ? CURL_PREREQFUNC_OK : CURL_PREREQFUNC_ABORT;
  }

  static size_t on_head(char*, size_t, size_t count, void* self) {
    return (of(self).head_bytes_ += count) > transport::answer_bytes_max ? 0 : count;
  }

  static size_t on_body(char* bytes, size_t, size_t count, void* self) {
    auto& body = of(self).answer_.body;
    const auto taken = std::min(count, transport::answer_bytes_max - body.size());
    body.append(bytes, taken);
    return taken;
  }

  static size_t on_read(char* into, size_t size, size_t count, void* self) {
    const auto copied = of(self).unsent_.copy(into, size * count);
    of(self).unsent_.remove_prefix(copied);
    return copied;
  }

  static int on_dialogue(CURL*, curl_infotype type, char* bytes, size_t count, void* self) {
    auto& answer = of(self).answer_;
    const std::string_view line(bytes, count);
    of(self).has_quit_ |= type == CURLINFO_HEADER_OUT && line.starts_with("QUIT");
    if (of(self).has_quit_) return 0;
    if (type == CURLINFO_HEADER_OUT) answer.is_about_recipient |= line.starts_with("RCPT");
    if (type != CURLINFO_HEADER_IN) return 0;
    const auto before = answer.status;
    std::from_chars(line.begin(), line.end(), answer.status);
    if (answer.status != before) answer.body.clear();
    if (answer.body.size() < attempt_words_max) answer.body += line;
    return 0;
  }

  CURL* const easy_;
  const address_policy& policy_;
  const std::atomic<bool>& is_stopping_;
  curl_slist* list_ = nullptr;
  std::array<char, CURL_ERROR_SIZE> error_{};
  std::string refusal_;  ///< Of the guard, as long as it has admitted no address.
  bool has_admitted_ = false;
  bool has_quit_ = false;
  size_t head_bytes_ = 0;
  std::string_view unsent_;
  provider_answer answer_;
};

class curl_transport final : public transport {
 public:
  curl_transport(const std::atomic<bool>& is_stopping, std::chrono::milliseconds limit)
      : is_stopping_(is_stopping), limit_(limit) {
    if (!easy_) throw std::bad_alloc();
  }

  provider_answer request(const channels::http_request& what,
                          const address_policy& policy) override {
    return exchange(easy_.get(), policy, is_stopping_, limit_).request(what);
  }
  provider_answer mail(const channels::mail_server& server, const std::string& to,
                       const std::string& content, const address_policy& policy) override {
    return exchange(easy_.get(), policy, is_stopping_, limit_).mail(server, to, content);
  }

 private:
  const std::unique_ptr<CURL, decltype(&curl_easy_cleanup)> easy_{curl_easy_init(),
                                                                  curl_easy_cleanup};
  const std::atomic<bool>& is_stopping_;
  const std::chrono::milliseconds limit_;
};

}  // namespace

std::unique_ptr<transport> make_transport(const std::atomic<bool>& is_stopping,
                                          std::chrono::milliseconds patience) {
  return std::make_unique<curl_transport>(is_stopping, patience);
}

}  // namespace statushive::notify
