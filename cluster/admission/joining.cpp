#include "cluster/admission/joining.hpp"

#include <algorithm>
#include <thread>

#include <openssl/crypto.h>

#include "cluster/admission/join_client.hpp"
#include "cluster/admission/join_messages.hpp"
#include "cluster/certificates/certificate_authority.hpp"
#include "cluster/certificates/certificate_keeper.hpp"
#include "cluster/certificates/join_token_text.hpp"
#include "cluster/certificates/node_credentials.hpp"

namespace statushive::cluster {
namespace {

/// Whether the same question may get another answer soon.
bool is_passing(const error& failure) {
  return failure.code() == errc::unavailable || failure.code() == errc::deadline_exceeded ||
         failure.reason() == "feature_level_too_low";
}

error join_failed(const endpoint& member, const error& why) {
  return error(why.code(), "join_failed",
               "cannot join the cluster of " + member.str() + ": " + why.message())
      .hinting(why.hint());
}

/// Asks until there is an answer that stays.
result<join_admission> ask(const join_target& whom, const std::string& request,
                           const join_options& options, const clock& time) {
  const auto end = time.steady_now() + options.patience;
  for (;;) {
    const auto answer = ask_as_guest(whom, request, options.attempt_patience, time);
    auto admission =
        answer ? decode_join_answer(*answer) : result<join_admission>(answer.failure());
    if (admission || !is_passing(admission.failure()) || time.steady_now() + options.pause >= end) {
      return admission;
    }
    if (options.log) {
      options.log("joining by " + whom.address.str() + ": " + admission.failure().message() +
                  "; trying again");
    }
    std::this_thread::sleep_for(options.pause);
  }
}

/// The other members among the admission's peers.
std::vector<known_member> others(const join_admission& admission, node_id self) {
  auto peers = admission.peers;
  std::erase_if(peers, [&](const known_member& peer) { return peer.id == self; });
  return peers;
}

/// That what came fits together, before any of it is kept.
result<void> verify(const join_admission& admission, const node_credentials& credentials,
                    const std::string& fingerprint, node_id self, timestamp now) {
  const auto key = cluster_key::from_bytes(admission.cluster_key);
  if (!key) return key.failure();
  const auto authority = certificate_authority::open(admission.authority, *key);
  if (!authority) return authority.failure();
  if (fingerprint_of(authority->certificate()) != fingerprint || others(admission, self).empty()) {
    return corrupt("admission");
  }
  return check(credentials, admission.cluster, self, now);
}

result<void> keep(data_directory& directory, const join_admission& admission,
                  const node_credentials& credentials) {
  auto kept = directory.write_secret_file(data_directory::cluster_key_file, admission.cluster_key);
  if (!kept) return kept;
  kept = certificate_keeper::keep(directory, admission.authority, credentials);
  if (!kept) return kept;
  return directory.finish_join(admission.cluster, others(admission, directory.identity().node));
}

}  // namespace

result<void> join_cluster(data_directory& directory, const join_options& options,
                          const clock& time) {
  const auto failed = [&](const error& why) { return join_failed(options.member, why); };
  const auto token = join_secret::parse(options.token);
  if (!token)
    return failed({errc::invalid_argument, "", "--join-token " + token.failure().message()});
  auto made = make_key_request();
  if (!made) return failed(made.failure());

  const auto self = directory.identity().node;
  auto request =
      encode(join_request{token->id, token->secret, made->signing_request, options.self});
  auto admission = ask({options.member, token->fingerprint}, request, options, time);
  OPENSSL_cleanse(request.data(), request.size());
  if (!admission) return failed(admission.failure());

  const node_credentials credentials{std::move(made->private_key), admission->certificate,
                                     admission->authority.certificate};
  auto kept = verify(*admission, credentials, token->fingerprint, self, time.now());
  if (!kept) return failed(kept.failure());
  kept = keep(directory, *admission, credentials);
  OPENSSL_cleanse(admission->cluster_key.data(), admission->cluster_key.size());
  return kept;
}

result<void> join_as_peer(data_directory& directory, const member& self, const trusted_member& ask,
                          const clock& time) {
  auto made = make_key_request();
  if (!made) return made.failure();
  const auto answer = ask(encode(join_request{{}, {}, made->signing_request, self}));
  if (!answer) return answer.failure();
  auto admission = decode_join_answer(*answer);
  if (!admission) return admission.failure();

  const auto& authority = admission->authority.certificate;
  const node_credentials credentials{std::move(made->private_key), admission->certificate,
                                     authority};
  auto kept = verify(*admission, credentials, fingerprint_of(authority), self.id, time.now());
  if (kept) kept = keep(directory, *admission, credentials);
  OPENSSL_cleanse(admission->cluster_key.data(), admission->cluster_key.size());
  return kept;
}

}  // namespace statushive::cluster
