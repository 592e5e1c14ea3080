#include "actors/gateway/control/control_session_gateway.hpp"

#include <utility>
#include <vector>

#include "actors/gateway/identity/access_token.hpp"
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
bool is_outdated(const command_result& outcome) {
  return !outcome && outcome.failure().reason() == "if_match_failed";
}

/// Whether the user went before the command came.
bool is_without_user(const command_result& outcome) {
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
  std::string source_address;
  reply<token_grant> answer;
  int tries = 0;
};

struct control_session_gateway::password_change {
  caller who;
  secret_text current;
  secret_text wanted;
  reply<void> answer;
  int tries = 0;
};

control_session_gateway::control_session_gateway(const gateway_services& shared)
    : services_(shared),
      keyring_(shared.key),
      identifier_(shared, keyring_),
      attempts_(wrong_passwords_max, addresses_max, "this e-mail address", shared.time),
      unmatched_hash_(unmatched_password_hash(shared.random)) {}

void control_session_gateway::log_in(const std::string& email, const std::string& password,
                                     const std::string& source_address, reply<token_grant> answer) {
  if (services_.is_stopping) return answer(refused_stopping());
  auto address = normalized_email(email);
  if (auto admitted = attempts_.admit(address); !admitted) {
    return answer(admitted.failure());
  }
  submit(std::shared_ptr<login_attempt>(new login_attempt{std::move(address), secret_text(password),
                                                          source_address, std::move(answer)}));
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
  if (auto sound = check_password_change(who, new_password); !sound) {
    return answer(sound.failure());
  }
  submit(std::shared_ptr<password_change>(new password_change{
      who, secret_text(current_password), secret_text(new_password), std::move(answer)}));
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

void control_session_gateway::submit(std::shared_ptr<password_change> change) {
  services_.passwords.submit(change->who.account, [this, change](const result<void>& turn) {
    if (!turn) return change->answer(turn.failure());
    change_password(change);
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
result<void> control_session_gateway::check_password_change(const caller& who,
                                                            const std::string& wanted) {
  if (auto allowed = require_session(who); !allowed) return allowed;
  if (auto sound = validate_password(wanted, "new_password"); !sound) return sound;
  const auto owner = user_of_token(services_.control.view(), who.user);
  if (!owner) return owner.failure();
  return attempts_.admit(owner->email);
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
  const auto token =
      refresh_token::make(services_.proposer.make_id<session_id>(), services_.random);
  const auto now = services_.time.now();
  const session opened{token.session, owner->user.id, token.hash(), now, now + refresh_token_life};
  auto who = owner_from(owner->user, attempt->source_address);
  who.terms.expected_revisions = {owner->user.revision};
  auto grant = grant_for(*std::move(owner), token);
  if (!grant) return attempt->answer(grant.failure());
  services_.proposer.propose(
      who, open_session{opened},
      [this, attempt, grant = *std::move(grant)](const command_result& outcome) mutable {
        if (is_outdated(outcome)) {
          if (++attempt->tries < tries_max) return submit(attempt);
          return attempt->answer(changed_too_often());
        }
        if (is_without_user(outcome)) return attempt->answer(wrong_credentials());
        if (!outcome) return attempt->answer(outcome.failure());
        attempt->answer(std::move(grant));
      });
}

/// The same about the current password.
void control_session_gateway::change_password(const std::shared_ptr<password_change>& change) {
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
  auto hash = hash_password(change->wanted.text);
  if (!hash) return change->answer(hash.failure());
  auto who = change->who;
  who.terms.expected_revisions = {owner->revision};
  services_.proposer.propose(who,
                             statushive::change_password{who.user, *std::move(hash), who.session},
                             [this, change](const command_result& outcome) {
                               if (is_outdated(outcome)) {
                                 if (++change->tries < tries_max) return submit(change);
                                 return change->answer(changed_too_often());
                               }
                               if (!outcome) return change->answer(outcome.failure());
                               change->answer({});
                             });
}

/// The user, if the password is theirs. Who does not exist costs the same time.
result<profile> control_session_gateway::authenticated(const login_attempt& attempt) {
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
