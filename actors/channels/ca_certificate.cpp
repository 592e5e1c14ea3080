#include "actors/channels/ca_certificate.hpp"

#include <algorithm>
#include <cctype>
#include <memory>

#include <openssl/err.h>
#include <openssl/x509.h>

#include "cluster/identity/base64url.hpp"

namespace statushive::channels {
namespace {

constexpr std::string_view any_begin = "-----BEGIN ";
constexpr std::string_view begin_line = "-----BEGIN CERTIFICATE-----";
constexpr std::string_view end_line = "-----END CERTIFICATE-----";

bool is_certificate(const std::string& der) {
  const auto* const first = reinterpret_cast<const unsigned char*>(der.data());
  const auto* next = first;
  const std::unique_ptr<X509, decltype(&X509_free)> parsed(
      d2i_X509(nullptr, &next, static_cast<long>(der.size())), X509_free);
  ERR_clear_error();  // The thread's next TLS call must not see these errors.
  return parsed != nullptr && next == first + der.size();
}

}  // namespace

result<std::string> normalized_certificates(std::string_view pem, const std::string& field) {
  const auto refuse = [&](size_t at, const std::string& what) {
    const auto line = std::ranges::count(pem.substr(0, at), '\n') + 1;
    return invalid_field(field, what + " at line " + std::to_string(line) +
                                    "; allowed is the content of a PEM file, such as " +
                                    std::string(begin_line) + " MIIB… " + std::string(end_line));
  };
  std::string all;
  for (auto at = pem.find(any_begin); at != pem.npos; at = pem.find(any_begin, at + 1)) {
    if (!pem.substr(at).starts_with(begin_line))
      return refuse(at, "has a key, or something else that is no certificate,");
    const auto from = at + begin_line.size();
    const auto to = pem.find("-----", from);
    if (to == pem.npos || !pem.substr(to).starts_with(end_line))
      return refuse(at, "has a certificate without an END line");
    std::string encoded(pem.substr(from, to - from));
    std::erase_if(encoded, [](unsigned char c) { return std::isspace(c) != 0; });
    const auto der = from_base64(encoded);
    if (!der || !is_certificate(*der)) return refuse(at, "has a damaged certificate");
    all.append(begin_line).append("\n");
    for (size_t i = 0; i < encoded.size(); i += 64)
      all.append(encoded, i, 64).append("\n");
    all.append(end_line).append("\n");
  }
  if (all.empty()) return refuse(0, "has no BEGIN line of a certificate");
  return all;
}

}  // namespace statushive::channels
