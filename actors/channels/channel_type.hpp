#pragma once

#include <chrono>
#include <map>
#include <string>
#include <string_view>

#include <boost/json/object.hpp>

#include "actors/channels/channel_setting.hpp"
#include "proto/model/notifications/channel.hpp"

namespace statushive::channels {

namespace json = boost::json;

/// How one provider is spoken to, as a table of channels.toml declares it (README.md beside it).
/// Immutable once read.
struct channel_type : channel_form {
  channel_manner manner;
  std::string escape;  ///< The filter that people's text passes in a JSON body; may be empty.
  std::string each;    ///< The list of which each element gets a request; may be empty.
  bool is_signed = false;
  std::chrono::milliseconds every{0};  ///< One message in so long, after `burst`; 0: no limit.
  int64_t burst = 1;
  size_t bytes_max = SIZE_MAX;  ///< Of a body.
  // As declared, but with bodies parsed.
  json::object maps;
  json::object send;
  json::object lookup;
  json::object cases;
  json::object on;
  json::object also;
  json::object answer;
};

/// By name.
using channel_types = std::map<std::string, channel_type, std::less<>>;

/// Adds the types of one file, in place of those with their names. Errors: invalid_argument
/// `invalid_option`, whose message begins with `FILE:LINE: `.
[[nodiscard]] result<void> read_types(std::string_view toml, const std::string& file,
                                      channel_types& into);
/// The built-in ones, then those of `*.toml` in the directory, if there is one. The same errors.
[[nodiscard]] result<channel_types> load_types(const std::string& directory);

/// channels.toml.
[[nodiscard]] std::string_view built_in_types();

// Members of JSON objects: empty where there is none.

/// Numbers and truth values as JSON writes them.
[[nodiscard]] std::string text_of(const json::value* value);
[[nodiscard]] std::string text_in(const json::object& from, std::string_view name);
[[nodiscard]] const json::object& object_in(const json::object& from, std::string_view name);
[[nodiscard]] json::object parsed_object(std::string_view text);

}  // namespace statushive::channels
