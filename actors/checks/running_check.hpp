#pragma once

#include <memory>
#include <string>
#include <vector>

#include "actors/checks/check_queue.hpp"
#include "actors/checks/resolver.hpp"
#include "actors/checks/transfer_set.hpp"

namespace statushive::checks {

class odd_urls;

/// One check from its start to its outcome, as far as all types agree: it resolves the host, asks
/// the guard about every address, and lets its type (types/) connect to those that are left. All of
/// it on the loop's thread; the deadline is kept by whoever owns the check.
///
/// A time-out counts against the target only if our own queue and loop took little of the time.
class running_check : resolver::waiter {
 public:
  class owner {
   public:
    /// Once for each check.
    virtual void on_check_end(const running_check& ended, check_outcome outcome) = 0;
    /// Has on_time() called, in place of an earlier wish, unless the check ends before.
    virtual void wake_at(const running_check& sleeper, steady_time when) = 0;

   protected:
    ~owner() = default;
  };
  /// What all checks of a loop share; outlives them.
  struct surroundings {
    event_loop& events;
    resolver& names;
    transfer_set& transfers;
    const tls_trust& trust;
    tls_client& tls;
    odd_urls& odd;
    owner& recipient;
    const check_engine::options& settings;
  };
  /// What a check is made of.
  struct order {
    const surroundings& around;
    queued_check taken;
    std::shared_ptr<const address_policy> policy;
    size_t slot;
  };

  explicit running_check(order&& given);
  virtual ~running_check() = default;
  running_check(const running_check&) = delete;
  running_check& operator=(const running_check&) = delete;

  /// May end the check before it returns.
  void start();
  /// The time came that the check asked for, or its deadline, which ends it.
  void on_time(steady_time now);
  /// Ends the check for a reason of ours.
  void cancel(failure why);

  void wake_at(steady_time when) const { around_.recipient.wake_at(*this, when); }

  [[nodiscard]] size_t slot() const { return slot_; }
  [[nodiscard]] steady_time deadline() const { return plan_.deadline; }
  [[nodiscard]] const std::string& origin() const { return plan_.origin; }

 protected:
  virtual void begin() { go_to(target()); }
  /// Begins with the target's addresses: at least one, all permitted.
  virtual void connect(std::vector<ip_address> addresses) = 0;
  /// The deadline came after connect(). Must end the check, or go_to() elsewhere.
  virtual void time_out() = 0;
  /// Lets go of whatever is open. At each end.
  virtual void hang_up() = 0;
  /// After owner::wake_at.
  virtual void wake() {}
  /// What the sentence about a failure says of the way so far.
  [[nodiscard]] virtual std::string way_to(failure_reason /*reason*/) const { return {}; }

  /// Goes on with another target, which is resolved and guarded like the first.
  void go_to(url_target next);
  /// One address failed, and others may not.
  void note_failed_address(failure found);
  /// A connection is over: its times and its certificate count.
  void note(const transfer_facts& facts);
  /// In place of the check's own length; it has no parts then.
  void set_response_time(std::chrono::milliseconds measured) { response_time_ = measured; }
  /// Reached, and yet something is wrong.
  void degrade(const failure& found, uint16_t status = 0);
  /// `status`: of an HTTP answer, 0 without one.
  void succeed(uint16_t status = 0);
  void fail(failure found, uint16_t status = 0);

  [[nodiscard]] const surroundings& around() const { return around_; }
  [[nodiscard]] const check_request& request() const { return plan_.request; }
  [[nodiscard]] const url_target& target() const { return *plan_.target; }
  [[nodiscard]] const address_policy& policy() const { return *policy_; }
  [[nodiscard]] failure_context context() const;
  [[nodiscard]] failure blocked(const std::string& address, std::string_view why) const;

 private:
  enum class phase : uint8_t { running, resolving, ended };

  void on_resolved(const lookup_answer& answer) override;
  void guard(std::vector<ip_address> addresses);
  [[nodiscard]] bool is_own_delay(steady_time now) const;
  void finish(check_result result, const failure& found, uint16_t status);

  const surroundings& around_;
  queued_check plan_;  ///< Its target is the current one.
  const std::shared_ptr<const address_policy> policy_;
  const size_t slot_;
  const steady_time started_;
  phase phase_ = phase::running;
  std::optional<failure> address_failure_;  ///< Of an address of the current target: its first.
  std::optional<ip_address> first_address_;
  std::optional<server_certificate> certificate_;
  std::optional<failure> tolerated_;  ///< The first bad certificate.
  steady_time resolving_since_;
  std::array<steady_time::duration, timed_parts.size()> spent_{};
  std::optional<std::chrono::milliseconds> response_time_;
  bool is_looked_up_ = false;
};

/// What a check says whose last address failed, and perhaps an earlier one. An address without a
/// route from here, as IPv6 often is, says nothing; what the other said counts.
[[nodiscard]] failure telling(failure last, std::optional<failure> earlier);

/// The outcome of a check that ended in the queue.
[[nodiscard]] check_outcome outcome_without_start(const queued_check& unstarted, const failure& why,
                                                  steady_time now);

}  // namespace statushive::checks
