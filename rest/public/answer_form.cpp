#include "rest/public/answer_form.hpp"

#include <array>
#include <charconv>
#include <new>

#include <xxhash.h>
#include <zlib.h>

#include "rest/public/page_address.hpp"

namespace statushive::rest {
namespace {

/// RFC 1952.
std::string gzip(const std::string& text) {
  constexpr int gzip_window = 15 + 16;
  constexpr int memory_level = 8;
  z_stream stream{};
  if (deflateInit2(&stream, Z_BEST_COMPRESSION, Z_DEFLATED, gzip_window, memory_level,
                   Z_DEFAULT_STRATEGY) != Z_OK) {
    throw std::bad_alloc();
  }
  std::string packed(deflateBound(&stream, text.size()), '\0');
  // zlib reads from `next_in` only, but its type is not const.
  stream.next_in = reinterpret_cast<Bytef*>(const_cast<char*>(text.data()));
  stream.avail_in = static_cast<uInt>(text.size());
  stream.next_out = reinterpret_cast<Bytef*>(packed.data());
  stream.avail_out = static_cast<uInt>(packed.size());
  // Ends in one call: there is room for the worst case.
  deflate(&stream, Z_FINISH);
  packed.resize(stream.total_out);
  deflateEnd(&stream);
  return packed;
}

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
  auto packed = is_whole ? gzip(text) : std::string();
  auto tag = tag_of(text);
  return {.media_type = std::move(media_type),
          .plain = std::move(text),
          .gzip = std::move(packed),
          .etag = std::move(tag)};
}

}  // namespace statushive::rest
