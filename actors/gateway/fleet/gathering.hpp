#pragma once

#include <atomic>
#include <functional>
#include <memory>
#include <vector>

namespace statushive {

/// Waits for several answers, which may come on any threads: gives the function that takes each
/// with its place, once. `done` runs within the last call, or this one if none is expected.
template <class T>
[[nodiscard]] auto gathering(size_t count, std::function<void(std::vector<T>)> done) {
  struct gathered {
    explicit gathered(size_t expected) : answers(expected), missing(expected) {}
    std::vector<T> answers;
    std::atomic<size_t> missing;
  };
  if (count == 0) done({});
  return [all = std::make_shared<gathered>(count), done = std::move(done)](size_t place, T answer) {
    all->answers[place] = std::move(answer);
    if (--all->missing == 0) done(std::move(all->answers));
  };
}

}  // namespace statushive
