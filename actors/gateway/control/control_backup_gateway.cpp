#include "actors/gateway/control/control_backup_gateway.hpp"

#include <mutex>
#include <utility>

#include "actors/gateway/refusals.hpp"
#include "cluster/control/control_plane.hpp"
#include "storage/backup/backup_stream.hpp"
#include "storage/heartbeat/heartbeat_database.hpp"

namespace statushive {
namespace {

using storage::backup_stream;

/// What is asked for, but for the new archive's id and time. Errors: invalid_argument
/// `invalid_field`.
result<backup_stream::description> description_of(const std::optional<backup_base>& since) {
  backup_stream::description what;
  if (!since) return what;
  const auto base = storage::archive_id::parse(since->archive_id);
  if (!base || base->is_nil()) return invalid_field("archive_id", "is no id of an archive");
  what.base = *base;
  for (const auto& text : since->units) {
    const auto unit = storage::parse_archive_unit(text);
    if (!unit) {
      return invalid_field("units[" + std::to_string(what.known.size()) + ']',
                           "is none that an archive lists");
    }
    what.known.push_back(*unit);
  }
  return what;
}

}  // namespace

/// Who may make an archive, and what became of those before. Shared with the sources.
class control_backup_gateway::ledger {
 public:
  enum class outcome : uint8_t { completed, failed, abandoned };

  [[nodiscard]] bool begin() {
    const std::lock_guard lock(mutex_);
    if (now_.is_running) ++now_.refused;
    return !std::exchange(now_.is_running, true);
  }
  void add(size_t bytes) {
    const std::lock_guard lock(mutex_);
    now_.bytes += bytes;
  }
  void end(outcome how, timestamp when) {
    const std::lock_guard lock(mutex_);
    now_.is_running = false;
    switch (how) {
      case outcome::completed:
        ++now_.completed;
        now_.completed_at = when;
        now_.latest_failure.clear();
        break;
      case outcome::failed:
        ++now_.failed;
        now_.latest_failure = "its latest backup failed";
        break;
      case outcome::abandoned:
        ++now_.abandoned;
        now_.latest_failure = "its latest backup was broken off by whoever fetched it";
        break;
    }
  }
  [[nodiscard]] statistics read() const {
    const std::lock_guard lock(mutex_);
    return now_;
  }

 private:
  mutable std::mutex mutex_;
  statistics now_;
};

/// One archive under way.
class control_backup_gateway::parts final : public part_source,
                                            public std::enable_shared_from_this<parts> {
 public:
  /// REQUIRES: ledger->begin() was true.
  parts(const gateway_services& shared, job_thread& thread, std::shared_ptr<ledger> counts)
      : services_(shared), thread_(thread), ledger_(std::move(counts)) {}
  ~parts() override { end(ledger::outcome::abandoned); }

  /// Takes the moments of which the archive is: first the heartbeats', so that the state knows all
  /// of their monitors.
  result<void> open(backup_stream::description what,
                    const storage::heartbeat_database& heartbeats) {
    auto rows = heartbeats.make_snapshot();
    if (!rows) return failed(rows.failure());
    auto state = services_.control.snapshot();
    if (!state) return failed(state.failure());
    auto begun = backup_stream::begin(std::move(what), std::move(*rows), std::move(*state));
    if (!begun) return failed(begun.failure());
    stream_ = std::move(*begun);
    return {};
  }

  void next(reply<std::string> answer) override {
    thread_.submit(
        {}, [self = shared_from_this(), answer = std::move(answer)](const result<void>& turn) {
          if (turn) return answer(self->read());
          self->end(ledger::outcome::failed);
          answer(turn.failure());
        });
  }

 private:
  result<std::string> read() {
    auto part = stream_->next();
    if (!part) return failed(part.failure());
    ledger_->add(part->size());
    if (part->empty()) end(ledger::outcome::completed);
    return part;
  }

  error failed(const error& why) {
    end(ledger::outcome::failed);
    return why;
  }

  /// Lets go of the database at once, whenever the source itself goes.
  void end(ledger::outcome how) {
    stream_.reset();
    if (!std::exchange(has_ended_, true)) ledger_->end(how, services_.time.now());
  }

  const gateway_services services_;
  job_thread& thread_;
  const std::shared_ptr<ledger> ledger_;
  std::unique_ptr<backup_stream> stream_;
  bool has_ended_ = false;
};

control_backup_gateway::control_backup_gateway(const gateway_services& shared, job_thread& thread,
                                               const storage::heartbeat_database& heartbeats,
                                               std::string version)
    : services_(shared),
      thread_(thread),
      heartbeats_(heartbeats),
      version_(std::move(version)),
      ledger_(std::make_shared<ledger>()) {}

control_backup_gateway::~control_backup_gateway() = default;

void control_backup_gateway::create(const caller& who, const std::optional<backup_base>& since,
                                    reply<std::shared_ptr<part_source>> answer) {
  if (services_.is_stopping) return answer(refused_stopping());
  if (auto allowed = require_role(who, role::admin); !allowed) return answer(allowed.failure());
  auto what = description_of(since);
  if (!what) return answer(what.failure());
  if (!ledger_->begin()) {
    return answer(error(errc::failed_precondition, "backup_running",
                        "another backup of this node is being made"));
  }
  const auto now = services_.time.now();
  what->id = storage::archive_id::make(now, services_.random);
  what->made_at = now;
  what->build = version_;
  const auto made = std::make_shared<parts>(services_, thread_, ledger_);
  thread_.submit({}, [made, answer = std::move(answer), what = std::move(*what),
                      this](const result<void>& turn) {
    if (!turn) return answer(turn.failure());
    if (auto opened = made->open(what, heartbeats_); !opened) return answer(opened.failure());
    answer(std::static_pointer_cast<part_source>(made));
  });
}

control_backup_gateway::statistics control_backup_gateway::counters() const {
  return ledger_->read();
}

const figure_rows<control_backup_gateway::statistics> control_backup_gateway::statistics::figures =
    {
        {&statistics::completed, "statushive_backups_total",
         "Backups of this node, by how they ended: abandoned is one whose reader went away, "
         "refused one that came while another was being made.",
         "result", "completed"},
        {&statistics::failed, "statushive_backups_total", "", "result", "failed"},
        {&statistics::abandoned, "statushive_backups_total", "", "result", "abandoned"},
        {&statistics::refused, "statushive_backups_total", "", "result", "refused"},
        {&statistics::bytes, "statushive_backup_bytes_total",
         "Bytes of backups that were handed out."},
        {&statistics::completed_at, "statushive_backup_completed_timestamp_seconds",
         "When the latest backup was completed, in Unix time; not there if none was since the node "
         "started."},
};

}  // namespace statushive
