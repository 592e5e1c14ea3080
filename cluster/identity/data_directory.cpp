#include "cluster/identity/data_directory.hpp"

#include <cassert>
#include <cerrno>
#include <charconv>
#include <cstring>
#include <filesystem>
#include <limits>
#include <utility>

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>
#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cluster/identity/local_access.hpp"

namespace statushive::cluster {
namespace {

namespace fs = std::filesystem;
namespace json = boost::json;

constexpr const char* identity_file = "node.json";
/// There while a restore is not finished.
constexpr const char* restore_file = "restore.unfinished";
/// There while a node has not joined its cluster yet: its node id, with which it asks.
constexpr const char* join_file = "join.unfinished";
constexpr const char* lock_file = "LOCK";
constexpr const char* certificates_folder = "tls";

error refused(std::string reason, std::string sentence) {
  return {errc::failed_precondition, std::move(reason), std::move(sentence)};
}

error unwritable(const std::string& path, int cause) {
  return refused("data_dir_unwritable",
                 "the data directory " + path + " cannot be written: " + std::strerror(cause));
}

error damaged(const std::string& path, std::string_view what) {
  return refused("data_dir_damaged",
                 "the data directory " + path + " is damaged: " + std::string(what));
}

/// Closes a file descriptor at the end of a scope.
class open_file {
 public:
  explicit open_file(int fd) : fd_(fd) {}
  ~open_file() {
    if (fd_ >= 0) ::close(fd_);
  }
  open_file(const open_file&) = delete;
  open_file& operator=(const open_file&) = delete;
  [[nodiscard]] int get() const { return fd_; }
  [[nodiscard]] int release() { return std::exchange(fd_, -1); }

 private:
  int fd_;
};

bool write_all(int fd, std::string_view content) {
  while (!content.empty()) {
    const auto written = ::write(fd, content.data(), content.size());
    if (written < 0 && errno == EINTR) continue;
    if (written <= 0) return false;
    content.remove_prefix(static_cast<size_t>(written));
  }
  return true;
}

/// Makes a rename durable.
bool sync_directory(const std::string& path) {
  const open_file directory(::open(path.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  return directory.get() >= 0 && ::fsync(directory.get()) == 0;
}

/// Makes the directory and those above it that are missing, for the owner only and durably. Returns
/// the error number, or 0.
int make_directory(const fs::path& path) {
  struct stat present {};
  if (::stat(path.c_str(), &present) == 0) return S_ISDIR(present.st_mode) ? 0 : ENOTDIR;
  if (errno != ENOENT || !path.has_relative_path()) return errno;
  const auto parent = path.parent_path();
  if (const int cause = make_directory(parent); cause != 0) return cause;
  if (::mkdir(path.c_str(), 0700) != 0 && errno != EEXIST) return errno;
  return sync_directory(parent.string()) ? 0 : errno;
}

/// A missing directory is as good as an empty one; so is a new volume, and one in which a node has
/// only waited for its peers.
result<void> check_empty(const std::string& path) {
  std::error_code failure;
  for (fs::directory_iterator entry(path, failure), end; !failure && entry != end;
       entry.increment(failure)) {
    const auto name = entry->path().filename();
    if (name == lock_file || name == "lost+found" || name == join_file ||
        name == local_access::file) {
      continue;
    }
    return refused("data_dir_not_empty", "the directory " + path + " is not empty: there is " +
                                             name.string());
  }
  if (!failure || failure == std::errc::no_such_file_or_directory) return {};
  return unwritable(path, failure.value());
}

/// What node.json holds.
struct stored_identity {
  node_identity identity;
  bool is_founded = false;
  std::vector<known_member> first_peers;
};

std::string encode_identity(const stored_identity& stored) {
  json::object object;
  object["format_version"] = data_directory::format_version;
  object["cluster_id"] = stored.identity.cluster.str();
  object["node_id"] = std::to_string(stored.identity.node.value());
  object["incarnation"] = stored.identity.incarnation;
  object["founded"] = stored.is_founded;
  json::array peers;
  for (const auto& peer : stored.first_peers) {
    peers.push_back({{"node_id", std::to_string(peer.id.value())}, {"address", peer.address}});
  }
  if (!peers.empty()) object["first_peers"] = std::move(peers);
  return json::serialize(object) + '\n';
}

/// Null when the member is missing or no text.
const json::string* text_of(const json::object& object, std::string_view name) {
  const auto* found = object.if_contains(name);
  return found != nullptr ? found->if_string() : nullptr;
}

/// Nothing when the member is missing, no integer or negative. A parser makes an integer signed
/// unless it is too large for that.
std::optional<uint64_t> number_of(const json::object& object, std::string_view name) {
  const auto* found = object.if_contains(name);
  if (found == nullptr) return std::nullopt;
  if (const auto* large = found->if_uint64()) return *large;
  const auto* number = found->if_int64();
  if (number == nullptr || *number < 0) return std::nullopt;
  return static_cast<uint64_t>(*number);
}

/// Decimal digits and nothing else. 0 and 1 are the ids of no node.
std::optional<node_id> parse_node_id(std::string_view text) {
  uint64_t value = 0;
  const auto* end = text.data() + text.size();
  const auto parsed = std::from_chars(text.data(), end, value);
  if (parsed.ec != std::errc() || parsed.ptr != end || value <= 1) return std::nullopt;
  return node_id(value);
}

/// Nothing unless each of them has an id and an address. Only nodes that have joined have any.
std::optional<std::vector<known_member>> first_peers_of(const json::object& object) {
  std::vector<known_member> peers;
  const auto* found = object.if_contains("first_peers");
  if (found == nullptr) return peers;
  if (!found->is_array() || found->get_array().size() > data_directory::known_members_max) {
    return std::nullopt;
  }
  for (const auto& each : found->get_array()) {
    const auto* peer = each.if_object();
    const auto* id = peer == nullptr ? nullptr : text_of(*peer, "node_id");
    const auto* address = peer == nullptr ? nullptr : text_of(*peer, "address");
    const auto parsed = id == nullptr ? std::nullopt : parse_node_id(std::string_view(*id));
    if (!parsed || address == nullptr) return std::nullopt;
    peers.push_back({*parsed, std::string(*address)});
  }
  return peers;
}

result<stored_identity> decode_identity(const std::string& path, const std::string& text) {
  json::error_code failure;
  const auto value = json::parse(text, failure);
  if (failure || !value.is_object()) return damaged(path, "node.json does not parse");
  const auto& object = value.get_object();
  const auto version = number_of(object, "format_version");
  if (!version || *version < 1) return damaged(path, "node.json has no valid format_version");
  if (*version > data_directory::format_version) {
    return refused("data_dir_newer", "the data directory " + path + " has format " +
                                         std::to_string(*version) + ", this binary knows up to " +
                                         std::to_string(data_directory::format_version))
        .hinting("use the version of the program that wrote it, or a newer one");
  }
  const auto* cluster = text_of(object, "cluster_id");
  const auto* node = text_of(object, "node_id");
  const auto incarnation = number_of(object, "incarnation");
  if (cluster == nullptr || node == nullptr || !incarnation) {
    return damaged(path, "node.json lacks cluster_id, node_id or incarnation");
  }
  const auto cluster_uuid = cluster_id::parse(std::string_view(*cluster));
  const auto node_value = parse_node_id(std::string_view(*node));
  if (!cluster_uuid || !node_value) return damaged(path, "node.json has an id that is none");
  // There must be a next one.
  if (*incarnation == std::numeric_limits<uint64_t>::max()) {
    return damaged(path, "node.json has an incarnation that no start has reached");
  }
  const auto* founded = object.if_contains("founded");
  if (founded == nullptr || !founded->is_bool()) {
    return damaged(path, "node.json has a founded that is neither true nor false");
  }
  auto peers = first_peers_of(object);
  if (!peers) return damaged(path, "node.json has first_peers that are none");
  return stored_identity{
      {*cluster_uuid, *node_value, *incarnation}, founded->get_bool(), *std::move(peers)};
}

}  // namespace

result<std::unique_ptr<data_directory>> data_directory::lock(const std::string& path) {
  std::error_code failure;
  auto normal = fs::absolute(path, failure).lexically_normal();
  if (failure) return unwritable(path, failure.value());
  if (!normal.has_filename() && normal.has_relative_path()) normal = normal.parent_path();
  const auto absolute = normal.string();
  if (const int cause = make_directory(normal); cause != 0) return unwritable(absolute, cause);

  open_file held(::open((absolute + '/' + lock_file).c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600));
  if (held.get() < 0) return unwritable(absolute, errno);
  if (::flock(held.get(), LOCK_EX | LOCK_NB) != 0) {
    return refused("data_dir_locked",
                   "the data directory " + absolute + " is in use by another process");
  }
  return std::unique_ptr<data_directory>(new data_directory(absolute, held.release()));
}

result<std::unique_ptr<data_directory>> data_directory::open(const std::string& path, timestamp now,
                                                             random_source& random,
                                                             first_start how) {
  auto directory = lock(path);
  if (!directory) return directory.failure();
  if (auto loaded = (*directory)->load_identity(now, random, how); !loaded) {
    return loaded.failure();
  }
  return directory;
}

result<std::unique_ptr<data_directory>> data_directory::inspect(const std::string& path) {
  std::error_code failure;
  if (!fs::is_directory(path, failure)) {
    return error(errc::not_found, "no_data_dir", "there is no directory " + path);
  }
  return lock(path);
}

result<void> data_directory::read_identity() {
  if (auto finished = check_finished(); !finished) return finished;
  const auto text = read_file(identity_file);
  if (!text) return text.failure();
  if (!*text) return damaged(path_, "node.json is missing");
  return take_identity(**text);
}

result<void> data_directory::take_identity(const std::string& text) {
  auto stored = decode_identity(path_, text);
  if (!stored) return stored.failure();
  identity_ = stored->identity;
  is_founded_ = stored->is_founded;
  first_peers_ = std::move(stored->first_peers);
  return {};
}

result<std::unique_ptr<data_directory>> data_directory::begin_restore(const std::string& path,
                                                                      timestamp now,
                                                                      random_source& random) {
  // Before the lock's file is put there.
  if (auto empty = check_empty(path); !empty) return empty.failure();
  auto directory = lock(path);
  if (!directory) return directory.failure();
  // Somebody else may have been faster.
  if (auto empty = check_empty(path); !empty) return empty.failure();
  auto& begun = **directory;
  begun.identity_ = {cluster_id::make(now, random), node_id::make(random), 0};
  if (auto marked = begun.write_secret_file(restore_file, {}); !marked) return marked.failure();
  return directory;
}

result<void> data_directory::finish_restore() {
  if (auto written = mark_founded(); !written) return written;
  if (auto removed = remove_file(join_file); !removed) return removed;
  return remove_file(restore_file);
}

result<void> data_directory::remove_file(const char* name) const {
  if ((::unlink((path_ + '/' + name).c_str()) != 0 && errno != ENOENT) || !sync_directory(path_)) {
    return unwritable(path_, errno);
  }
  return {};
}

result<void> data_directory::begin_join(random_source& random) {
  const auto kept = read_file(join_file);
  if (!kept) return kept.failure();
  if (*kept) {
    const auto node = parse_node_id(**kept);
    if (!node) return damaged(path_, std::string(join_file) + " has no node id");
    identity_ = {cluster_id(), *node, 1};
    return {};
  }
  if (auto unused = check_unused(); !unused) return unused;
  identity_ = {cluster_id(), node_id::make(random), 1};
  return write_secret_file(join_file, std::to_string(identity_.node.value()));
}

result<void> data_directory::finish_join(const cluster_id& cluster,
                                         std::vector<known_member> members) {
  assert(is_joining() && !members.empty() && members.size() <= known_members_max);
  identity_.cluster = cluster;
  first_peers_ = std::move(members);
  if (auto written = write_identity(); !written) {
    identity_.cluster = cluster_id();
    first_peers_.clear();
    return written;
  }
  return remove_file(join_file);
}

result<void> data_directory::found_instead(timestamp now, random_source& random) {
  assert(is_joining());
  // An interrupted join may have left the key and the authority of a cluster that is gone.
  std::error_code failure;
  fs::remove_all(path_ + '/' + certificates_folder, failure);
  if (failure) return unwritable(path_, failure.value());
  if (auto removed = remove_file(cluster_key_file); !removed) return removed;
  identity_.cluster = cluster_id::make(now, random);
  if (auto written = write_identity(); !written) {
    identity_.cluster = cluster_id();
    return written;
  }
  return remove_file(join_file);
}

data_directory::~data_directory() {
  ::close(lock_fd_);
}

result<void> data_directory::load_identity(timestamp now, random_source& random, first_start how) {
  if (auto finished = check_finished(how); !finished) return finished;
  auto text = read_file(identity_file);
  if (!text) return text.failure();
  if (*text) {
    if (auto taken = take_identity(**text); !taken) return taken;
  } else if (how == first_start::joins) {
    return begin_join(random);
  } else {
    if (auto unused = check_unused(); !unused) return unused;
    identity_ = {cluster_id::make(now, random), node_id::make(random), 0};
  }
  ++identity_.incarnation;
  return write_identity();
}

result<void> data_directory::check_finished(first_start how) const {
  const auto exists = [](const std::string& path) {
    std::error_code failure;
    return fs::exists(path, failure);
  };
  if (!exists(path_ + '/' + identity_file) && exists(path_ + '/' + restore_file)) {
    return refused("data_dir_unfinished", "a restore into " + path_ + " was interrupted")
        .hinting("empty the directory and restore again");
  }
  if (how == first_start::founds && !exists(path_ + '/' + identity_file) &&
      exists(path_ + '/' + join_file)) {
    return refused("data_dir_unfinished",
                   "the node of " + path_ + " was to join a cluster and has not done so")
        .hinting("start it with --join and --join-token again, or with --peers, or empty the "
                 "directory");
  }
  if (!exists(heartbeats_path()) && exists(salvaged_path())) {
    return refused("data_dir_unfinished",
                   "a salvage in " + path_ + " was interrupted at its last step")
        .hinting("rename " + salvaged_path() + " to " + heartbeats_path());
  }
  return {};
}

result<void> data_directory::check_unused() const {
  for (const auto& left : {control_path(), path_ + '/' + cluster_key_file}) {
    std::error_code failure;
    const bool exists = fs::exists(left, failure);
    if (failure) return damaged(path_, left + " cannot be read: " + failure.message());
    if (exists) return damaged(path_, "node.json is missing, but there is " + left);
  }
  return {};
}

result<void> data_directory::write_identity() const {
  return write_secret_file(identity_file, encode_identity({identity_, is_founded_, first_peers_}));
}

result<void> data_directory::mark_founded() {
  if (is_founded_) return {};
  is_founded_ = true;
  auto peers = std::exchange(first_peers_, {});
  auto written = write_identity();
  if (!written) {
    is_founded_ = false;
    first_peers_ = std::move(peers);
  }
  return written;
}

result<void> data_directory::raise_incarnation(uint64_t incarnation) {
  if (incarnation <= identity_.incarnation) return {};
  identity_.incarnation = incarnation;
  return write_identity();
}

result<void> data_directory::write_secret_file(const std::string& name,
                                               std::string_view content) const {
  const auto path = path_ + '/' + name;
  const auto draft = path + ".new";
  const auto folder = fs::path(path).parent_path();
  if (const int cause = make_directory(folder); cause != 0) return unwritable(path_, cause);
  {
    const open_file file(::open(draft.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600));
    if (file.get() < 0 || !write_all(file.get(), content) || ::fsync(file.get()) != 0) {
      return unwritable(path_, errno);
    }
  }
  if (::rename(draft.c_str(), path.c_str()) != 0 || !sync_directory(folder.string()))
    return unwritable(path_, errno);
  return {};
}

result<std::optional<std::string>> data_directory::read_file(const std::string& name) const {
  const open_file file(::open((path_ + '/' + name).c_str(), O_RDONLY | O_CLOEXEC));
  if (file.get() < 0) {
    if (errno == ENOENT) return std::optional<std::string>();
    return damaged(path_, name + " cannot be read: " + std::strerror(errno));
  }
  constexpr size_t bytes_max = 64 * 1024;
  std::string content;
  char block[4096];
  for (;;) {
    const auto got = ::read(file.get(), block, sizeof block);
    if (got < 0 && errno == EINTR) continue;
    if (got < 0) return damaged(path_, name + " cannot be read: " + std::strerror(errno));
    if (got == 0) return std::optional(content);
    content.append(block, static_cast<size_t>(got));
    if (content.size() > bytes_max) return damaged(path_, name + " is too large");
  }
}

}  // namespace statushive::cluster
