#pragma once

#include <cstdint>
#include <string>

#include "actors/gateway/control/gateway_services.hpp"
#include "actors/gateway/identity/wrong_passwords.hpp"
#include "actors/gateway/public_page_gateway.hpp"
#include "proto/model/status_page.hpp"
#include "proto/vocabulary/figures.hpp"

namespace statushive {

/// Status pages out of pages_in_use; the replicated state is asked for those that are not, and for
/// passwords. REQUIRES: it is destroyed after the threads of its services were stopped.
class control_public_page_gateway final : public public_page_gateway {
 public:
  /// Wrong passwords that an address may have at a page on this node, and how many pairs of them
  /// are remembered. Not of all addresses together, or anybody could lock out all visitors.
  static constexpr rate wrong_passwords_max{10, std::chrono::minutes(15)};
  static constexpr size_t visitors_max = 65'536;

  /// `pages` must outlive the object.
  control_public_page_gateway(const gateway_services& shared, pages_in_use& pages);

  void show(const page_name& which, const page_visitor& who, reply<shared_page> answer) override;
  void follow(const std::string& slug, const page_visitor& who, std::optional<event_position> after,
              reply<page_stream> answer) override;
  [[nodiscard]] bool has_domain(const std::string& host) const override;
  [[nodiscard]] result<status_page_spec> cover(const page_name& which) const override;
  void show_monitor(const monitor_id& which, reply<shared_page> answer) override;
  void enter(const std::string& slug, const std::string& password,
             const std::string& source_address, reply<page_pass> answer) override;

  struct statistics {
    uint64_t passwords_failed = 0;
    uint64_t passwords_refused = 0;
    static const figure_rows<statistics> figures;
  };
  [[nodiscard]] statistics counters() const { return {attempts_.failed(), attempts_.refused()}; }

 private:
  struct entrance;

  [[nodiscard]] result<status_page> stored(const page_name& which) const;
  [[nodiscard]] result<void> admit(const status_page& page, std::string_view password_hash,
                                   const page_visitor& who) const;
  [[nodiscard]] result<page_pass> checked_pass(const entrance& attempt);

  const gateway_services services_;
  pages_in_use& pages_;
  wrong_passwords attempts_;
};

}  // namespace statushive
