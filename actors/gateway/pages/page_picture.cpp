#include "actors/gateway/pages/page_picture.hpp"

#include <algorithm>
#include <array>
#include <string>

#include "cluster/identity/base64url.hpp"

namespace statushive {
namespace {

struct picture_type {
  std::string_view media_type;
  std::string_view signature;  ///< Its first bytes; of SVG, which is text, what it must contain.
};

constexpr auto types = std::to_array<picture_type>({{"image/png", "\x89PNG\r\n\x1a\n"},
                                                    {"image/jpeg", "\xff\xd8\xff"},
                                                    {"image/webp", "RIFF"},
                                                    {"image/gif", "GIF8"},
                                                    {"image/svg+xml", "<svg"}});

bool is_picture(const picture_type& type, std::string_view bytes) {
  if (type.media_type == "image/svg+xml") return bytes.find(type.signature) != bytes.npos;
  return bytes.starts_with(type.signature);
}

error no_picture(std::string_view what_is_wrong) {
  return invalid_field("logo", std::string(what_is_wrong) +
                                   ", allowed is a data URI in base64 of a PNG, JPEG, WebP, GIF or "
                                   "SVG of 1 to " +
                                   std::to_string(page_logo_bytes_max) + " bytes");
}

}  // namespace

result<page_logo> picture_from(std::string_view data_uri) {
  constexpr std::string_view scheme = "data:";
  constexpr std::string_view encoding = ";base64,";
  const auto end_of_type = data_uri.find(encoding);
  if (!data_uri.starts_with(scheme) || end_of_type == data_uri.npos) {
    return no_picture("is no data URI in base64");
  }
  const auto media_type = data_uri.substr(scheme.size(), end_of_type - scheme.size());
  const auto type = std::ranges::find(types, media_type, &picture_type::media_type);
  if (type == types.end()) {
    return no_picture("has the type \"" + std::string(media_type.substr(0, 60)) + '"');
  }
  auto bytes = from_base64(data_uri.substr(end_of_type + encoding.size()));
  if (!bytes) return no_picture("has no proper base64");
  if (bytes->empty() || bytes->size() > page_logo_bytes_max) {
    return no_picture("has " + std::to_string(bytes->size()) + " bytes");
  }
  if (!is_picture(*type, *bytes)) {
    return no_picture("has bytes that are no " + std::string(media_type));
  }
  return page_logo{std::string(media_type), *std::move(bytes)};
}

}  // namespace statushive
