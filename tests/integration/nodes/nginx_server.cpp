#include "tests/integration/nodes/nginx_server.hpp"

#include <atomic>
#include <filesystem>
#include <fstream>
#include <stdexcept>

#include <arpa/inet.h>
#include <netinet/in.h>
#include <signal.h>
#include <sys/socket.h>
#include <unistd.h>

#include "tests/support/eventually.hpp"

namespace statushive::tests {
namespace {

constexpr std::chrono::seconds nginx_patience{15};

sockaddr_in socket_address(const std::string& host, int port) {
  sockaddr_in address{};
  address.sin_family = AF_INET;
  address.sin_port = htons(static_cast<uint16_t>(port));
  ::inet_pton(AF_INET, host.c_str(), &address.sin_addr);
  return address;
}

bool is_listening(const std::string& host, int port) {
  const int fd = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
  const auto address = socket_address(host, port);
  const bool connected =
      ::connect(fd, reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0;
  ::close(fd);
  return connected;
}

}  // namespace

int free_port() {
  // Below ip_local_port_range (ip(7)): of those the kernel may give the same to somebody else.
  static std::atomic<int> next = 11'000 + ::getpid() % 20'000;
  for (int port = next++; port < 32'768; port = next++) {
    const int fd = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    const auto address = socket_address("127.0.0.1", port);
    const bool bound = ::bind(fd, reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0;
    ::close(fd);
    if (bound) return port;
  }
  throw std::runtime_error("no free port");
}

nginx_server::nginx_server(std::string host) : host_(std::move(host)), port_(free_port()) {
  std::filesystem::create_directory(directory_ / "files");
  write_configuration();
}

void nginx_server::write_configuration() const {
  std::ofstream file(directory_ / "nginx.conf");
  file << "daemon off;\nmaster_process off;\npid " << (directory_ / "nginx.pid")
       << ";\nerror_log stderr;\n"
       << "events { worker_connections 1024; }\nhttp {\n  access_log off;\n";
  for (const auto* kind : {"client_body", "proxy", "fastcgi", "uwsgi", "scgi"}) {
    file << "  " << kind << "_temp_path " << (directory_ / kind) << ";\n";
  }
  file << "  server {\n    listen " << host_ << ':' << port_ << ";\n"
       << "    location = / { return 200 'hello'; }\n"
       << "    location = /status/204 { return 204; }\n"
       << "    location = /status/404 { return 404; }\n"
       << "    location = /status/500 { return 500; }\n"
       << "    location = /status/503 { return 503; }\n"
       << "    location /files/ { root " << directory_.path() << "; }\n"
       << "    location ~ ^/to/(.*)$ { return 302 /$1; }\n  }\n}\n";
}

std::string nginx_server::file(const std::string& name) const {
  return directory_ / "files" + '/' + name;
}

void nginx_server::start() {
  process_ = std::make_unique<child_process>(std::vector<std::string>{
      "/usr/sbin/nginx", "-p", directory_.path(), "-c", directory_ / "nginx.conf"});
  if (!eventually(nginx_patience, [&] { return is_listening(host_, port_); })) {
    throw std::runtime_error("nginx does not listen: " + process_->errors());
  }
}

void nginx_server::stop() {
  process_->send_signal(SIGTERM);
  if (!process_->wait(nginx_patience)) throw std::runtime_error("nginx does not stop");
  process_.reset();
}

}  // namespace statushive::tests
