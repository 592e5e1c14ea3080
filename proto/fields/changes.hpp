#pragma once

#include <cassert>
#include <type_traits>
#include <utility>

#include "proto/fields/record_json.hpp"

namespace statushive {

/// New values for some members of a record; the others stay as they are.
template <class T>
class changes {
 public:
  [[nodiscard]] static const record& rows_of_record() { return T::rows(); }

  /// Those that set every member.
  [[nodiscard]] static changes to(T values) {
    changes all;
    all.values_ = std::move(values);
    all.set_ = ~uint64_t{0} >> (64 - T::rows().rows().size());
    return all;
  }

  /// The member's new value, for writing: `patch[&monitor_spec::name] = "Shop"`. REQUIRES: it has a
  /// row.
  template <class Member>
  [[nodiscard]] Member& operator[](Member T::* member) {
    set_ |= bit_of(member);
    return values_.*member;
  }
  /// Null where the member stays as it is.
  template <class Member>
  [[nodiscard]] const Member* find(Member T::* member) const {
    return (set_ & bit_of(member)) != 0 ? &(values_.*member) : nullptr;
  }
  /// Leaves the member as it is, after all.
  template <class Member>
  void forget(Member T::* member) {
    values_.*member = Member();
    set_ &= ~bit_of(member);
  }
  /// Sets a member from its JSON value. REQUIRES: `about` is one of the record's rows, and the
  /// value passed check_body.
  void take(const row& about, const json_value& value) {
    take_member(&values_, about, value);
    set_ |= uint64_t{1} << (&about - T::rows().rows().data());
  }
  [[nodiscard]] bool is_empty() const { return set_ == 0; }

  [[nodiscard]] T applied_to(T to) const {
    const auto rows = T::rows().rows();
    for (size_t i = 0; i < rows.size(); ++i) {
      if ((set_ >> i & 1) != 0)
        rows[i].where.type->copy(rows[i].where.in(&to), rows[i].in(&values_));
    }
    return to;
  }

  friend bool operator==(const changes& one, const changes& other) {
    return one.set_ == other.set_ && one.applied_to(T()) == other.applied_to(T());
  }

 private:
  template <class U>
  friend constexpr member_type detail::make_member_type();

  template <class Member>
  [[nodiscard]] uint64_t bit_of(Member T::* member) const {
    const auto rows = T::rows().rows();
    for (size_t i = 0; i < rows.size(); ++i) {
      if (rows[i].in(&values_) == &(values_.*member)) return uint64_t{1} << i;
    }
    assert(false && "a member without a row");
    return 0;
  }

  T values_{};
  uint64_t set_ = 0;  ///< A bit for each row, in their order.
};

}  // namespace statushive
