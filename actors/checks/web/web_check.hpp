#pragma once

#include "actors/checks/web/direct_transfer.hpp"

namespace statushive::checks {

/// A check that consists of HTTP requests. Each goes the direct path where that can do it, else
/// through libcurl.
class web_check : public running_check, direct_transfer::client {
 public:
  explicit web_check(order&& given)
      : running_check(std::move(given)), direct_(around(), *this, *this) {}

 protected:
  /// Completes the request to the current target; again whenever it is sent anew.
  virtual void describe(transfer_spec& into) = 0;
  /// The request is over. Must end the check, or go_to() elsewhere.
  virtual void judge(transfer_facts& facts) = 0;

 private:
  void connect(std::vector<ip_address> addresses) override;
  void wake() override { direct_.wake(); }
  void time_out() override;
  void hang_up() override;
  void on_transfer_end(transfer_facts facts) override;
  void on_odd_answer() override;
  [[nodiscard]] transfer_spec described();
  [[nodiscard]] std::vector<ip_address> next_addresses();
  void ask_libcurl(transfer_spec spec);

  direct_transfer direct_;
  transfer* transfer_ = nullptr;     ///< While libcurl has the request.
  std::vector<ip_address> untried_;  ///< By libcurl.
};

}  // namespace statushive::checks
