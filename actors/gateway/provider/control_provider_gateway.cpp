#include "actors/gateway/provider/control_provider_gateway.hpp"

#include "actors/gateway/identity/bearer_secret.hpp"
#include "actors/gateway/identity/password_hasher.hpp"
#include "cluster/identity/base64url.hpp"
#include "storage/store/accounts/user_rows.hpp"

namespace statushive {

control_provider_gateway::control_provider_gateway(const gateway_services& shared,
                                                   provider_options options,
                                                   control_session_gateway& sessions, node_id self)
    : services_(shared),
      options_(std::move(options)),
      sessions_(sessions),
      self_(self),
      http_(fetch::make_http_client(
          {.timeout = std::chrono::seconds(5), .answer_bytes_max = 1 << 20})),
      client_(options_, *http_, shared.key, shared.time),
      thread_("provider", {.queued_max = queued_max}, shared.time) {}

std::string control_provider_gateway::name() const {
  return parse_url(options_.issuer).value().host;
}

std::string control_provider_gateway::make_seed() const {
  return to_base64url(make_bearer_secret(services_.random));
}

void control_provider_gateway::begin(const provider_visit& visit, reply<std::string> answer) {
  read_later(thread_, {}, std::move(answer),
             [this, visit] { return client_.authorization_url(visit); });
}

void control_provider_gateway::finish(const provider_visit& visit, const provider_return& brought,
                                      const std::string& source_address,
                                      reply<token_grant> answer) {
  thread_.submit({}, [=, this](const result<void>& turn) {
    const auto named = turn ? client_.redeem(visit, brought) : turn.failure();
    if (!named) return answer(named.failure());
    adopt(*named, [=, this](const result<user_id>& known) {
      known ? sessions_.admit(*known, source_address, answer) : answer(known.failure());
    });
  });
}

void control_provider_gateway::adopt(const provider_identity& named, reply<user_id> answer) {
  const auto state = services_.control.view();
  const auto found = find_user_by_email(state, named.email);
  if (!found) return answer(found.failure());
  if (options_.roles.empty() ? !*found : !named.role) {
    return answer(error(
        errc::permission_denied, "not_admitted",
        named.email + (options_.roles.empty()
                           ? " is no user, and there is no --oidc-role"
                           : " has no value of --oidc-role in the claim " + options_.roles_claim)));
  }
  const auto propose = [&](const user_id& id, command_body change) {
    services_.proposer.propose(self_, std::move(change),
                               [id, answer](const command_result& outcome) {
                                 outcome ? answer(id) : answer(outcome.failure());
                               });
  };
  if (const auto& known = *found) {
    if (named.role.value_or(known->role) == known->role) return answer(known->id);
    return propose(known->id, update_user{known->id, {{}, named.role, {}, {}}});
  }
  const auto first = first_administrator(state);
  if (!first) return answer(first.failure());
  user made;
  made.id = services_.proposer.make_id<user_id>();
  made.account = first->account;
  made.email = named.email;
  made.role = *named.role;
  made.password_hash = unmatched_password_hash(services_.random);
  propose(made.id, create_user{made, {}});
}

}  // namespace statushive
