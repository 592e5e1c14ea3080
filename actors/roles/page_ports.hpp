#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <unordered_map>
#include <vector>

#include "actors/gateway/pages/pages_in_use.hpp"
#include "actors/gateway/pages/public_page.hpp"
#include "proto/vocabulary/ids.hpp"
#include "proto/vocabulary/result.hpp"
#include "proto/vocabulary/time.hpp"

/// What the actors behind status pages need of the layers below.
namespace statushive::actors {

/// A monitor of a page, as far as its past is looked up.
struct figure_subject {
  monitor_id id;
  monitor_number number;
  friend bool operator==(const figure_subject&, const figure_subject&) = default;
};

/// What the heartbeats say of a monitor, for a page.
struct monitor_figures {
  std::vector<public_day> days;  ///< public_days_shown, oldest first.
  public_past past;
  std::optional<uint32_t> response_ms;
  std::vector<public_response> responses;
};

/// Of all monitors of a page. Immutable once it is shared.
struct page_figures {
  timestamp at;
  /// When all days were read; since then only the latest ones. The epoch where they are to be read
  /// again.
  timestamp days_at;
  std::unordered_map<monitor_id, monitor_figures> of;
};

/// A page that was read from the replicated state.
struct built_page {
  shared_page page;  ///< Null where no figures were given.
  std::vector<figure_subject> monitors;
  std::vector<shard_number> shards;  ///< Of the monitors.
  std::vector<incident_id> incidents;
  timestamp oldest;    ///< From when on the account sees heartbeats.
  uint64_t index = 0;  ///< Log index up to which everything is contained.
};

/// What a status page shows, for who tells it of changes.
struct page_subjects {
  std::vector<monitor_id> monitors;
  std::vector<shard_number> shards;  ///< Of the monitors.
  std::vector<incident_id> incidents;
  friend bool operator==(const page_subjects&, const page_subjects&) = default;
};

/// Makes pages without making an actor wait. Thread-safe. `done` is called once, on any thread;
/// besides the errors below with unavailable `stopping` or `queue_full`.
class page_source {
 public:
  using figures = std::shared_ptr<const page_figures>;
  using built = std::function<void(result<built_page>)>;
  using measured = std::function<void(result<figures>)>;

  virtual ~page_source() = default;
  /// Reads the page and renders it; without figures only what they are to be of. Takes
  /// milliseconds. Errors: not_found; corruption, unavailable `storage_failed`.
  virtual void build(const status_page_id& id, figures with, built done) = 0;
  /// Reads the past of the page's monitors, without what `earlier` (or null) still tells. May take
  /// long. Errors: corruption, unavailable `storage_failed`.
  virtual void measure(const built_page& page, figures earlier, measured done) = 0;
};

}  // namespace statushive::actors
