#include "rest/public/answer_form.hpp"

#include <array>
#include <charconv>
#include <new>

#include <xxhash.h>

#include "rest/http/gzip.hpp"
#include "rest/public/page_address.hpp"

namespace statushive::rest {
namespace {

std::string tag_of(const std::string& text) {
  const auto hash = XXH3_128bits(text.data(), text.size());
  std::array<char, 40> digits{};
  auto* end = digits.data() + digits.size();
  auto* at = std::to_chars(digits.data(), end, hash.high64, 16).ptr;
  *at++ = '-';
  at = std::to_chars(at, end, hash.low64, 16).ptr;
  return "W/\"" + std::string(digits.data(), at) + "\"";
}

}  // namespace

rendered_page::form form_of(std::string media_type, std::string text) {
  const bool is_whole = text.find(server_mark) == std::string::npos;
  auto packed = is_whole ? http::gzip(text, http::gzip_effort::thorough) : std::string();
  auto tag = tag_of(text);
  return {.media_type = std::move(media_type),
          .plain = std::move(text),
          .gzip = std::move(packed),
          .etag = std::move(tag)};
}

}  // namespace statushive::rest
