#include "rest/https/acme_key.hpp"

#include <array>
#include <cstdlib>

#include <openssl/core_names.h>
#include <openssl/ec.h>

#include "cluster/certificates/node_credentials.hpp"
#include "cluster/identity/base64url.hpp"

namespace statushive::rest {
namespace {

using namespace std::string_literals;

constexpr int coordinate_bytes = 32;

/// Nothing here fails but for want of memory.
void expect(bool has_worked) {
  if (!has_worked) std::abort();
}

std::string fixed_size(const BIGNUM* number) {
  std::string bytes(coordinate_bytes, '\0');
  BN_bn2binpad(number, reinterpret_cast<unsigned char*>(bytes.data()), coordinate_bytes);
  return bytes;
}

std::string coordinate_of(const EVP_PKEY* key, const char* name) {
  BIGNUM* number = nullptr;
  expect(EVP_PKEY_get_bn_param(key, name, &number) == 1);
  const auto bytes = fixed_size(number);
  BN_free(number);
  return to_base64url(bytes);
}

}  // namespace

acme_key::acme_key(const cluster::cluster_key& of) {
  auto secret = of.keyed_hash("acme account", {});
  secret[0] &= 0x7f;  // Below the order of the curve.
  // RFC 5915's ECPrivateKey without the public key, which OpenSSL then works out.
  key_ = cluster::parse_private_key("\x30\x31\x02\x01\x01\x04\x20"s + secret +
                                    "\xa0\x0a\x06\x08\x2a\x86\x48\xce\x3d\x03\x01\x07");
  expect(key_ != nullptr);
  jwk_ = R"({"crv":"P-256","kty":"EC","x":")" +
         coordinate_of(key_.get(), OSSL_PKEY_PARAM_EC_PUB_X) + R"(","y":")" +
         coordinate_of(key_.get(), OSSL_PKEY_PARAM_EC_PUB_Y) + R"("})";
}

std::string acme_key::authorization_for(std::string_view token) const {
  return std::string(token) + '.' + to_base64url(cluster::fingerprint_of(jwk_));
}

std::string acme_key::signature_of(std::string_view text) const {
  const std::unique_ptr<EVP_MD_CTX, decltype(&EVP_MD_CTX_free)> context(EVP_MD_CTX_new(),
                                                                        EVP_MD_CTX_free);
  std::array<unsigned char, 80> der{};
  size_t size = der.size();
  expect(context &&
         EVP_DigestSignInit(context.get(), nullptr, EVP_sha256(), nullptr, key_.get()) == 1 &&
         EVP_DigestSign(context.get(), der.data(), &size,
                        reinterpret_cast<const unsigned char*>(text.data()), text.size()) == 1);
  const unsigned char* place = der.data();
  const std::unique_ptr<ECDSA_SIG, decltype(&ECDSA_SIG_free)> parts(
      d2i_ECDSA_SIG(nullptr, &place, static_cast<long>(size)), ECDSA_SIG_free);
  expect(parts != nullptr);
  return to_base64url(fixed_size(ECDSA_SIG_get0_r(parts.get())) +
                      fixed_size(ECDSA_SIG_get0_s(parts.get())));
}

}  // namespace statushive::rest
