#pragma once

#include <algorithm>
#include <array>
#include <initializer_list>
#include <string_view>

namespace statushive {

/// One table of several, for constants.
template <class T, size_t... N>
[[nodiscard]] constexpr std::array<T, (N + ...)> concatenated(const std::array<T, N>&... parts) {
  std::array<T, (N + ...)> all{};
  auto end = all.begin();
  ((end = std::copy(parts.begin(), parts.end(), end)), ...);
  return all;
}

/// A constant name that is made of others. One of more than 64 bytes does not compile.
class concatenated_name {
 public:
  constexpr concatenated_name(std::initializer_list<std::string_view> parts) {
    for (const auto part : parts) {
      for (const char letter : part)
        letters_.at(size_++) = letter;
    }
  }
  [[nodiscard]] constexpr std::string_view view() const { return {letters_.data(), size_}; }

 private:
  std::array<char, 64> letters_{};
  size_t size_ = 0;
};

}  // namespace statushive
