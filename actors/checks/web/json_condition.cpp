#include "actors/checks/web/json_condition.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <vector>

#include <boost/json.hpp>

#include "proto/vocabulary/text.hpp"

namespace statushive::checks {
namespace {

namespace json = boost::json;

/// The longer ones first.
constexpr auto comparisons =
    std::to_array<std::string_view>({"==", "!=", "<=", ">=", "<", ">", "contains "});

struct json_test {
  std::vector<std::string_view> steps;
  std::string_view path;
  std::string_view comparison;
  std::string_view value;
};

template <class Number>
std::optional<Number> number_in(std::string_view text) {
  Number number{};
  const auto [end, status] = std::from_chars(text.data(), text.data() + text.size(), number);
  return status == std::errc() && end == text.data() + text.size() ? std::optional(number)
                                                                   : std::nullopt;
}

/// One step from the front of `rest`, which stays as it is if there is none.
std::optional<std::string_view> take_step(std::string_view& rest) {
  const bool is_quoted = rest.starts_with("[\"") || rest.starts_with("['");
  const size_t closing = is_quoted ? 2 : rest.starts_with('[') ? 1 : 0;
  const size_t from = rest.starts_with('.') ? 1 : closing;
  const auto end = is_quoted     ? rest.find(std::string{rest[1], ']'}, from)
                   : closing > 0 ? rest.find(']')
                                 : std::min(rest.find_first_of(".[] =!<>*(", from), rest.size());
  if (end == from || end == std::string_view::npos) return {};
  const auto step = rest.substr(from, end - from);
  if (closing == 1 && !number_in<size_t>(step)) return {};
  rest.remove_prefix(end + closing);
  return step;
}

result<json_test> parse_test(std::string_view text) {
  auto rest = text.substr(text.starts_with('$') ? 1 : 0);
  const auto taken = [&] { return text.substr(0, text.size() - rest.size()); };
  const auto needs = [&](const std::string& what) {
    return invalid_field("json_condition", "needs " + what + " at character " +
                                               std::to_string(utf8_characters(taken()) + 1));
  };
  const auto skip_blanks = [&] {
    rest.remove_prefix(std::min(rest.find_first_not_of(' '), rest.size()));
  };
  json_test test;
  while (taken().empty() || rest.starts_with('.') || rest.starts_with('[')) {
    const auto step = take_step(rest);
    if (!step) return needs(R"(a step such as .name, ["name"] or [0])");
    test.steps.push_back(*step);
  }
  test.path = taken();
  skip_blanks();
  if (rest.empty()) return test;
  const auto* found =
      std::ranges::find_if(comparisons, [&](auto one) { return rest.starts_with(one); });
  if (found == comparisons.end()) return needs("one of == != < <= > >= contains");
  test.comparison = trimmed(*found);
  rest.remove_prefix(found->size());
  skip_blanks();
  test.value = rest;
  const bool is_order = found->starts_with('<') || found->starts_with('>');
  if (is_order && !number_in<double>(rest)) return needs("a number");
  if (rest.empty() || rest.starts_with('=')) return needs("a value");
  return test;
}

std::string text_of(const json::value& value) {
  if (value.is_string()) return std::string(value.get_string());
  if (!value.is_double()) return json::serialize(value);
  std::array<char, 32> digits{};  // Boost.JSON would write 1.5E0.
  return {digits.data(), std::to_chars(digits.begin(), digits.end(), value.get_double()).ptr};
}

std::string expected_text(std::string_view typed) {
  if (typed.size() > 1 && typed.starts_with('\'') && typed.ends_with('\''))
    return std::string(typed.substr(1, typed.size() - 2));
  json::error_code failed;
  const auto value = json::parse(typed, failed);
  return failed ? std::string(typed) : text_of(value);
}

bool holds(const json::value& value, std::string_view comparison, const std::string& expected) {
  if (comparison == "contains") {
    if (!value.is_array()) return text_of(value).find(expected) != std::string::npos;
    return std::ranges::any_of(value.get_array(),
                               [&](const json::value& one) { return holds(one, "==", expected); });
  }
  const auto text = text_of(value);
  const auto [left, right] =
      std::pair(number_in<long double>(text), number_in<long double>(expected));
  const bool is_equal = text == expected || (left && left == right);
  if (comparison == "!=") return !is_equal;
  if (is_equal || comparison == "==") return is_equal && comparison.ends_with('=');
  return left && (comparison.starts_with('<') ? left < right : left > right);
}

}  // namespace

result<void> validate_json_condition(std::string_view condition) {
  const auto test = parse_test(condition);
  return test ? result<void>() : test.failure();
}

std::optional<check_failure> judge_json(std::string_view condition, std::string_view body) {
  constexpr auto mismatch = failure_reason::json_mismatch;
  const auto test = parse_test(condition);
  if (!test) return failure_for(failure_reason::internal, {test.failure().message()});
  json::error_code failed;
  json::monotonic_resource memory;
  json::parse_options lenient;
  lenient.max_depth = 200;
  lenient.allow_invalid_utf8 = true;
  const auto whole = json::parse(trimmed(body), failed, &memory, lenient);
  if (failed) return failure_for(mismatch, {}, "none");
  const auto* at = &whole;
  json::value length;
  for (const auto step : test->steps) {
    if (const auto* list = at->if_array()) {
      length = list->size();
      at = step == "length" ? &length
                            : list->if_contains(number_in<size_t>(step).value_or(SIZE_MAX));
    } else {
      at = at->is_object() ? at->get_object().if_contains(step) : nullptr;
    }
    if (at == nullptr) return failure_for(mismatch, {test->path}, "absent");
  }
  if (test->comparison.empty() || holds(*at, test->comparison, expected_text(test->value)))
    return {};
  const auto expected = (test->comparison == "==" ? "" : std::string(test->comparison) + ' ') +
                        std::string(test->value);
  return failure_for(mismatch, {test->path, first_line(text_of(*at), 60), expected});
}

}  // namespace statushive::checks
