#include "actors/checks/transfer.hpp"

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <optional>

#include <netinet/in.h>
#include <strings.h>
#include <sys/socket.h>
#include <unistd.h>

#include "actors/checks/web/headers.hpp"

namespace statushive::checks {
namespace {

/// libcurl divides the time among the addresses of a host, so it must know it; the check ends a
/// request itself, a little earlier.
constexpr std::chrono::milliseconds libcurl_time_reserve{100};

std::optional<ip_address> address_of(const curl_sockaddr& address) {
  ip_address found;
  if (address.family == AF_INET) {
    sockaddr_in v4{};
    std::memcpy(&v4, &address.addr, sizeof v4);
    std::memcpy(found.bytes.data(), &v4.sin_addr, sizeof v4.sin_addr);
    return found;
  }
  if (address.family == AF_INET6 && address.addrlen >= sizeof(sockaddr_in6)) {
    // libcurl declares a plain sockaddr and reserves room behind it for larger ones.
    const auto* const bytes =
        reinterpret_cast<const char*>(&address) + offsetof(curl_sockaddr, addr);
    sockaddr_in6 v6{};
    std::memcpy(&v6, bytes, sizeof v6);
    found.kind = ip_address::family::v6;
    std::memcpy(found.bytes.data(), &v6.sin6_addr, sizeof v6.sin6_addr);
    return found;
  }
  return {};
}

std::string in_url_form(const ip_address& address) {
  return address.kind == ip_address::family::v6 ? '[' + address.str() + ']' : address.str();
}

/// Negative if none is stated.
curl_off_t length_of(CURL* easy) {
  curl_off_t bytes = -1;
  curl_easy_getinfo(easy, CURLINFO_CONTENT_LENGTH_DOWNLOAD_T, &bytes);
  return bytes;
}

bool is_past(CURL* easy, CURLINFO moment) {
  curl_off_t microseconds = 0;
  return curl_easy_getinfo(easy, moment, &microseconds) == CURLE_OK && microseconds > 0;
}

}  // namespace

transfer::transfer(const tls_trust& trust, farewells& leaving)
    : trust_(trust), leaving_(leaving), easy_(curl_easy_init()) {
  if (easy_ && !set_fixed_options()) easy_.reset();
}

bool transfer::append(string_list& list, const std::string& entry) {
  auto* const longer = curl_slist_append(list.get(), entry.c_str());
  if (longer == nullptr) return false;
  (void)list.release();  // The longer list begins with the shorter one.
  list.reset(longer);
  return true;
}

bool transfer::set_fixed_options() {
  auto* const easy = easy_.get();
  curl_easy_setopt(easy, CURLOPT_PRIVATE, this);
  curl_easy_setopt(easy, CURLOPT_ERRORBUFFER, error_text_.data());
  curl_easy_setopt(easy, CURLOPT_NOSIGNAL, 1L);
  curl_easy_setopt(easy, CURLOPT_NOPROXY, "");  // Not the environment's.
  curl_easy_setopt(easy, CURLOPT_PROTOCOLS_STR, "http,https");
  curl_easy_setopt(easy, CURLOPT_FOLLOWLOCATION, 0L);
  curl_easy_setopt(easy, CURLOPT_HTTP09_ALLOWED, 0L);
  curl_easy_setopt(easy, CURLOPT_SUPPRESS_CONNECT_HEADERS, 1L);
  curl_easy_setopt(easy, CURLOPT_COOKIEFILE, "");  // Reads none, but keeps those that are set.
  curl_easy_setopt(easy, CURLOPT_FRESH_CONNECT, 1L);
  curl_easy_setopt(easy, CURLOPT_FORBID_REUSE, 1L);
  // libcurl scans its cache of names in each transfer.
  curl_easy_setopt(easy, CURLOPT_DNS_CACHE_TIMEOUT, 0L);
  // A resumed session would not show the certificate.
  curl_easy_setopt(easy, CURLOPT_SSL_SESSIONID_CACHE, 0L);
  // OpenSSL would still agree to older versions at its lowest security level, and then fail in
  // other words.
  curl_easy_setopt(easy, CURLOPT_SSLVERSION, static_cast<long>(CURL_SSLVERSION_TLSv1_2));
  curl_easy_setopt(easy, CURLOPT_CAINFO, nullptr);
  curl_easy_setopt(easy, CURLOPT_CAPATH, nullptr);
  // Else libcurl puts the first store that it saw in place of ours, for a day.
  curl_easy_setopt(easy, CURLOPT_CA_CACHE_TIMEOUT, 0L);
  curl_easy_setopt(easy, CURLOPT_SSL_CTX_FUNCTION, &transfer::on_tls_context);
  curl_easy_setopt(easy, CURLOPT_SSL_CTX_DATA, this);
  curl_easy_setopt(easy, CURLOPT_OPENSOCKETFUNCTION, &transfer::on_open_socket);
  curl_easy_setopt(easy, CURLOPT_OPENSOCKETDATA, this);
  curl_easy_setopt(easy, CURLOPT_CLOSESOCKETFUNCTION, &transfer::on_close_socket);
  curl_easy_setopt(easy, CURLOPT_CLOSESOCKETDATA, this);
  curl_easy_setopt(easy, CURLOPT_HEADERFUNCTION, &transfer::on_header);
  curl_easy_setopt(easy, CURLOPT_HEADERDATA, this);
  curl_easy_setopt(easy, CURLOPT_WRITEFUNCTION, &transfer::on_body);
  return curl_easy_setopt(easy, CURLOPT_WRITEDATA, this) == CURLE_OK;
}

void transfer::set_method(const transfer_spec& spec) {
  using enum http_method;
  auto* const easy = easy_.get();
  is_head_ = spec.method == head;
  curl_easy_setopt(easy, CURLOPT_HTTPGET, 1L);
  curl_easy_setopt(easy, CURLOPT_NOBODY, is_head_ ? 1L : 0L);
  curl_easy_setopt(easy, CURLOPT_CUSTOMREQUEST, std::string(name_of(spec.method)).c_str());
  if (is_head_ ||
      (spec.body.empty() && spec.method != post && spec.method != put && spec.method != patch))
    return;
  curl_easy_setopt(easy, CURLOPT_POSTFIELDS, spec.body.empty() ? "" : spec.body.data());
  curl_easy_setopt(easy, CURLOPT_POSTFIELDSIZE, static_cast<long>(spec.body.size()));
}

/// `Name:` takes one of libcurl's own away, and `Name;` is an empty one (CURLOPT_HTTPHEADER).
bool transfer::set_headers(std::string_view lines) {
  request_headers_.reset();
  for (const auto line : lines_of(lines)) {
    std::string text(line);
    if (text.find(':') == text.size() - 1) text.back() = ';';
    if (!append(request_headers_, text)) return false;
  }
  return append(request_headers_, "Expect:") && append(request_headers_, "Content-Type:") &&
         curl_easy_setopt(easy_.get(), CURLOPT_HTTPHEADER, request_headers_.get()) == CURLE_OK;
}

void transfer::set_way(const transfer_spec& spec) {
  auto* const easy = easy_.get();
  is_http2_ = spec.is_http2;
  const long version = !is_http2_    ? CURL_HTTP_VERSION_1_1
                       : spec.is_tls ? CURL_HTTP_VERSION_2TLS
                                     : CURL_HTTP_VERSION_2_PRIOR_KNOWLEDGE;
  curl_easy_setopt(easy, CURLOPT_HTTP_VERSION, version);
  // tls_trust verifies all the same.
  curl_easy_setopt(easy, CURLOPT_SSL_VERIFYPEER, spec.is_tolerant ? 0L : 1L);
  curl_easy_setopt(easy, CURLOPT_SSL_VERIFYHOST, spec.is_tolerant ? 0L : 2L);
  curl_blob pem{const_cast<char*>(spec.client_certificate.data()), spec.client_certificate.size(),
                CURL_BLOB_NOCOPY};
  curl_easy_setopt(easy, CURLOPT_SSLCERT_BLOB, pem.len > 0 ? &pem : nullptr);
  curl_easy_setopt(easy, CURLOPT_SSLKEY_BLOB, pem.len > 0 ? &pem : nullptr);

  has_proxy_ = !spec.proxy_scheme.empty();
  std::string proxy;  // Empty: not even the environment's.
  if (has_proxy_)
    proxy.append(spec.proxy_scheme)
        .append("://" + in_url_form(spec.addresses.back()) + ':' + std::to_string(spec.port));
  curl_easy_setopt(easy, CURLOPT_PROXY, proxy.c_str());
  // The handle has served other monitors, and in libcurl 8.14 a null CURLOPT_PROXYUSERPWD keeps
  // their login (curl, commit 88c7e16cce).
  curl_easy_setopt(easy, CURLOPT_PROXYUSERNAME, nullptr);
  curl_easy_setopt(easy, CURLOPT_PROXYPASSWORD, nullptr);
  if (!spec.proxy_login.empty())
    curl_easy_setopt(easy, CURLOPT_PROXYUSERPWD, std::string(spec.proxy_login).c_str());
}

bool transfer::set_addresses(const transfer_spec& spec, const std::string& pin_name,
                             const std::vector<std::string>& stale_pins) {
  connect_to_.reset();
  resolve_.reset();
  pin_.clear();
  for (const auto& stale : stale_pins) {
    if (!append(resolve_, '-' + stale)) return false;
  }
  if (!spec.proxy_scheme.empty()) return true;
  if (spec.addresses.size() == 1) {
    return append(connect_to_, "::" + in_url_form(spec.addresses[0]) + ':');
  }
  pin_ = pin_name + ':' + std::to_string(spec.port);
  auto entry = pin_ + ':';
  for (const auto& address : spec.addresses) {
    if (entry.back() != ':') entry += ',';
    entry += in_url_form(address);
  }
  return append(connect_to_, "::" + pin_name + ':') && append(resolve_, entry);
}

/// Those alone, whatever an earlier request left in the handle.
bool transfer::set_cookies(const std::vector<std::string>& cookies) {
  curl_easy_setopt(easy_.get(), CURLOPT_COOKIELIST, "ALL");
  return std::ranges::all_of(cookies, [this](const std::string& one) {
    return curl_easy_setopt(easy_.get(), CURLOPT_COOKIELIST, one.c_str()) == CURLE_OK;
  });
}

std::vector<std::string> transfer::cookies() const {
  curl_slist* found = nullptr;
  curl_easy_getinfo(easy_.get(), CURLINFO_COOKIELIST, &found);
  const string_list owned(found);
  std::vector<std::string> all;
  for (; found != nullptr; found = found->next)
    all.emplace_back(found->data);
  return all;
}

bool transfer::prepare(const transfer_spec& spec, const std::string& pin_name,
                       const std::vector<std::string>& stale_pins, client& owner) {
  owner_ = &owner;
  policy_ = spec.policy;
  accepted_statuses_ = spec.accepted_statuses;
  has_begun_ = is_head_read_ = is_endless_ = false;
  header_bytes_ = body_bytes_ = 0;
  error_text_[0] = '\0';
  observed_ = {};
  observed_.is_tls = spec.is_tls;
  observed_.certificate.host = spec.host;
  observed_.certificate.is_tolerant = spec.is_tolerant;
  observed_.marks.begun = std::chrono::steady_clock::now();
  body_bytes_max_ = spec.body_bytes_max;
  reader_ = spec.reader;
  if (!set_addresses(spec, pin_name, stale_pins) || !set_cookies(spec.cookies) ||
      !set_headers(spec.headers))
    return false;
  auto* const easy = easy_.get();
  set_method(spec);
  set_way(spec);
  curl_easy_setopt(easy, CURLOPT_TIMEOUT_MS,
                   static_cast<long>((spec.time_left + libcurl_time_reserve).count()));
  curl_easy_setopt(easy, CURLOPT_CONNECTTIMEOUT_MS,
                   static_cast<long>(spec.time_to_connect.count()));
  curl_easy_setopt(easy, CURLOPT_CONNECT_TO, connect_to_.get());
  curl_easy_setopt(easy, CURLOPT_RESOLVE, resolve_.get());
  return curl_easy_setopt(easy, CURLOPT_URL, spec.url.c_str()) == CURLE_OK;
}

transfer_facts transfer::facts(CURLcode code) const {
  auto* const easy = easy_.get();
  auto facts = observed_;
  facts.curl_code = code;
  facts.error_text = error_text_.data();
  if (code == CURLE_OPERATION_TIMEDOUT && !has_begun_) return facts;
  // libcurl keeps that of an earlier request in the handle.
  if (facts.os_errno == 0 && code == CURLE_COULDNT_CONNECT) {
    long os_errno = 0;
    curl_easy_getinfo(easy, CURLINFO_OS_ERRNO, &os_errno);
    facts.os_errno = static_cast<int>(os_errno);
  }
  long status = 0;
  curl_easy_getinfo(easy, CURLINFO_RESPONSE_CODE, &status);
  facts.status = static_cast<uint16_t>(status);
  facts.is_connected = is_past(easy, CURLINFO_CONNECT_TIME_T);
  facts.is_handshaken = is_past(easy, CURLINFO_APPCONNECT_TIME_T);
  facts.is_requested = is_past(easy, CURLINFO_PRETRANSFER_TIME_T);
  facts.is_answered = header_bytes_ > 0 || is_past(easy, CURLINFO_STARTTRANSFER_TIME_T);
  curl_header* location = nullptr;
  if (status >= 300 && status < 400 &&
      curl_easy_header(easy, "Location", 0, CURLH_HEADER, -1, &location) == CURLHE_OK) {
    facts.location = location->value;
    facts.cookies = cookies();
  }
  // The status decides where a body without a stated length has not ended, as it need not (RFC
  // 9112, 6.3), and where libcurl objects to a header's line that browsers pass over.
  if ((code == CURLE_OPERATION_TIMEDOUT && is_head_read_ && length_of(easy) < 0) ||
      (code == CURLE_WEIRD_SERVER_REPLY && status >= 200)) {
    facts.curl_code = CURLE_OK;
  }
  // Before 8.0.0 libcurl takes an HTTP/2 answer that was cut short for a whole one (its commit
  // 48cd032623).
  if (code == CURLE_OK && is_http2_ && !is_head_ && status != 304 &&
      length_of(easy) > static_cast<curl_off_t>(body_bytes_))
    facts.curl_code = CURLE_PARTIAL_FILE;
  add_marks(facts);
  facts.is_proxy_failed = has_proxy_ && is_proxy_failed(facts);
  return facts;
}

void transfer::add_marks(transfer_facts& to) const {
  const auto moment_of = [&](CURLINFO which) {
    curl_off_t microseconds = 0;
    curl_easy_getinfo(easy_.get(), which, &microseconds);
    return *to.marks.begun + std::chrono::microseconds(microseconds);
  };
  if (to.is_connected && !to.marks.connected)
    to.marks.connected = moment_of(CURLINFO_CONNECT_TIME_T);
  if (to.is_handshaken) to.marks.secured = moment_of(CURLINFO_APPCONNECT_TIME_T);
}

bool transfer::is_proxy_failed(const transfer_facts& facts) const {
  long status = 0;
  curl_easy_getinfo(easy_.get(), CURLINFO_HTTP_CONNECTCODE, &status);
  return status >= 300 || facts.curl_code == CURLE_PROXY;
}

curl_socket_t transfer::on_open_socket(void* self, curlsocktype /*purpose*/,
                                       curl_sockaddr* address) {
  auto& owner = *static_cast<transfer*>(self);
  owner.has_begun_ = true;
  owner.observed_.is_ipv6 = address->family == AF_INET6;
  const auto target = address_of(*address);
  const auto refusal = target ? owner.policy_->refusal(*target) : std::string_view("no IP address");
  if (refusal) {
    owner.observed_.refused_address = target ? target->str() : "";
    owner.observed_.refusal = *refusal;
    return CURL_SOCKET_BAD;
  }
  const int fd =
      socket(address->family, address->socktype | SOCK_NONBLOCK | SOCK_CLOEXEC, address->protocol);
  if (fd < 0) {
    owner.observed_.os_errno = errno;
    return CURL_SOCKET_BAD;
  }
  // No TIME_WAIT: see farewells.
  const linger at_once{1, 0};
  setsockopt(fd, SOL_SOCKET, SO_LINGER, &at_once, sizeof at_once);
  return fd;
}

CURLcode transfer::on_tls_context(CURL* /*easy*/, void* context, void* self) {
  auto& owner = *static_cast<transfer*>(self);
  owner.observed_.marks.connected = owner.observed_.marks.securing =
      std::chrono::steady_clock::now();
  const bool is_attached =
      owner.trust_.attach(static_cast<SSL_CTX*>(context), owner.observed_.certificate);
  return is_attached ? CURLE_OK : CURLE_OUT_OF_MEMORY;
}

int transfer::on_close_socket(void* self, curl_socket_t fd) {
  auto& owner = *static_cast<transfer*>(self);
  if (owner.header_bytes_ == 0 || owner.is_endless_) return close(fd);
  if (owner.is_http2_) shutdown(fd, SHUT_WR);  // It has no `Connection: close`.
  owner.leaving_.take(fd);
  return 0;
}

/// Whether anything about the target depends on what follows the head that was just read.
bool transfer::is_body_wanted() {
  long status = 0;
  curl_easy_getinfo(easy_.get(), CURLINFO_RESPONSE_CODE, &status);
  if (status < 200) return true;  // Another head.
  is_head_read_ = true;
  const char* type = nullptr;
  curl_easy_getinfo(easy_.get(), CURLINFO_CONTENT_TYPE, &type);
  is_endless_ =
      reader_ == nullptr && type != nullptr && is_stream(type) && length_of(easy_.get()) < 0;
  return !is_endless_ && accepts(accepted_statuses_, static_cast<uint16_t>(status));
}

size_t transfer::on_header(char* bytes, size_t size, size_t count, void* self) {
  auto& owner = *static_cast<transfer*>(self);
  const auto length = size * count;
  if (owner.header_bytes_ == 0) owner.observed_.marks.answered = std::chrono::steady_clock::now();
  if (owner.reader_ != nullptr) {
    const auto [name, value] = split_header({bytes, length});
    owner.reader_->on_header(name, value);
  }
  owner.header_bytes_ += length;
  if (owner.header_bytes_ > header_bytes_max) {
    owner.observed_.is_header_cut = true;
    return 0;
  }
  const bool is_end = length > 0 && (bytes[0] == '\r' || bytes[0] == '\n');
  if (!is_end || owner.is_head_read_ || owner.is_body_wanted()) return length;
  owner.observed_.is_body_cut = true;
  return 0;
}

size_t transfer::on_body(char* bytes, size_t size, size_t count, void* self) {
  auto& owner = *static_cast<transfer*>(self);
  owner.body_bytes_ += size * count;
  const bool wants_more = owner.reader_ == nullptr || owner.reader_->on_body({bytes, size * count});
  owner.is_endless_ = owner.body_bytes_ > owner.body_bytes_max_;
  if (wants_more && !owner.is_endless_) return size * count;
  owner.observed_.is_body_cut = true;
  return 0;
}

}  // namespace statushive::checks
