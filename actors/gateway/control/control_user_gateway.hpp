#pragma once

#include "actors/gateway/control/gateway_services.hpp"
#include "actors/gateway/user_gateway.hpp"

namespace statushive {

/// Users and accounts as the replicated state holds them. Few rows are read on the caller's thread,
/// long walks over the list on the thread for long reads; new passwords are hashed on the
/// passwords' thread. Changes are commands. What a gateway answers has no password's hash.
/// REQUIRES: it is destroyed after the threads of its services were stopped and the control plane
/// made its last callback.
class control_user_gateway final : public user_gateway {
 public:
  explicit control_user_gateway(const gateway_services& shared);

  void list(const caller& who, const user_query& query, reply<user_list> answer) override;
  void team(const caller& who, reply<user_list> answer) override;
  void show(const caller& who, const user_id& id, reply<profile> answer) override;
  void create(const caller& who, user_draft draft, reply<profile> answer) override;
  void update(const caller& who, const user_id& id, user_changes changes,
              reply<profile> answer) override;
  void remove(const caller& who, const user_id& id, reply<void> answer) override;

 private:
  struct creation;
  struct change;

  [[nodiscard]] result<profile> existing(const caller& who, const user_id& id) const;
  void begin(const caller& who, const user_draft& draft, reply<profile> answer);
  void begin(const caller& who, const user_id& id, const user_changes& changes,
             reply<profile> answer);
  [[nodiscard]] result<user_list> page(const user_query& query) const;
  [[nodiscard]] result<void> check_draft(const caller& who, const user_draft& draft,
                                         const std::string& email) const;
  [[nodiscard]] result<void> check_changes(const caller& who, const user_id& id,
                                           const user_changes& changes,
                                           const user_patch& patch) const;
  [[nodiscard]] result<std::optional<plan>> plan_for(const user_draft& draft) const;
  void propose(creation& asked) const;
  void propose(change& asked) const;

  const gateway_services services_;
};

}  // namespace statushive
