#pragma once

#include <memory>

#include "actors/gateway/control/control_session_gateway.hpp"
#include "actors/gateway/provider/oidc_client.hpp"

namespace statushive {

/// Asks the provider on a thread of its own, and lets in whom it names by their e-mail address. New
/// users join the first administrator's account. REQUIRES: it is destroyed after stop() and the
/// control plane's last callback.
class control_provider_gateway final : public provider_gateway {
 public:
  static constexpr size_t queued_max = 32;

  /// `sessions` outlives the object.
  control_provider_gateway(const gateway_services& shared, provider_options options,
                           control_session_gateway& sessions, node_id self);

  [[nodiscard]] std::string name() const override;
  [[nodiscard]] std::string make_seed() const override;
  void begin(const provider_visit& visit, reply<std::string> answer) override;
  void finish(const provider_visit& visit, const provider_return& brought,
              const std::string& source_address, reply<token_grant> answer) override;

  void stop() { thread_.stop(); }
  [[nodiscard]] job_thread::statistics queue() const { return thread_.counters(); }

 private:
  /// Answers the user as the provider has them.
  void adopt(const provider_identity& named, reply<user_id> answer);

  const gateway_services services_;
  const provider_options options_;
  control_session_gateway& sessions_;
  const node_id self_;
  const std::unique_ptr<fetch::http_client> http_;
  oidc_client client_;
  job_thread thread_;
};

}  // namespace statushive
