#pragma once

#include <atomic>
#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <variant>
#include <vector>

#include "proto/vocabulary/histogram.hpp"
#include "proto/vocabulary/result.hpp"
#include "proto/vocabulary/time.hpp"

namespace statushive {

/// What a node's operators see of a part of it, at GET /metrics: one row for each member of the
/// part's struct of figures, in the static member `figures` of that struct. Alerts and dashboards
/// know the names, the labels and what they mean: they stay.
template <class Of>
struct figure {
  /// A member, what is computed of several (NaN: there is none now), or a bound.
  std::variant<uint64_t Of::*, long Of::*, double Of::*, std::atomic<uint64_t> Of::*, bool Of::*,
               std::chrono::milliseconds Of::*, std::chrono::microseconds Of::*, timestamp Of::*,
               std::optional<timestamp> Of::*, histogram::snapshot Of::*, double (*)(const Of&),
               uint64_t>
      value;
  /// Of a family, which several rows may have in common. Ends in `_total` if it only grows.
  std::string_view name;
  std::string_view help = {};  ///< Empty where another row of the family says it.
  std::string_view label = {};
  std::string_view label_value = {};
};
template <class Of>
using figure_rows = std::vector<figure<Of>>;

/// A number, in seconds where it is a time, or how long many things took.
class figure_value : public std::variant<double, histogram::snapshot> {
 public:
  template <class Number>
    requires std::is_arithmetic_v<Number>
  figure_value(Number value) : variant(static_cast<double>(value)) {}
  template <class Count, class Period>
  figure_value(std::chrono::duration<Count, Period> value)
      : variant(std::chrono::duration<double>(value).count()) {}
  figure_value(timestamp value) : figure_value(value.time_since_epoch()) {}
  figure_value(const std::optional<timestamp>& value);
  figure_value(const std::atomic<uint64_t>& value) : figure_value(value.load()) {}
  figure_value(histogram::snapshot value) : variant(std::move(value)) {}
};

/// The figures of a node, as its parts add them. Made for one text, by one thread.
class figure_list {
 public:
  using labels = std::vector<std::pair<std::string, std::string>>;
  struct family {
    std::string_view help;
    std::vector<std::pair<labels, figure_value>> samples;
  };

  /// One sample; NaN is none. `name` and `help` outlive the list.
  void add(std::string_view name, std::string_view help, figure_value value, labels with = {});
  /// Says what a family is, which samples of several parts may have in common.
  void describe(std::string_view name, std::string_view help) { families_[name].help = help; }
  /// All rows of the struct, with these labels before their own.
  template <class Of>
  void add(const Of& now, const labels& with = {}) {
    for (const auto& row : Of::figures) {
      auto all = with;
      if (!row.label.empty()) all.emplace_back(row.label, row.label_value);
      const auto read = [&](auto what) -> figure_value {
        if constexpr (std::is_arithmetic_v<decltype(what)>) {
          return what;
        } else {
          return std::invoke(what, now);
        }
      };
      add(row.name, row.help, std::visit(read, row.value), std::move(all));
    }
  }
  /// The same; nothing if they could not be read.
  template <class Of>
  void add(const result<Of>& now, const labels& with = {}) {
    if (now) add(*now, with);
  }

  /// By name.
  [[nodiscard]] const std::map<std::string_view, family>& families() const { return families_; }

 private:
  std::map<std::string_view, family> families_;
};

}  // namespace statushive
