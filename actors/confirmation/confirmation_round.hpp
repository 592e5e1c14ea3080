#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "actors/roles/confirmation_role.hpp"
#include "proto/vocabulary/ids.hpp"

namespace statushive::actors {

/// Whom to ask about one failure, and what their answers amount to. As many are asked at a time as
/// are needed; one that says nothing is replaced by the next. The first that reaches the target
/// ends the round. No CAF, no clock: pure.
class confirmation_round {
 public:
  enum class outcome : uint8_t {
    open,
    confirmed,     ///< As many see the failure as were asked for, or as there are.
    contradicted,  ///< One does not.
    undecided      ///< Too few said anything.
  };

  /// `witnesses`: live ones, in the order in which to ask them.
  confirmation_round(std::vector<node_id> witnesses, size_t confirmations);

  /// Whom to ask now; to be called until it answers nothing, at the start and after each report.
  [[nodiscard]] std::optional<node_id> next();
  /// What one of them found; nothing if it did not say.
  void reported(node_id witness, std::optional<checks::check_outcome> found);

  [[nodiscard]] outcome standing() const;
  /// Of those who said something.
  [[nodiscard]] const std::vector<witness_report>& reports() const { return reports_; }
  [[nodiscard]] std::vector<witness_report> take_reports() { return std::move(reports_); }

 private:
  std::vector<node_id> witnesses_;
  size_t needed_;
  size_t asked_ = 0;  ///< The first ones of witnesses_.
  size_t open_ = 0;   ///< Of them, without an answer yet.
  size_t agreed_ = 0;
  bool is_contradicted_ = false;
  std::vector<witness_report> reports_;
};

}  // namespace statushive::actors
