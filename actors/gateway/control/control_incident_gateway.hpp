#pragma once

#include "actors/gateway/control/gateway_services.hpp"
#include "actors/gateway/incident_gateway.hpp"

namespace statushive {

/// Incidents as the replicated state holds them. Reads of few rows happen on the caller's thread,
/// long ones on the thread for long reads; changes are commands, and what they name is looked up by
/// `apply`. REQUIRES: it is destroyed after the threads of its services were stopped and the
/// control plane made its last callback.
class control_incident_gateway final : public incident_gateway {
 public:
  explicit control_incident_gateway(const gateway_services& shared);

  void list(const caller& who, const incident_query& query, reply<incident_list> answer) override;
  void show(const caller& who, const incident_id& id, reply<incident_report> answer) override;
  void create(const caller& who, incident_draft draft, reply<incident> answer) override;
  void update(const caller& who, const incident_id& id, incident_patch patch,
              reply<incident> answer) override;
  void remove(const caller& who, const incident_id& id, reply<void> answer) override;
  void add_update(const caller& who, const incident_id& id, incident_note note,
                  reply<incident_report> answer) override;
  void timeline(const caller& who, const incident_id& id,
                reply<std::vector<timeline_entry>> answer) override;
  void merge(const caller& who, const incident_id& id, std::vector<incident_id> others,
             reply<incident> answer) override;
  [[nodiscard]] bool is_hidden(const incident& which) const override;

 private:
  [[nodiscard]] result<incident_list> page(const account_id& account,
                                           const incident_query& query) const;
  [[nodiscard]] result<incident_report> report(const incident_id& id) const;
  /// For a change of it.
  [[nodiscard]] result<incident> changeable(const caller& who, const incident_id& id) const;
  /// What to open, with the words of the template.
  [[nodiscard]] result<create_incident> completed(const caller& who, incident_draft draft) const;

  const gateway_services services_;
};

}  // namespace statushive
