#pragma once

#include <cassert>
#include <new>
#include <optional>
#include <type_traits>
#include <utility>

#include "proto/vocabulary/error.hpp"

namespace statushive {

/// A value or an error. Programmer errors (reading the wrong half) abort.
/// It is a union, because a std::variant for each of the hundreds of T is slow to compile.
template <class T>
class [[nodiscard]] result {
 public:
  using value_type = T;

  result(T value) : value_(std::move(value)), has_value_(true) {}
  /// A value with its defaults, to be filled where it stays.
  explicit result(std::in_place_t /*tag*/) : value_(), has_value_(true) {}
  result(error failure) : failure_(std::move(failure)), has_value_(false) {}

  result(const result& other) requires std::is_copy_constructible_v<T>
      : has_value_(other.has_value_) {
    if (has_value_) {
      new (&value_) T(other.value_);
    } else {
      new (&failure_) error(other.failure_);
    }
  }
  result(result&& other) noexcept(std::is_nothrow_move_constructible_v<T>) { take(other); }
  /// Ends the program if moving a T throws.
  result& operator=(result other) noexcept {
    destroy();
    take(other);
    return *this;
  }
  ~result() { destroy(); }

  [[nodiscard]] bool has_value() const { return has_value_; }
  explicit operator bool() const { return has_value(); }

  /// REQUIRES: has_value()
  [[nodiscard]] T& value() & { return checked_value(); }
  [[nodiscard]] const T& value() const& { return const_cast<result*>(this)->checked_value(); }
  [[nodiscard]] T&& value() && { return std::move(checked_value()); }
  [[nodiscard]] T& operator*() & { return checked_value(); }
  [[nodiscard]] const T& operator*() const& { return value(); }
  [[nodiscard]] T&& operator*() && { return std::move(checked_value()); }
  [[nodiscard]] T* operator->() { return &checked_value(); }
  [[nodiscard]] const T* operator->() const { return &value(); }

  /// REQUIRES: !has_value()
  [[nodiscard]] const error& failure() const {
    assert(!has_value());
    return failure_;
  }

 private:
  T& checked_value() {
    assert(has_value());
    return value_;
  }

  /// REQUIRES: neither half is alive.
  void take(result& other) {
    has_value_ = other.has_value_;
    if (has_value_) {
      new (&value_) T(std::move(other.value_));
    } else {
      new (&failure_) error(std::move(other.failure_));
    }
  }

  void destroy() {
    if (has_value_) {
      value_.~T();
    } else {
      failure_.~error();
    }
  }

  union {
    T value_;
    error failure_;
  };
  bool has_value_;
};

template <>
class [[nodiscard]] result<void> {
 public:
  using value_type = void;

  // Not `= default`: then each `return {}` would fill the room for an error with zeros.
  result() : failure_(std::nullopt) {}
  result(error failure) : failure_(std::move(failure)) {}

  [[nodiscard]] bool has_value() const { return !failure_; }
  explicit operator bool() const { return has_value(); }

  /// REQUIRES: !has_value()
  [[nodiscard]] const error& failure() const {
    assert(failure_.has_value());
    return *failure_;
  }

 private:
  std::optional<error> failure_;
};

}  // namespace statushive
