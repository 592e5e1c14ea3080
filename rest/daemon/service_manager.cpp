#include "rest/daemon/service_manager.hpp"

#include <cstddef>

#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

namespace statushive::rest {

service_manager::service_manager(const std::optional<std::string>& socket)
    : socket_(socket.value_or("")) {
  if (socket_.size() > sizeof sockaddr_un::sun_path) socket_.clear();
  if (socket_.starts_with('@')) socket_.front() = '\0';
}

void service_manager::tell(std::string_view state) const {
  if (!is_listening()) return;
  sockaddr_un to{};
  to.sun_family = AF_UNIX;
  const auto size = offsetof(sockaddr_un, sun_path) + socket_.copy(to.sun_path, sizeof to.sun_path);
  const int fd = ::socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0);
  if (fd < 0) return;
  ::sendto(fd, state.data(), state.size(), MSG_DONTWAIT | MSG_NOSIGNAL,
           reinterpret_cast<const sockaddr*>(&to), static_cast<socklen_t>(size));
  ::close(fd);
}

}  // namespace statushive::rest
