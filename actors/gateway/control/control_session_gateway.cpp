#include "actors/gateway/control/control_session_gateway.hpp"

#include <utility>
#include <vector>

#include "actors/gateway/identity/access_token.hpp"
#include "actors/gateway/identity/one_time_codes.hpp"
#include "actors/gateway/identity/password_hasher.hpp"
#include "actors/gateway/identity/secret_text.hpp"
#include "actors/gateway/identity/sign_in_code.hpp"
#include "actors/gateway/refusals.hpp"
#include "cluster/control/control_plane.hpp"
#include "cluster/identity/secret_comparison.hpp"
#include "storage/store/accounts/account_store.hpp"
#include "storage/store/accounts/session_store.hpp"
#include "storage/store/accounts/user_rows.hpp"

namespace statushive {
namespace {

using storage::table_reader;

error wrong_credentials() {
  return {errc::invalid_argument, "invalid_grant", "Invalid login credentials"};
}

error wrong_password() {
  return error(errc::invalid_argument, "wrong_password", "current_password is not the password")
      .at("current_password");
}

/// How often what was decided by a user's row is decided again because the row changed before the
/// command came.
constexpr int tries_max = 3;

/// After tries_max of them.
error changed_too_often() {
  return {errc::unavailable, "superseded", "the user was changed meanwhile, send it again"};
}

/// Whether the user's row is not the one any more by which the command was decided.
template <class T>
bool is_outdated(const result<T>& outcome) {
  return !outcome && outcome.failure().reason() == "if_match_failed";
}

/// Whether the user went before the command came.
template <class T>
bool is_without_user(const result<T>& outcome) {
  return !outcome && outcome.failure().reason() == "unknown_user";
}

result<profile> profile_of(const table_reader& state, user subject) {
  auto account = find_account(state, subject.account);
  if (!account) return account.failure();
  if (!*account) return corrupt("the account of the user " + subject.id.str());
  return profile{std::move(subject), (*account)->plan};
}

result<user> user_of_token(const table_reader& state, const user_id& id) {
  auto found = find_user(state, id);
  if (!found) return found.failure();
  // The token was good when the request came.
  if (!*found) {
    return error(errc::unauthenticated, "invalid_token", "the token's user no longer exists");
  }
  return **std::move(found);
}

caller owner_from(const user& owner, const std::string& source_address) {
  caller who;
  who.user = owner.id;
  who.account = owner.account;
  who.source_address = source_address;
  return who;
}

}  // namespace

struct control_session_gateway::login_attempt {
  std::string email;
  secret_text password;
  std::string otp;
  std::string source_address;
  reply<token_grant> answer;
  std::optional<factor_proof> proof = {};
  int tries = 0;
};

/// Of what a user logs in with, which takes their password.
struct control_session_gateway::confirmed_change {
  caller who;
  secret_text current;
  std::function<result<command_body>()> make;  ///< On the passwords' thread.
  reply<void> answer;
  int tries = 0;
};

control_session_gateway::control_session_gateway(const gateway_services& shared)
    : services_(shared),
      keyring_(shared.key),
      identifier_(shared, keyring_),
      attempts_(wrong_passwords_max, addresses_max, "this e-mail address", shared.time),
      unmatched_hash_(unmatched_password_hash(shared.random)) {}

void control_session_gateway::log_in(const password_credentials& given,
                                     const std::string& source_address, reply<token_grant> answer) {
  if (services_.is_stopping) return answer(refused_stopping());
  auto address = normalized_email(given.email);
  if (auto admitted = attempts_.admit(address); !admitted) {
    return answer(admitted.failure());
  }
  submit(std::shared_ptr<login_attempt>(new login_attempt{std::move(address),
                                                          secret_text(given.password), given.otp,
                                                          source_address, std::move(answer)}));
}

void control_session_gateway::log_in_locally(const caller& who, reply<token_grant> answer) {
  if (who.is_local) return admit(who.user, who.source_address, std::move(answer));
  answer(error(errc::permission_denied, "scope_missing",
               "this takes the token in the node's data directory"));
}

void control_session_gateway::admit(const user_id& who, const std::string& source_address,
                                    reply<token_grant> answer) {
  if (services_.is_stopping) return answer(refused_stopping());
  caller known;
  known.user = who;
  const auto owner = self(known);
  if (!owner) return answer(owner.failure());
  open(*owner, owner_from(owner->user, source_address), {}, std::move(answer));
}

void control_session_gateway::refresh(const std::string& text, const std::string& source_address,
                                      reply<token_grant> answer) {
  if (services_.is_stopping) return answer(refused_stopping());
  const auto presented = refresh_token::parse(text);
  if (!presented) return answer(presented.failure());
  auto owner = owner_of(*presented);
  if (!owner) return answer(owner.failure());
  const auto next = presented->successor(services_.key);
  const refresh_session change{presented->session, presented->hash(), next.hash(),
                               services_.time.now() + refresh_token_life};
  auto grant = grant_for(*std::move(owner), next);
  if (!grant) return answer(grant.failure());
  const auto who = owner_from(grant->owner.user, source_address);
  services_.proposer.propose(who, change,
                             [grant = *std::move(grant),
                              answer = std::move(answer)](const command_result& outcome) mutable {
                               if (is_without_user(outcome)) return answer(invalid_refresh_token());
                               if (!outcome) return answer(outcome.failure());
                               answer(std::move(grant));
                             });
}

result<token_grant> control_session_gateway::resume(std::string_view text) const {
  if (services_.is_stopping) return refused_stopping();
  const auto presented = refresh_token::parse(text);
  if (!presented) return presented.failure();
  const auto session = find_session(services_.control.view(), presented->session);
  if (!session) return session.failure();
  if (!*session || !is_same_secret((*session)->token_hash, presented->hash()))
    return invalid_refresh_token();
  auto owner = owner_of(*presented);
  if (!owner) return owner.failure();
  return grant_for(*std::move(owner), *presented);
}

result<caller> control_session_gateway::invited(std::string_view sign_in_code) const {
  return holder_of_code(sign_in_code, services_.control.view(), services_.key,
                        services_.time.now());
}

result<caller> control_session_gateway::identify(std::string_view token) const {
  if (services_.is_stopping) return refused_stopping();
  return identifier_.identify(token);
}

result<std::vector<std::string>> control_session_gateway::token_keys() const {
  if (services_.is_stopping) return refused_stopping();
  const auto keys = keyring_.current(services_.control.view());
  if (!keys) return keys.failure();
  std::vector<std::string> names;
  for (const auto& key : **keys)
    names.push_back(key.header());
  return names;
}

void control_session_gateway::log_out(const caller& who, logout_scope which, reply<void> answer) {
  if (services_.is_stopping) return answer(refused_stopping());
  const bool is_global = which == logout_scope::all_sessions;
  if (!who.key.is_nil() || (!is_global && who.session.is_nil())) {
    return answer(error(errc::invalid_argument, "no_session",
                        "the request was made without a session that could be ended"));
  }
  if (which == logout_scope::other_sessions) return end_others(who, std::move(answer));
  services_.proposer.propose(who, end_sessions{who.user, is_global ? session_id() : who.session},
                             told_to(std::move(answer)));
}

void control_session_gateway::change_password(const caller& who,
                                              const std::string& current_password,
                                              const std::string& new_password, reply<void> answer) {
  if (services_.is_stopping) return answer(refused_stopping());
  if (auto allowed = require_session(who); !allowed) return answer(allowed.failure());
  if (auto sound = validate_password(new_password, "new_password"); !sound) return answer(sound);
  const auto make =
      [who, wanted = std::make_shared<secret_text>(new_password)]() -> result<command_body> {
    auto hash = hash_password(wanted->text);
    if (!hash) return hash.failure();
    return command_body(statushive::change_password{who.user, *std::move(hash), who.session});
  };
  confirm(who, current_password, make, std::move(answer));
}

result<factor_offer> control_session_gateway::offer_factor(const caller& who) const {
  if (services_.is_stopping) return refused_stopping();
  const auto owner = self(who);
  if (!owner) return owner.failure();
  const auto secret = make_totp_secret(services_.random);
  return factor_offer{secret, totp_url(secret, owner->user.email)};
}

void control_session_gateway::set_factor(const caller& who, const factor_change& wanted,
                                         reply<std::vector<std::string>> answer) {
  if (services_.is_stopping) return answer(refused_stopping());
  if (auto allowed = require_session(who); !allowed) return answer(allowed.failure());
  set_second_factor change{who.user, {}, who.session};
  std::vector<std::string> codes;
  if (!wanted.secret.empty()) {
    const auto step = totp_step(wanted.secret, wanted.otp, services_.time.now());
    if (!step) {
      return answer(invalid_field("otp", "is not the present code of the secret")
                        .hinting("the clocks of app and node may differ by 30 seconds at most"));
    }
    change.factor = {services_.key.seal(wanted.secret, services_.random), *step, {}};
    codes = make_recovery_codes(services_.random);
    for (const auto& code : codes)
      change.factor->recovery_hashes.push_back(hash_of_recovery_code(code));
  }
  confirm(
      who, wanted.current_password, [change] { return command_body(change); },
      [codes, answer = std::move(answer)](const result<void>& done) {
        done ? answer(codes) : answer(done.failure());
      });
}

void control_session_gateway::show_self(const caller& who, reply<profile> answer) {
  if (services_.is_stopping) return answer(refused_stopping());
  answer(self(who));
}

control_session_gateway::statistics control_session_gateway::counters() const {
  const auto identities = identifier_.counters();
  return {attempts_.failed(), attempts_.refused(), attempts_.keys(), identities.remembered,
          identities.looked_up};
}

const figure_rows<control_session_gateway::statistics>
    control_session_gateway::statistics::figures = {
        {&statistics::identities_remembered, "statushive_identifications_total",
         "Tokens and API keys that came with requests, by where it was found whose they are.",
         "source", "memory"},
        {&statistics::identities_looked_up, "statushive_identifications_total", "", "source",
         "state"},
        {&statistics::attempts_failed, "statushive_login_failures_total",
         "Logins and password changes with a wrong password or an unknown e-mail address."},
        {&statistics::attempts_refused, "statushive_login_refusals_total",
         "Logins and password changes answered with 429 because the e-mail address had too many "
         "failed ones."},
};

/// Both wait for the passwords' thread, which works on one after another, so that no attempt
/// slips through between the look at the limit and the count.
void control_session_gateway::submit(std::shared_ptr<login_attempt> attempt) {
  services_.passwords.submit({}, [this, attempt](const result<void>& turn) {
    if (!turn) return attempt->answer(turn.failure());
    log_in(attempt);
  });
}

void control_session_gateway::submit(std::shared_ptr<confirmed_change> change) {
  services_.passwords.submit(change->who.account, [this, change](const result<void>& turn) {
    if (!turn) return change->answer(turn.failure());
    carry_out(change);
  });
}

/// Ends the sessions one after another; builds of any feature level know the command.
void control_session_gateway::end_each(const caller& who, std::vector<session_id> sessions,
                                       reply<void> answer) {
  if (sessions.empty()) return answer({});
  const end_sessions last{who.user, sessions.back()};
  sessions.pop_back();
  services_.proposer.propose(who, last,
                             [this, who, left = std::move(sessions),
                              answer = std::move(answer)](const command_result& outcome) mutable {
                               if (!outcome) return answer(outcome.failure());
                               end_each(who, std::move(left), std::move(answer));
                             });
}

void control_session_gateway::end_others(const caller& who, reply<void> answer) {
  auto sessions = session_ids_of(services_.control.view(), who.user);
  if (!sessions) return answer(sessions.failure());
  std::erase(*sessions, who.session);
  end_each(who, *std::move(sessions), std::move(answer));
}

/// Refuses on the caller's thread what needs no password to be refused.
void control_session_gateway::confirm(const caller& who, const std::string& password,
                                      std::function<result<command_body>()> make,
                                      reply<void> answer) {
  const auto owner = user_of_token(services_.control.view(), who.user);
  if (!owner) return answer(owner.failure());
  if (auto admitted = attempts_.admit(owner->email); !admitted) return answer(admitted);
  submit(std::shared_ptr<confirmed_change>(
      new confirmed_change{who, secret_text(password), std::move(make), std::move(answer)}));
}

result<profile> control_session_gateway::self(const caller& who) const {
  const auto now = services_.control.view();
  auto found = user_of_token(now, who.user);
  if (!found) return found.failure();
  return profile_of(now, *std::move(found));
}

/// Runs on the passwords' thread. The session is opened for the user as they were when the
/// password was found right: one that got another password meanwhile gives no session for the old
/// one.
void control_session_gateway::log_in(const std::shared_ptr<login_attempt>& attempt) {
  if (auto admitted = attempts_.admit(attempt->email); !admitted) {
    return attempt->answer(admitted.failure());
  }
  auto owner = authenticated(*attempt);
  if (!owner) return attempt->answer(owner.failure());
  auto who = owner_from(owner->user, attempt->source_address);
  who.terms.expected_revisions = {owner->user.revision};
  open(*std::move(owner), who, attempt->proof, [this, attempt](result<token_grant> grant) {
    if (is_outdated(grant)) {
      if (++attempt->tries < tries_max) return submit(attempt);
      return attempt->answer(changed_too_often());
    }
    if (is_without_user(grant)) return attempt->answer(wrong_credentials());
    attempt->answer(std::move(grant));
  });
}

void control_session_gateway::open(profile owner, const caller& who,
                                   std::optional<factor_proof> proof, reply<token_grant> answer) {
  const auto token =
      refresh_token::make(services_.proposer.make_id<session_id>(), services_.random);
  const auto now = services_.time.now();
  const session opened{token.session, owner.user.id, token.hash(), now, now + refresh_token_life};
  auto grant = grant_for(std::move(owner), token);
  if (!grant) return answer(grant.failure());
  services_.proposer.propose(who, open_session{opened, std::move(proof)},
                             [grant = *std::move(grant),
                              answer = std::move(answer)](const command_result& outcome) mutable {
                               outcome ? answer(std::move(grant)) : answer(outcome.failure());
                             });
}

/// As log_in, about the current password.
void control_session_gateway::carry_out(const std::shared_ptr<confirmed_change>& change) {
  const auto owner = user_of_token(services_.control.view(), change->who.user);
  if (!owner) return change->answer(owner.failure());
  if (auto admitted = attempts_.admit(owner->email); !admitted) {
    return change->answer(admitted.failure());
  }
  const auto is_right = is_typed_password(owner->password_hash, change->current.text);
  if (!is_right) return change->answer(is_right.failure());
  if (!*is_right) {
    attempts_.count(owner->email);
    return change->answer(wrong_password());
  }
  attempts_.forgive(owner->email);
  auto body = change->make();
  if (!body) return change->answer(body.failure());
  auto who = change->who;
  who.terms.expected_revisions = {owner->revision};
  services_.proposer.propose(who, *std::move(body), [this, change](const command_result& outcome) {
    if (is_outdated(outcome)) {
      if (++change->tries < tries_max) return submit(change);
      return change->answer(changed_too_often());
    }
    if (!outcome) return change->answer(outcome.failure());
    change->answer({});
  });
}

/// The user, if password and code are theirs. Who does not exist costs the same time.
result<profile> control_session_gateway::authenticated(login_attempt& attempt) {
  const auto now = services_.control.view();
  auto found = find_user_by_email(now, attempt.email);
  if (!found) return found.failure();
  const auto is_right =
      is_typed_password(*found ? (*found)->password_hash : unmatched_hash_, attempt.password.text);
  if (!is_right) return is_right.failure();
  if (!*found || !*is_right) {
    attempts_.count(attempt.email);
    return wrong_credentials();
  }
  attempt.proof.reset();
  if (const auto& factor = (*found)->second_factor) {
    if (attempt.otp.empty())
      return error(errc::invalid_argument, "otp_required", "the user has a second factor")
          .at("otp");
    const auto secret = services_.key.open(factor->sealed_secret);
    if (!secret) return secret.failure();
    attempt.proof = proof_of(attempt.otp, *factor, *secret, services_.time.now());
    if (!attempt.proof) {
      attempts_.count(attempt.email);
      return error(errc::invalid_argument, "invalid_grant",
                   "the code is wrong, or was used already");
    }
  }
  attempts_.forgive(attempt.email);
  return profile_of(now, **std::move(found));
}

/// Of a token that may be good; whether it is, `apply` decides. Sorts out what nobody was ever
/// given, so that such texts cost no command.
result<profile> control_session_gateway::owner_of(const refresh_token& presented) const {
  const auto now = services_.control.view();
  const auto session = find_session(now, presented.session);
  if (!session) return session.failure();
  if (!*session || (*session)->expires_at <= services_.time.now()) return invalid_refresh_token();
  auto found = find_user(now, (*session)->user);
  if (!found) return found.failure();
  if (!*found) return invalid_refresh_token();
  return profile_of(now, **std::move(found));
}

result<token_grant> control_session_gateway::grant_for(profile owner,
                                                       const refresh_token& token) const {
  const auto keys = keyring_.current(services_.control.view());
  if (!keys) return keys.failure();
  const auto now = std::chrono::floor<std::chrono::seconds>(services_.time.now());
  token_grant grant;
  grant.expires_in = access_token_life;
  grant.expires_at = now + access_token_life;
  grant.access_token = sign(
      {owner.user.id, owner.user.account, token.session, owner.user.role, now, grant.expires_at},
      (*keys)->front());
  grant.refresh_token = token.str();
  grant.owner = std::move(owner);
  return grant;
}

}  // namespace statushive
