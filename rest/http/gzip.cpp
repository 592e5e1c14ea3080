#include "rest/http/gzip.hpp"

#include <memory>
#include <new>

#include <libdeflate.h>

namespace statushive::http {
namespace {

/// libdeflate.h: one may not be used by several threads at once.
template <int Level>
libdeflate_compressor* compressor_of_thread() {
  thread_local const std::unique_ptr<libdeflate_compressor, void (*)(libdeflate_compressor*)> own(
      libdeflate_alloc_compressor(Level), libdeflate_free_compressor);
  if (!own) throw std::bad_alloc();
  return own.get();
}

}  // namespace

std::string gzip(std::string_view plain, gzip_effort effort) {
  auto* compressor =
      effort == gzip_effort::quick ? compressor_of_thread<1>() : compressor_of_thread<8>();
  std::string packed(libdeflate_gzip_compress_bound(compressor, plain.size()), '\0');
  packed.resize(libdeflate_gzip_compress(compressor, plain.data(), plain.size(), packed.data(),
                                         packed.size()));
  packed.shrink_to_fit();
  return packed;
}

std::string gunzip(std::string_view packed, size_t plain_bytes) {
  std::string plain(plain_bytes, '\0');
  auto* decompressor = libdeflate_alloc_decompressor();
  if (decompressor == nullptr) throw std::bad_alloc();
  libdeflate_gzip_decompress(decompressor, packed.data(), packed.size(), plain.data(), plain.size(),
                             nullptr);
  libdeflate_free_decompressor(decompressor);
  return plain;
}

}  // namespace statushive::http
