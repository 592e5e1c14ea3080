#include "cluster/control/control_machine.hpp"

namespace statushive::cluster {

result<std::string> control_machine::apply(uint64_t index, std::string_view encoded,
                                           storage::state_transaction& batch) {
  version_.begin_change();
  auto applied = state_.apply(index, encoded, batch);
  if (!applied) return applied.failure();
  if (!applied->events.empty()) unpublished_.emplace_back(index, std::move(applied->events));
  stirred_.insert(stirred_.end(), applied->stirred.begin(), applied->stirred.end());
  return encode(applied->outcome);
}

void control_machine::applied(uint64_t /*index*/) {
  version_.end_change();
  if (!stirred_.empty()) listener_.on_outbox_changed(std::exchange(stirred_, {}));
  for (const auto& [index, events] : std::exchange(unpublished_, {}))
    listener_.on_applied(index, events);
}

void control_machine::reset(uint64_t index) {
  version_.begin_change();
  version_.end_change();
  unpublished_.clear();
  listener_.on_reset(index);
}

}  // namespace statushive::cluster
