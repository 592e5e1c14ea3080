#include "rest/public/response_chart.hpp"

#include <algorithm>
#include <array>
#include <cstdint>

#include "rest/documents/html_text.hpp"

namespace statushive::rest {
namespace {

using namespace std::chrono_literals;

constexpr auto span_shown = 24h;
/// Shorter ones would leave gaps between the points.
constexpr auto step = public_response_step;
constexpr size_t steps = span_shown / step;
/// Of the drawing, in its own units; the page stretches it.
constexpr uint64_t height = 100;

struct mean {
  uint64_t sum = 0;
  uint32_t count = 0;
  [[nodiscard]] uint64_t value() const { return sum / count; }
};

using step_means = std::array<mean, steps>;

step_means means_of(std::span<const public_response> responses, timestamp until) {
  step_means means;
  for (const auto& one : responses) {
    const auto age = until - one.at;
    if (age < 0ms || age >= span_shown) continue;
    auto& into = means[steps - 1 - static_cast<size_t>(age / step)];
    into.sum += one.average_ms;
    ++into.count;
  }
  return means;
}

/// The least of 1, 2, 5, 10, 20, ... that is not below the value.
uint64_t scale_for(uint64_t value) {
  for (uint64_t power = 1;; power *= 10) {
    for (const uint64_t digit : {1u, 2u, 5u}) {
      if (digit * power >= value) return digit * power;
    }
  }
}

/// An area under each run of steps with data. Its outline is closed outside of what is shown, so
/// that it seems a line.
std::string path_of(const step_means& means, uint64_t scale) {
  const auto y = [&](size_t at) {
    // At the edge the line would not be seen.
    return std::to_string(height - std::max<uint64_t>(means[at].value() * height / scale, 1));
  };
  std::string path;
  for (size_t at = 0; at < steps; ++at) {
    if (means[at].count == 0) continue;
    const bool is_at_edge = at == 0;
    path += "M" + std::string(is_at_edge ? "-1" : std::to_string(at)) + " 104V" + y(at);
    const char* separator = "L";
    for (; at < steps && means[at].count > 0; ++at) {
      path.append(separator).append(std::to_string(at)).append(" ").append(y(at));
      separator = " ";
    }
    path += "H" + std::to_string(at == steps ? steps + 1 : at) + "V104z";
  }
  return path;
}

}  // namespace

std::string response_chart(std::span<const public_response> responses, timestamp until,
                           const page_text& text) {
  const auto means = means_of(responses, until);
  mean all;
  uint64_t least = UINT64_MAX;
  uint64_t most = 0;
  for (const auto& one : means) {
    if (one.count == 0) continue;
    all.sum += one.value();
    ++all.count;
    least = std::min(least, one.value());
    most = std::max(most, one.value());
  }
  if (all.count == 0) return {};
  const auto ms = [&](uint64_t value) { return text.milliseconds(static_cast<uint32_t>(value)); };
  const auto scale = scale_for(std::max<uint64_t>(most, 10));
  const auto& words = text.words();
  const auto summary = filled(words.response_figures, {ms(all.value()), ms(least), ms(most)});
  return "<figure class=\"chart\"><figcaption><b>" + escaped(words.response_time) + "</b> " +
         escaped(summary) + "</figcaption><div class=\"plot\" data-top=\"" + ms(scale) +
         "\"><svg viewBox=\"0 0 " + std::to_string(steps) +
         " 100\" preserveAspectRatio=\"none\" aria-hidden=\"true\"><path d=\"" +
         path_of(means, scale) + "\"/></svg></div><div class=\"axis\" aria-hidden=\"true\"><span>" +
         text.clock(until - span_shown) + "</span><span>" + text.clock(until - span_shown / 2) +
         "</span><span>" + text.clock(until) + "</span></div></figure>\n";
}

}  // namespace statushive::rest
