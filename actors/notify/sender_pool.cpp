#include "actors/notify/sender_pool.hpp"

namespace statushive::notify {

void sender_pool::run(job what) {
  std::unique_lock lock(mutex_);
  if (free_.empty()) {
    auto thread =
        std::make_unique<worker>("sender", [] { return worker::until_woken; }, on_failure_);
    free_.push_back(&all_.emplace_back(sender{make_transport(is_stopping_), std::move(thread)}));
  }
  auto* const one = free_.back();
  free_.pop_back();
  lock.unlock();
  one->thread->post([this, one, what = std::move(what)] {
    const auto then = what(*one->way);
    {
      const std::lock_guard again(mutex_);
      free_.push_back(one);
    }
    then();
  });
}

void sender_pool::stop() {
  is_stopping_ = true;
  for (auto& one : all_)
    one.thread->stop();
}

}  // namespace statushive::notify
