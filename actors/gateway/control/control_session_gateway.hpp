#pragma once

#include <cstdint>
#include <functional>
#include <memory>

#include "actors/gateway/control/gateway_services.hpp"
#include "actors/gateway/identity/rate_limiter.hpp"
#include "actors/gateway/identity/refresh_token.hpp"
#include "actors/gateway/identity/token_identifier.hpp"
#include "actors/gateway/identity/token_keyring.hpp"
#include "actors/gateway/identity/wrong_passwords.hpp"
#include "actors/gateway/session_gateway.hpp"
#include "proto/vocabulary/figures.hpp"

namespace statushive {

/// Logins, sessions and passwords against the users of the replicated state. REQUIRES: it is
/// destroyed after the threads of its services were stopped and the control plane made its last
/// callback.
class control_session_gateway final : public session_gateway {
 public:
  /// Wrong passwords that an e-mail address may have on this node, and how many addresses are
  /// remembered for it.
  static constexpr rate wrong_passwords_max{10, std::chrono::minutes(15)};
  static constexpr size_t addresses_max = 65'536;

  explicit control_session_gateway(const gateway_services& shared);

  void log_in(const password_credentials& given, const std::string& source_address,
              reply<token_grant> answer) override;
  void log_in_locally(const caller& who, reply<token_grant> answer) override;
  void refresh(const std::string& refresh_token, const std::string& source_address,
               reply<token_grant> answer) override;
  [[nodiscard]] result<token_grant> resume(std::string_view refresh_token) const override;
  [[nodiscard]] result<caller> invited(std::string_view sign_in_code) const override;
  [[nodiscard]] result<caller> identify(std::string_view token) const override;
  [[nodiscard]] result<std::vector<std::string>> token_keys() const override;
  void log_out(const caller& who, logout_scope which, reply<void> answer) override;
  void change_password(const caller& who, const std::string& current_password,
                       const std::string& new_password, reply<void> answer) override;
  [[nodiscard]] result<factor_offer> offer_factor(const caller& who) const override;
  void set_factor(const caller& who, const factor_change& wanted,
                  reply<std::vector<std::string>> answer) override;
  void show_self(const caller& who, reply<profile> answer) override;

  /// A session for somebody who has proved elsewhere who they are.
  void admit(const user_id& who, const std::string& source_address, reply<token_grant> answer);

  struct statistics {
    uint64_t attempts_failed = 0;
    uint64_t attempts_refused = 0;
    size_t addresses = 0;  ///< With a wrong password lately; at most addresses_max.
    uint64_t identities_remembered = 0;
    uint64_t identities_looked_up = 0;
    static const figure_rows<statistics> figures;
  };
  [[nodiscard]] statistics counters() const;

 private:
  struct login_attempt;
  struct confirmed_change;

  void submit(std::shared_ptr<login_attempt> attempt);
  void submit(std::shared_ptr<confirmed_change> change);
  void end_each(const caller& who, std::vector<session_id> sessions, reply<void> answer);
  void end_others(const caller& who, reply<void> answer);
  void confirm(const caller& who, const std::string& password,
               std::function<result<command_body>()> make, reply<void> answer);
  [[nodiscard]] result<profile> self(const caller& who) const;
  void log_in(const std::shared_ptr<login_attempt>& attempt);
  void carry_out(const std::shared_ptr<confirmed_change>& change);
  [[nodiscard]] result<profile> authenticated(login_attempt& attempt);
  void open(profile owner, const caller& who, std::optional<factor_proof> proof,
            reply<token_grant> answer);
  [[nodiscard]] result<profile> owner_of(const refresh_token& presented) const;
  [[nodiscard]] result<token_grant> grant_for(profile owner, const refresh_token& token) const;

  const gateway_services services_;
  const token_keyring keyring_;
  const token_identifier identifier_;
  wrong_passwords attempts_;
  const std::string unmatched_hash_;
};

}  // namespace statushive
