#include "actors/channels/channel_type.hpp"

#include <filesystem>
#include <fstream>
#include <set>
#include <sstream>

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>

namespace statushive::channels {

result<channel_types> load_types(const std::string& directory) {
  namespace fs = std::filesystem;
  constexpr uintmax_t file_bytes_max = 1 << 20;
  const auto unreadable = [](const std::string& path, const std::string& why) {
    return error(errc::invalid_argument, "invalid_option", path + ": " + why);
  };
  channel_types all;
  if (auto read = read_types(built_in_types(), "channels.toml", all); !read) return read.failure();
  if (directory.empty()) return all;
  std::set<std::string> files;
  std::error_code failed;
  for (fs::directory_iterator each(directory, failed), end; !failed && each != end;
       each.increment(failed)) {
    // Editors and macOS leave hidden files beside the real ones.
    const auto& path = each->path();
    if (path.extension() == ".toml" && !path.filename().string().starts_with('.'))
      files.insert(path);
  }
  if (failed) return unreadable(directory, failed.message());
  for (const auto& path : files) {
    if (fs::file_size(path, failed) > file_bytes_max)
      return unreadable(path, "is no file of at most 1 MiB");
    const std::ifstream file(path, std::ios::binary);
    if (!file) return unreadable(path, "cannot be read");
    std::ostringstream text;
    text << file.rdbuf();
    if (auto read = read_types(text.str(), path, all); !read) return read.failure();
  }
  return all;
}

std::string text_of(const json::value* value) {
  if (value == nullptr || value->is_null()) return {};
  return value->is_string() ? std::string(value->get_string()) : json::serialize(*value);
}

std::string text_in(const json::object& from, std::string_view name) {
  return text_of(from.if_contains(name));
}

const json::object& object_in(const json::object& from, std::string_view name) {
  static const json::object none;
  const auto* found = from.if_contains(name);
  return found != nullptr && found->is_object() ? found->get_object() : none;
}

json::object parsed_object(std::string_view text) {
  json::error_code failed;
  auto parsed = json::parse(text, failed);
  return parsed.is_object() ? std::move(parsed.get_object()) : json::object();
}

}  // namespace statushive::channels
