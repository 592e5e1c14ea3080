#include "rest/https/acme_order.hpp"

#include <algorithm>

#include <openssl/pem.h>
#include <openssl/x509v3.h>

#include "cluster/certificates/node_credentials.hpp"
#include "cluster/fetch/http_client.hpp"
#include "cluster/identity/base64url.hpp"
#include "proto/fields/json_value.hpp"

namespace statushive::rest {
namespace {

using cluster::owned;
using namespace std::chrono_literals;

constexpr int nonces_max = 8;
constexpr int looks_max = 30;

error acme_failed(std::string why) {
  return {errc::unavailable, "acme_failed", std::move(why)};
}

std::string json_of(const std::string& text) {
  return json_value(text).str();
}

/// Null where it is no JSON.
json_value body_of(const fetch::http_answer& answer) {
  auto body = parse_json(answer.body);
  return body ? *std::move(body) : json_value();
}

/// DER; empty when OpenSSL fails. The subject may be empty (RFC 8555, 7.4).
std::string signing_request(EVP_PKEY* key, const std::vector<std::string>& names) {
  std::string list;
  for (const auto& name : names)
    list += (list.empty() ? "DNS:" : ",DNS:") + name;
  const owned<X509_REQ> request(X509_REQ_new());
  auto* extensions = sk_X509_EXTENSION_new_null();
  auto* alternatives = X509V3_EXT_conf_nid(nullptr, nullptr, NID_subject_alt_name, list.c_str());
  const bool is_made = request && alternatives != nullptr &&
                       sk_X509_EXTENSION_push(extensions, alternatives) > 0 &&
                       X509_REQ_add_extensions(request.get(), extensions) == 1 &&
                       X509_REQ_set_pubkey(request.get(), key) == 1 &&
                       X509_REQ_sign(request.get(), key, EVP_sha256()) > 0;
  sk_X509_EXTENSION_pop_free(extensions, X509_EXTENSION_free);
  return is_made ? cluster::bytes_of(request.get()) : std::string();
}

std::string pem_of(const EVP_PKEY* key) {
  const owned<BIO> out(BIO_new(BIO_s_mem()));
  PEM_write_bio_PrivateKey(out.get(), key, nullptr, nullptr, 0, nullptr, nullptr);
  char* text = nullptr;
  const auto size = BIO_get_mem_data(out.get(), &text);
  return {text, static_cast<size_t>(size)};
}

/// The steps of RFC 8555, 7.1, one after another.
class acme_session {
 public:
  acme_session(const acme_order& wanted, const acme_key& account)
      : wanted_(wanted), account_(account), http_(fetch::make_http_client({.timeout = 10s})) {}

  result<std::string> run() {
    if (auto known = register_account(); !known) return known.failure();
    std::string names;
    for (const auto& name : wanted_.names)
      names += (names.empty() ? "" : ",") + (R"({"type":"dns","value":)" + json_of(name) + '}');
    auto placed =
        post(directory_["newOrder"].text_or_empty(), R"({"identifiers":[)" + names + "]}");
    if (!placed) return placed.failure();
    const auto order = body_of(*placed);
    if (const auto* all = order["authorizations"].elements()) {
      for (const auto& one : *all) {
        if (auto proved = prove(one.text_or_empty()); !proved) return proved.failure();
      }
    }
    return finalize(placed->headers["location"]);
  }

 private:
  result<fetch::http_answer> send(const fetch::http_request& request) {
    if (!wanted_.pause(0ms)) return acme_failed("the node stops");
    auto answer = http_->send(request);
    if (!answer) return acme_failed(request.url + ": " + answer.failure().message());
    nonce_ = answer->headers["replay-nonce"];
    return answer;
  }

  /// Without a payload it reads (6.3). Any nonce may be refused (6.5).
  result<fetch::http_answer> post(const std::string& url, const std::string& payload = {}) {
    for (int tries = 1;; ++tries) {
      if (nonce_.empty()) {
        if (auto got = send({"GET", directory_["newNonce"].text_or_empty(), {}, {}}); !got)
          return got;
      }
      const auto signer =
          key_id_.empty() ? R"("jwk":)" + account_.jwk() : R"("kid":)" + json_of(key_id_);
      const auto head = to_base64url(R"({"alg":"ES256","nonce":)" + json_of(nonce_) + R"(,"url":)" +
                                     json_of(url) + ',' + signer + '}');
      const auto content = to_base64url(payload);
      fetch::http_request request{"POST", url, {}, {}};
      request.content_type = "application/jose+json";
      request.body = R"({"protected":")" + head + R"(","payload":")" + content +
                     R"(","signature":")" + account_.signature_of(head + '.' + content) + R"("})";
      auto answer = send(request);
      if (!answer || answer->status < 300) return answer;
      const auto problem = body_of(*answer);
      if (problem["type"].text_or_empty().ends_with(":badNonce") && tries < nonces_max) continue;
      return acme_failed(url + " answered " + std::to_string(answer->status) + ' ' +
                         problem["detail"].summary(300))
          .retrying_after(answer->retry_after.value_or(0s));
    }
  }

  /// Reads it until its status is another one.
  result<json_value> await_end_of(std::string_view status, const std::string& url) {
    for (int looks = 1; looks <= looks_max; ++looks) {
      const auto answer = post(url);
      if (!answer) return answer.failure();
      auto now = body_of(*answer);
      if (now["status"].text_or_empty() != status) return now;
      const std::chrono::milliseconds asked = answer->retry_after.value_or(0s);
      wanted_.pause(std::clamp<std::chrono::milliseconds>(asked, looks * 250ms, 30s));
    }
    return acme_failed(url + " stays " + std::string(status));
  }

  /// A key that has an account gets that one (7.3.1).
  result<void> register_account() {
    const auto listed = send({"GET", wanted_.directory, {}, {}});
    if (!listed) return listed.failure();
    directory_ = body_of(*listed);
    if (directory_["newAccount"].text() == nullptr)
      return acme_failed(wanted_.directory + " is no ACME directory");
    auto made = post(*directory_["newAccount"].text(), R"({"termsOfServiceAgreed":true})");
    if (!made) return made.failure();
    key_id_ = made->headers["location"];
    return {};
  }

  static json_value http_challenge_of(const json_value& authorization) {
    if (const auto* all = authorization["challenges"].elements()) {
      for (const auto& one : *all) {
        if (one["type"].text_or_empty() == "http-01") return one;
      }
    }
    return {};
  }

  result<void> prove(const std::string& authorization) {
    const auto first = post(authorization);
    if (!first) return first.failure();
    // Another node may have begun it.
    const auto challenge = http_challenge_of(body_of(*first));
    if (challenge["status"].text_or_empty() == "pending") {
      if (auto asked = post(challenge["url"].text_or_empty(), "{}"); !asked) return asked.failure();
    }
    const auto last = await_end_of("pending", authorization);
    if (!last) return last.failure();
    if ((*last)["status"].text_or_empty() == "valid") return {};
    return acme_failed((*last)["identifier"]["value"].text_or_empty() + " was not proved: " +
                       http_challenge_of(*last)["error"]["detail"].summary(300));
  }

  result<std::string> finalize(const std::string& order) {
    const auto ready = await_end_of("pending", order);
    if (!ready) return ready.failure();
    const auto key = cluster::make_private_key();
    if (!key) return cluster::openssl_failure("making a key");
    const auto asked =
        post((*ready)["finalize"].text_or_empty(),
             R"({"csr":")" + to_base64url(signing_request(key.get(), wanted_.names)) + R"("})");
    if (!asked) return asked.failure();
    const auto done = await_end_of("processing", order);
    if (!done) return done.failure();
    if ((*done)["certificate"].text() == nullptr)
      return acme_failed("the order failed: " + (*done)["error"]["detail"].summary(300));
    const auto chain = post(*(*done)["certificate"].text());
    if (!chain) return chain.failure();
    return pem_of(key.get()) + chain->body;
  }

  const acme_order& wanted_;
  const acme_key& account_;
  const std::unique_ptr<fetch::http_client> http_;
  json_value directory_;
  std::string nonce_;
  std::string key_id_;
};

}  // namespace

result<std::string> order_certificate(const acme_order& wanted, const acme_key& account) {
  return acme_session(wanted, account).run();
}

bool is_good_for_now(const std::string& pem, const std::vector<std::string>& names, timestamp now) {
  const owned<BIO> in(BIO_new_mem_buf(pem.data(), static_cast<int>(pem.size())));
  const owned<X509> own(PEM_read_bio_X509(in.get(), nullptr, nullptr, nullptr));
  if (!own) return false;
  const auto holds = cluster::validity_of(cluster::bytes_of(own.get()));
  return holds && now < holds->renewal() &&
         std::ranges::all_of(
             names,
             [&](const auto& name) {
               return X509_check_host(own.get(), name.data(), name.size(), 0, nullptr) == 1;
             });
}

}  // namespace statushive::rest
