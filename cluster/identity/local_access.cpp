#include "cluster/identity/local_access.hpp"

#include <cerrno>
#include <fstream>
#include <system_error>

#include "proto/fields/json_value.hpp"
#include "proto/fields/json_writer.hpp"

namespace statushive::cluster {

result<void> local_access::write(const data_directory& into) const {
  json_writer text;
  text.open_object();
  text.member("server", server);
  text.member("token", token);
  text.close_object();
  return into.write_secret_file(file, std::move(text).take() + '\n');
}

result<local_access> local_access::read(const std::string& data_dir) {
  const auto path = data_dir + '/' + file;
  std::ifstream in(path);
  const int cause = in ? EINVAL : errno;
  std::string line;
  std::getline(in, line);
  if (const auto found = parse_json(line))
    return local_access{(*found)["server"].text_or_empty(), (*found)["token"].text_or_empty()};
  return error(cause == EACCES ? errc::permission_denied : errc::unavailable, "no_local_node",
               path + " cannot be read: " + std::generic_category().message(cause))
      .hinting(cause == EACCES
                   ? "it takes root or the node's own user: try sudo"
                   : "has the node started? STATUSHIVE_DATA_DIR names another directory");
}

}  // namespace statushive::cluster
