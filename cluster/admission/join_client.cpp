#include "cluster/admission/join_client.hpp"

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <future>
#include <memory>
#include <optional>
#include <thread>
#include <utility>
#include <vector>

#include <netdb.h>
#include <openssl/err.h>
#include <openssl/ssl.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include "cluster/certificates/node_credentials.hpp"
#include "cluster/certificates/openssl_objects.hpp"
#include "cluster/link/frame.hpp"
#include "cluster/link/greeting.hpp"
#include "cluster/link/tls_stream.hpp"

namespace statushive::cluster {
namespace {

using std::chrono::milliseconds;

constexpr size_t addresses_max = 16;
constexpr milliseconds cancel_look{100};

error unreachable(const std::string& why) {
  return {errc::unavailable, "member_unreachable", why};
}

/// Decides within the handshake whether the other end is a member of the wanted cluster.
struct member_check {
  std::string fingerprint;
  timestamp now;
  std::optional<error> refusal;

  void look(X509_STORE_CTX* shown) {
    const auto* const own = X509_STORE_CTX_get0_cert(shown);
    const auto* const chain = X509_STORE_CTX_get0_untrusted(shown);
    for (int i = 0; i < sk_X509_num(chain); ++i) {
      const auto authority = bytes_of(sk_X509_value(chain, i));
      if (fingerprint_of(authority) != fingerprint) continue;
      const auto trusted = vouches(authority, bytes_of(own), now);
      refusal.reset();
      if (!trusted) refusal = refused(trusted.failure().message());
      return;
    }
    refusal = refused("it is not of the cluster that the join token is for");
  }

  static error refused(const std::string& why) {
    return {errc::permission_denied, "wrong_cluster", why};
  }
};

int check_member(X509_STORE_CTX* shown, void* check) {
  auto& decides = *static_cast<member_check*>(check);
  decides.look(shown);
  X509_STORE_CTX_set_error(shown, decides.refusal ? X509_V_ERR_CERT_REJECTED : X509_V_OK);
  return decides.refusal ? 0 : 1;
}

/// `check` outlives the context; null takes any certificate.
result<tls_context> make_guest_context(member_check* check) {
  ERR_clear_error();
  tls_context context(SSL_CTX_new(TLS_client_method()), SSL_CTX_free);
  const auto protocols = static_cast<char>(guest_protocol.size()) + std::string(guest_protocol);
  if (context == nullptr || SSL_CTX_set_min_proto_version(context.get(), TLS1_3_VERSION) != 1 ||
      SSL_CTX_set_alpn_protos(context.get(),
                              reinterpret_cast<const unsigned char*>(protocols.data()),
                              static_cast<unsigned>(protocols.size())) != 0) {
    return openssl_failure("the TLS context");
  }
  if (check == nullptr) return context;
  SSL_CTX_set_verify(context.get(), SSL_VERIFY_PEER, nullptr);
  SSL_CTX_set_cert_verify_callback(context.get(), check_member, check);
  return context;
}

/// A TCP connection whose every call ends by a deadline. Errors: `member_unreachable`.
class timed_socket {
 public:
  /// `is_cancelled` may be null.
  timed_socket(const clock& time, steady_time deadline, const std::atomic<bool>* is_cancelled)
      : time_(time), deadline_(deadline), is_cancelled_(is_cancelled) {}
  ~timed_socket() {
    if (fd_ >= 0) ::close(fd_);
  }
  timed_socket(const timed_socket&) = delete;
  timed_socket& operator=(const timed_socket&) = delete;

  result<void> connect(const addrinfo& to) {
    fd_ = ::socket(to.ai_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    if (fd_ < 0) return unreachable(std::strerror(errno));
    if (::connect(fd_, to.ai_addr, to.ai_addrlen) == 0) return {};
    if (errno != EINPROGRESS) return unreachable(std::strerror(errno));
    if (auto ready = wait(POLLOUT); !ready) return ready;
    int cause = 0;
    socklen_t size = sizeof cause;
    ::getsockopt(fd_, SOL_SOCKET, SO_ERROR, &cause, &size);
    if (cause != 0) return unreachable(std::strerror(cause));
    return {};
  }

  result<void> send(std::string_view bytes) {
    while (!bytes.empty()) {
      const auto sent = ::send(fd_, bytes.data(), bytes.size(), MSG_NOSIGNAL);
      if (sent >= 0) {
        bytes.remove_prefix(static_cast<size_t>(sent));
      } else if (errno == EAGAIN) {
        if (auto ready = wait(POLLOUT); !ready) return ready;
      } else if (errno != EINTR) {
        return unreachable(std::strerror(errno));
      }
    }
    return {};
  }

  /// At least one byte.
  result<std::string_view> receive() {
    for (;;) {
      const auto got = ::recv(fd_, block_.data(), block_.size(), 0);
      if (got > 0) return std::string_view(block_.data(), static_cast<size_t>(got));
      if (got == 0) return unreachable("it closed the connection");
      if (errno == EAGAIN) {
        if (auto ready = wait(POLLIN); !ready) return ready.failure();
      } else if (errno != EINTR) {
        return unreachable(std::strerror(errno));
      }
    }
  }

 private:
  result<void> wait(short what) const {
    for (;;) {
      const auto left = std::chrono::ceil<milliseconds>(deadline_ - time_.steady_now()).count();
      if (left <= 0) return unreachable("it did not answer in time");
      if (is_cancelled_ != nullptr && *is_cancelled_) return unreachable("this node is stopping");
      pollfd ready{fd_, what, 0};
      const int count =
          ::poll(&ready, 1, static_cast<int>(std::min<int64_t>(left, cancel_look.count())));
      if (count > 0) return {};
      if (count < 0 && errno != EINTR) return unreachable(std::strerror(errno));
    }
  }

  const clock& time_;
  const steady_time deadline_;
  const std::atomic<bool>* const is_cancelled_;
  int fd_ = -1;
  std::array<char, 16'384> block_{};
};

/// The body of the answer's frame, once all of it is there.
result<std::optional<std::string>> read_answer(std::string_view received) {
  const auto header = read_header(received);
  if (!header) return unreachable("it does not speak this protocol");
  if (!*header) return std::optional<std::string>();
  const auto& [length, kind, stream, flags] = **header;
  const bool is_bye = kind == frame_kind::bye;
  if (length > guest_answer_max || (!is_bye && kind != frame_kind::guest_answer)) {
    return unreachable("it does not speak this protocol");
  }
  received.remove_prefix(frame_header::size);
  if (received.size() < length) return std::optional<std::string>();
  if (!is_bye) return std::optional(std::string(received.substr(0, length)));
  const auto last_words = decode_farewell(received.substr(0, length));
  return unreachable(last_words ? last_words->text : "it refused the connection");
}

/// What a guest says, and to whom. All references outlive it.
struct guest_errand {
  member_check* check;  ///< Null: to anybody.
  std::function<std::string(const tls_stream&)> frame;
  const std::atomic<bool>* is_cancelled;
};

result<std::string> converse(timed_socket& socket, const tls_context& context,
                             const guest_errand& errand) {
  tls_stream tls(context, tls_stream::side::dials, std::numeric_limits<uint64_t>::max());
  std::vector<char> out;
  std::string received;
  bool has_asked = false;
  for (;;) {
    out.clear();
    tls.take_output(out);
    if (auto sent = socket.send({out.data(), out.size()}); !sent) return sent.failure();
    const auto bytes = socket.receive();
    if (!bytes) return bytes.failure();
    const bool is_alive = tls.read(*bytes, received);
    if (errand.check != nullptr && errand.check->refusal) return *errand.check->refusal;
    const auto answer = read_answer(received);
    if (!answer) return answer.failure();
    if (*answer) return **answer;
    if (!is_alive) return unreachable(tls.failure());
    if (!has_asked && tls.is_established()) {
      if (!tls.write(errand.frame(tls))) {
        return unreachable(tls.failure());
      }
      has_asked = true;
    }
  }
}

using address_list = std::unique_ptr<addrinfo, decltype(&::freeaddrinfo)>;

result<address_list> resolve(const endpoint& name) {
  addrinfo wanted{};
  wanted.ai_socktype = SOCK_STREAM;
  wanted.ai_flags = AI_NUMERICSERV;
  addrinfo* found = nullptr;
  const int failure =
      ::getaddrinfo(name.host.c_str(), std::to_string(name.port).c_str(), &wanted, &found);
  if (failure != 0) return unreachable(name.host + ": " + ::gai_strerror(failure));
  return address_list(found, ::freeaddrinfo);
}

/// The system's resolver cannot be interrupted, so a thread is left behind in it.
result<address_list> resolve(const endpoint& name, const std::atomic<bool>& is_cancelled) {
  if (ip_address::parse(name.host)) return resolve(name);
  std::packaged_task<result<address_list>()> lookup([name] { return resolve(name); });
  auto found = lookup.get_future();
  std::thread(std::move(lookup)).detach();
  while (found.wait_for(cancel_look) != std::future_status::ready) {
    if (is_cancelled) return unreachable("this node is stopping");
  }
  return found.get();
}

result<std::string> ask_each(const address_list& found, const guest_errand& errand,
                             steady_time deadline, const clock& time) {
  const auto context = make_guest_context(errand.check);
  if (!context) return context.failure();

  std::vector<const addrinfo*> addresses;
  for (const auto* one = found.get(); one != nullptr && addresses.size() < addresses_max;
       one = one->ai_next) {
    addresses.push_back(one);
  }
  auto outcome = result<std::string>(unreachable("it has no address"));
  for (size_t i = 0; i < addresses.size(); ++i) {
    // Each gets its part of what is left, so that one that swallows packets does not hide the next.
    const auto now = time.steady_now();
    const auto part = (deadline - now) / static_cast<int64_t>(addresses.size() - i);
    timed_socket socket(time, now + part, errand.is_cancelled);
    const auto connected = socket.connect(*addresses[i]);
    outcome = connected ? converse(socket, *context, errand)
                        : result<std::string>(connected.failure());
    if (outcome || outcome.failure().code() != errc::unavailable) return outcome;
  }
  return outcome;
}

}  // namespace

result<std::string> ask_as_guest(const join_target& whom, std::string_view request,
                                 milliseconds patience, const clock& time) {
  const auto deadline = time.steady_now() + patience;
  const auto found = resolve(whom.address);
  if (!found) return found.failure();
  member_check check{whom.fingerprint, time.now(), {}};
  const auto frame = [&](const tls_stream&) {
    return make_frame(frame_kind::guest_request, request);
  };
  return ask_each(*found, {&check, frame, nullptr}, deadline, time);
}

result<std::string> ask_as_peer(const endpoint& address, const bound_request& request,
                                milliseconds patience, const std::atomic<bool>& is_cancelled,
                                const clock& time) {
  const auto found = resolve(address, is_cancelled);
  if (!found) return found.failure();
  const auto frame = [&](const tls_stream& tls) {
    return make_frame(frame_kind::peer_request, request(tls.channel_binding()));
  };
  return ask_each(*found, {nullptr, frame, &is_cancelled}, time.steady_now() + patience, time);
}

}  // namespace statushive::cluster
