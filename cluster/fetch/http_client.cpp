#include "cluster/fetch/http_client.hpp"

#include <array>
#include <charconv>
#include <cstdlib>

#include <curl/curl.h>

#include "proto/vocabulary/network.hpp"
#include "proto/vocabulary/text.hpp"

namespace statushive::fetch {
namespace {

using handle = std::unique_ptr<CURL, decltype(&curl_easy_cleanup)>;

/// Adds headers to a list that goes with the object.
class header_list {
 public:
  header_list() = default;
  ~header_list() { curl_slist_free_all(list_); }
  header_list(const header_list&) = delete;
  header_list& operator=(const header_list&) = delete;

  void add(const std::string& line) {
    auto* longer = curl_slist_append(list_, line.c_str());
    if (longer == nullptr) std::abort();  // Out of memory.
    list_ = longer;
  }
  [[nodiscard]] curl_slist* get() const { return list_; }

 private:
  curl_slist* list_ = nullptr;
};

bool is_success(long status) {
  return status >= 200 && status <= 299;
}

/// One request under way: where its answer goes, and what libcurl cannot say of its end.
struct exchange {
  CURL* curl;
  const http_request& request;
  const http_limits& bounds;
  std::string body = {};
  std::optional<error> refusal = {};  ///< The sink's.
  curl_off_t moved = 0;               ///< Bytes in both directions.
  std::chrono::steady_clock::time_point moved_at = std::chrono::steady_clock::now();
  std::array<char, CURL_ERROR_SIZE> why{};

  [[nodiscard]] long status() const {
    long code = 0;
    curl_easy_getinfo(curl, CURLINFO_RESPONSE_CODE, &code);
    return code;
  }
  [[nodiscard]] bool is_sunk() const { return request.sink && is_success(status()); }
};

/// libcurl takes any other number than that of the bytes for a failure.
size_t take_body(char* data, size_t size, size_t count, void* to) {
  auto& under_way = *static_cast<exchange*>(to);
  const auto length = size * count;
  if (under_way.is_sunk()) {
    const auto taken = under_way.request.sink({data, length});
    if (!taken) under_way.refusal = taken.failure();
    return taken ? length : 0;
  }
  if (under_way.body.size() + length > under_way.bounds.answer_bytes_max) return 0;
  under_way.body.append(data, length);
  return length;
}

/// Not 0, which ends the request, when nothing has moved for too long. What a sink took moves only
/// now, so that its own time does not count.
int watch_stall(void* of, curl_off_t, curl_off_t received, curl_off_t, curl_off_t sent) {
  auto& under_way = *static_cast<exchange*>(of);
  const auto now = std::chrono::steady_clock::now();
  if (received + sent != under_way.moved) {
    under_way.moved = received + sent;
    under_way.moved_at = now;
  }
  return now - under_way.moved_at > under_way.bounds.stall_timeout ? 1 : 0;
}

/// Whether the end of the body was told apart from the end of the connection (RFC 9112, 6.3).
/// Otherwise a proxy may have made a whole answer of one that broke off.
bool has_marked_end(CURL* curl, long status) {
  constexpr long no_content = 204;
  if (status == no_content) return true;
  curl_header* found = nullptr;
  const auto has = [&](const char* name) {
    return curl_easy_header(curl, name, 0, CURLH_HEADER, -1, &found) == CURLHE_OK;
  };
  return has("Content-Length") || has("Transfer-Encoding");
}

std::map<std::string, std::string> answered_headers(CURL* curl) {
  std::map<std::string, std::string> all;
  for (curl_header* one = nullptr;
       (one = curl_easy_nextheader(curl, CURLH_HEADER, -1, one)) != nullptr;)
    all.emplace(ascii_lower(one->name), one->value);
  return all;
}

/// In seconds. Newer versions of libcurl cut the wait to six hours (lib/http.c), so libcurl is asked
/// only about a date.
curl_off_t retry_after_of(CURL* curl) {
  curl_off_t seconds = 0;
  curl_header* header = nullptr;
  if (curl_easy_header(curl, "Retry-After", 0, CURLH_HEADER, -1, &header) != CURLHE_OK) return 0;
  const std::string_view text = header->value;
  const auto* const end = text.data() + text.size();
  if (std::from_chars(text.data(), end, seconds).ptr != end)
    curl_easy_getinfo(curl, CURLINFO_RETRY_AFTER, &seconds);
  return seconds;
}

/// A wait that somebody would keep to; libcurl has 0 for none.
std::optional<std::chrono::seconds> sane_wait(curl_off_t seconds) {
  if (seconds <= 0 || seconds > std::chrono::seconds(std::chrono::days(1)).count()) return {};
  return std::chrono::seconds(seconds);
}

/// Whether any of the request was sent, so that it may have been served, whatever broke later.
bool was_sent(CURL* curl) {
  long bytes = 0;
  curl_easy_getinfo(curl, CURLINFO_REQUEST_SIZE, &bytes);
  return bytes > 0;
}

/// libcurl leaves these variables to whoever calls it; curl(1) and OpenSSL know them.
void name_authorities(CURL* curl) {
  for (const auto& [variable, option] :
       {std::pair{"SSL_CERT_FILE", CURLOPT_CAINFO}, std::pair{"SSL_CERT_DIR", CURLOPT_CAPATH}}) {
    const char* path = std::getenv(variable);
    if (path != nullptr && *path != '\0') curl_easy_setopt(curl, option, path);
  }
}

constexpr const char* uncertain = "it may have been done all the same: look before repeating it";

class curl_client final : public http_client {
 public:
  explicit curl_client(const http_limits& bounds)
      : bounds_(bounds), curl_(nullptr, curl_easy_cleanup) {
    curl_global_init(CURL_GLOBAL_DEFAULT);
    curl_.reset(curl_easy_init());
    if (!curl_) std::abort();  // Out of memory.
  }
  ~curl_client() override {
    curl_.reset();
    curl_global_cleanup();
  }

  result<http_answer> send(const http_request& request) override {
    const auto headers = headers_of(request);
    exchange under_way{.curl = curl_.get(), .request = request, .bounds = bounds_};
    prepare(under_way, *headers);
    const auto code = curl_easy_perform(curl_.get());
    if (code != CURLE_OK) return failure(under_way, code);
    const auto status = under_way.status();
    // libcurl 7.88 takes a head that breaks off for an answer without a body.
    const bool is_doubtful = under_way.is_sunk() || under_way.body.empty();
    if (is_doubtful && !has_marked_end(curl_.get(), status)) {
      return broken(request, "whether it brought the whole answer cannot be told");
    }
    return http_answer{static_cast<int>(status), std::move(under_way.body),
                       sane_wait(retry_after_of(curl_.get())), answered_headers(curl_.get())};
  }

 private:
  static std::unique_ptr<header_list> headers_of(const http_request& request) {
    auto headers = std::make_unique<header_list>();
    headers->add(request.sink ? "Accept: */*" : "Accept: application/json");
    // Without a body there is no type, either; libcurl would claim one of its own.
    headers->add(request.body.empty() ? "Content-Type:" : "Content-Type: " + request.content_type);
    if (!request.basic_login.empty()) headers->add("Authorization: Basic " + request.basic_login);
    if (!request.bearer_token.empty()) {
      headers->add("Authorization: Bearer " + request.bearer_token);
    }
    if (!request.anon_key.empty()) headers->add("apikey: " + request.anon_key);
    if (!request.idempotency_key.empty()) {
      headers->add("Idempotency-Key: " + request.idempotency_key);
    }
    return headers;
  }

  void prepare(exchange& under_way, const header_list& headers) {
    auto* curl = curl_.get();
    const auto& request = under_way.request;
    curl_easy_reset(curl);
    curl_easy_setopt(curl, CURLOPT_URL, request.url.c_str());
    curl_easy_setopt(curl, CURLOPT_PROTOCOLS_STR, "http,https");
    // Before 8.0.0 libcurl takes an HTTP/2 stream that was reset for a whole answer (curl 48cd032).
    curl_easy_setopt(curl, CURLOPT_HTTP_VERSION, static_cast<long>(CURL_HTTP_VERSION_1_1));
    name_authorities(curl);
    curl_easy_setopt(curl, CURLOPT_CUSTOMREQUEST, request.method.c_str());
    // A POST says that it has no body, too: `Content-Length: 0`.
    if (!request.body.empty() || request.method == "POST") {
      curl_easy_setopt(curl, CURLOPT_POSTFIELDSIZE_LARGE,
                       static_cast<curl_off_t>(request.body.size()));
      curl_easy_setopt(curl, CURLOPT_COPYPOSTFIELDS, request.body.c_str());
    }
    curl_easy_setopt(curl, CURLOPT_HTTPHEADER, headers.get());
    curl_easy_setopt(curl, CURLOPT_USERAGENT, "StatusHive/" STATUSHIVE_VERSION);
    curl_easy_setopt(curl, CURLOPT_NOSIGNAL, 1L);
    curl_easy_setopt(curl, CURLOPT_WRITEFUNCTION, take_body);
    curl_easy_setopt(curl, CURLOPT_WRITEDATA, &under_way);
    curl_easy_setopt(curl, CURLOPT_ERRORBUFFER, under_way.why.data());
    curl_easy_setopt(curl, CURLOPT_CONNECTTIMEOUT_MS,
                     static_cast<long>(bounds_.connect_timeout.count()));
    bound_time(under_way);
    // A proxy for the outside world has no way to this machine's own addresses.
    if (const auto target = parse_url(request.url); target && is_loopback(*target))
      curl_easy_setopt(curl, CURLOPT_PROXY, "");
  }

  void bound_time(exchange& under_way) {
    auto* curl = curl_.get();
    if (!under_way.request.sink) {
      curl_easy_setopt(curl, CURLOPT_TIMEOUT_MS, static_cast<long>(bounds_.timeout.count()));
      return;
    }
    curl_easy_setopt(curl, CURLOPT_NOPROGRESS, 0L);
    curl_easy_setopt(curl, CURLOPT_XFERINFOFUNCTION, watch_stall);
    curl_easy_setopt(curl, CURLOPT_XFERINFODATA, &under_way);
  }

  static error broken(const http_request& request, const std::string& why) {
    auto lost = error(errc::unavailable, "broken_connection", "the connection broke (" + why + ")");
    return request.method == "GET" ? lost : std::move(lost).hinting(uncertain);
  }

  static error late(const http_request& request, const std::string& why) {
    auto lost = error(errc::deadline_exceeded, "timeout", "no answer in time (" + why + ")");
    return request.method == "GET" ? lost : std::move(lost).hinting(uncertain);
  }

  static error failure(const exchange& under_way, CURLcode code) {
    const auto& request = under_way.request;
    if (under_way.refusal) return *under_way.refusal;
    if (code == CURLE_ABORTED_BY_CALLBACK) {
      return late(request, "not a byte for " +
                               std::to_string(under_way.bounds.stall_timeout.count()) + " ms");
    }
    const std::string why =
        under_way.why.front() != '\0' ? under_way.why.data() : curl_easy_strerror(code);
    if (code == CURLE_WRITE_ERROR) {
      return {errc::internal, "bad_answer", "the answer of " + request.url + " is too large"};
    }
    if (code == CURLE_OPERATION_TIMEDOUT) return late(request, why);
    if (code == CURLE_PEER_FAILED_VERIFICATION || code == CURLE_SSL_CACERT_BADFILE) {
      return error(errc::unavailable, "untrusted_certificate",
                   "the server's certificate is not trusted (" + why + ")")
          .hinting("SSL_CERT_FILE=FILE names the authority, where it is one of your own");
    }
    if (was_sent(under_way.curl)) return broken(request, why);
    return error(errc::unavailable, "no_connection", "no connection (" + why + ")")
        .hinting("is a node running there? --server URL or STATUSHIVE_SERVER names another one");
  }

  const http_limits bounds_;
  handle curl_;
};

}  // namespace

std::unique_ptr<http_client> make_http_client(const http_limits& bounds) {
  return std::make_unique<curl_client>(bounds);
}

}  // namespace statushive::fetch
