#include "storage/store/replicated_state.hpp"

#include "storage/store/accounts/account_sweep.hpp"
#include "storage/store/accounts/api_key_store.hpp"
#include "storage/store/accounts/session_store.hpp"
#include "storage/store/accounts/user_store.hpp"
#include "storage/store/apply_context.hpp"
#include "storage/store/cluster/cluster_store.hpp"
#include "storage/store/cluster/join_token_store.hpp"
#include "storage/store/cluster/member_store.hpp"
#include "storage/store/cluster/settings_store.hpp"
#include "storage/store/cluster/shard_store.hpp"
#include "storage/store/incidents/automatic_incident_store.hpp"
#include "storage/store/incidents/incident_store.hpp"
#include "storage/store/incidents/merge_store.hpp"
#include "storage/store/monitors/late_outage_store.hpp"
#include "storage/store/monitors/monitor_store.hpp"
#include "storage/store/monitors/push_store.hpp"
#include "storage/store/notifications/alert_store.hpp"
#include "storage/store/notifications/channel_store.hpp"
#include "storage/store/notifications/delivery_store.hpp"
#include "storage/store/notifications/review_store.hpp"
#include "storage/store/notifications/subscriber_store.hpp"
#include "storage/store/owned/owned_store.hpp"
#include "storage/store/pages/status_page_store.hpp"
#include "storage/store/records/audit_store.hpp"
#include "storage/store/records/event_store.hpp"
#include "storage/store/records/idempotency_store.hpp"
#include "storage/store/records/request_store.hpp"

namespace statushive::storage {
namespace {

/// What no store looks at: the envelope, and whether there is a cluster.
result<void> validate_envelope(const command& asked, const table_writer& rows) {
  if (asked.request.is_nil()) return invalid_field("request", "needs an id");
  if (auto valid = validate_time("proposed_at", asked.proposed_at); !valid) return valid;
  if (!rows.has_state() && !std::holds_alternative<bootstrap_cluster>(asked.body)) {
    return error(errc::failed_precondition, "not_bootstrapped", "there is no cluster yet");
  }
  return {};
}

command_result dispatch(const command& asked, apply_context& context) {
  if (auto known = context.identify_actor(); !known) return known.failure();
  auto known = answer_of_repetition(asked, context);
  if (!known) return known.failure();
  if (*known) return **std::move(known);
  auto outcome = std::visit([&](const auto& body) { return apply(body, context); }, asked.body);
  if (auto told = heed_events(context); !told) return told.failure();
  if (outcome && asked.idempotency) {
    if (auto kept = remember_creation(asked, context); !kept) return kept.failure();
  }
  return outcome;
}

/// What a command leaves behind beside its resources, with the removal of what is too old.
result<void> write_traces(uint64_t index, const command& asked, const apply_context& context,
                          const command_result& outcome, const replicated_state::limits& bounds) {
  auto& rows = context.rows;
  const auto now = asked.proposed_at;
  auto written = write_events(rows, index, context.events, now, bounds.event_rows_max);
  if (!written) return written;
  written = write_audit(rows, index, context.audit, now, bounds.audit_rows_max);
  if (!written) return written;
  written = write_answer(rows, asked.request, outcome, now, bounds.request_rows_max);
  if (!written) return written;
  if (written = sweep_sessions(rows, now); !written) return written;
  return sweep_idempotency_keys(rows, now);
}

}  // namespace

result<void> check_layout(const key_value_reader& state) {
  const table_reader rows(state);
  const auto is_bootstrapped = rows.is_bootstrapped();
  if (!is_bootstrapped) return is_bootstrapped.failure();
  if (!*is_bootstrapped) return {};
  const auto row = rows.find(table::meta, meta_key(meta_row::index_layout));
  if (!row) return row.failure();
  if (!*row || (*row)->size() != 1) return corrupt("index layout");
  const auto layout = (*row)->front();
  if (layout == current_layout) return {};
  return error(errc::failed_precondition, "control_database_newer",
               "the replicated state has indexes of layout " + std::to_string(int{layout}) +
                   ", this build reads layout " + std::to_string(int{current_layout}));
}

result<applied_command> replicated_state::apply(uint64_t index, std::string_view encoded_command,
                                                state_transaction& transaction) const {
  const auto asked = decode_command(encoded_command);
  if (!asked) return asked.failure();
  auto rows = table_writer::open(transaction);
  if (!rows) return rows.failure();
  if (auto valid = validate_envelope(*asked, *rows); !valid) {
    return applied_command{valid.failure(), {}, false};
  }
  auto answered = find_answer(*rows, asked->request);
  if (!answered) return answered.failure();
  if (*answered) return applied_command{std::move(**answered), {}, true};

  apply_context context(*asked, index, *rows);
  auto outcome = dispatch(*asked, context);
  if (!outcome && outcome.failure().code() == errc::corruption) return outcome.failure();
  // A store answers a failed read as it answers a refusal. Recorded as one, it would part this node
  // from the others for good.
  if (const auto& failure = transaction.read_failure()) return *failure;
  if (rows->has_state()) {
    auto written = write_traces(index, *asked, context, outcome, limits_);
    if (!written) return written.failure();
  }
  return applied_command{std::move(outcome), std::move(context.events), false,
                         std::move(context.stirred)};
}

}  // namespace statushive::storage
