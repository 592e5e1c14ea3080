#include "rest/daemon/peer_options.hpp"

#include <cerrno>
#include <cstdlib>
#include <system_error>
#include <vector>

#include <fcntl.h>
#include <unistd.h>

#include "cluster/identity/base64url.hpp"
#include "proto/vocabulary/network.hpp"
#include "proto/vocabulary/text.hpp"

namespace statushive::rest {
namespace {

std::string_view first_label(std::string_view host) {
  return ip_address::parse(host) ? host : host.substr(0, host.find('.'));
}

}  // namespace

result<endpoint> find_own_peer(std::span<const endpoint> peers, std::string_view name) {
  const auto own = ascii_lower(name);
  std::vector<endpoint> exact;
  std::vector<endpoint> by_label;
  for (const auto& peer : peers) {
    if (peer.host == own) exact.push_back(peer);
    if (first_label(peer.host) == own || peer.host == first_label(own)) by_label.push_back(peer);
  }
  const auto& found = exact.empty() ? by_label : exact;
  if (found.size() == 1) return found.front();
  return error(errc::invalid_argument, "invalid_option",
               std::string(found.empty() ? "has no entry" : "has several entries") +
                   " for this node's name '" + std::string(name) +
                   "'; give --node-name as the list has it, or this node's address as --cluster");
}

bool forms_by_secret(const node_config& config) {
  return !config.peers.empty() ||
         (config.join && config.join_token.empty() && !config.cluster_secret.empty());
}

result<void> write_cluster_secret(const std::string& path, random_source& random) {
  constexpr size_t secret_bytes = 32;
  if (::access(path.c_str(), F_OK) == 0) return {};
  const auto text = to_base64url(random_bytes(secret_bytes, random)) + '\n';
  auto draft = path + ".XXXXXX";
  const int file = ::mkostemp(draft.data(), O_CLOEXEC);
  int cause = errno;
  if (file >= 0) {
    errno = ENOSPC;  // A short write sets none.
    // Unlike rename, link keeps the secret of whoever was faster.
    const bool is_written =
        ::write(file, text.data(), text.size()) == static_cast<ssize_t>(text.size()) &&
        ::fsync(file) == 0 && (::link(draft.c_str(), path.c_str()) == 0 || errno == EEXIST);
    cause = errno;
    ::close(file);
    ::unlink(draft.c_str());
    if (is_written) return {};
  }
  return error(errc::failed_precondition, "cannot_write_secret",
               "--write-cluster-secret: " + path +
                   " cannot be written: " + std::generic_category().message(cause))
      .hinting("name a file in a directory that exists and that this user may write to");
}

}  // namespace statushive::rest
