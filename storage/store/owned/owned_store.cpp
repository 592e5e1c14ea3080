#include "storage/store/owned/owned_store.hpp"

#include "storage/store/accounts/account_store.hpp"
#include "storage/store/index_page.hpp"
#include "storage/store/refusals.hpp"

namespace statushive::storage {

template <owned_spec Spec>
void owned_store<Spec>::write(table_writer& rows, const resource& value) {
  rows.put(rows_, value.id.raw(), encode(value));
  rows.put(by_name_, owned_name_key(value.account, value.spec.name, value.id), {});
}

template <owned_spec Spec>
void owned_store<Spec>::erase(table_writer& rows, const resource& value) {
  rows.erase(rows_, value.id.raw());
  rows.erase(by_name_, owned_name_key(value.account, value.spec.name, value.id));
}

template <owned_spec Spec>
command_result owned_store<Spec>::recorded(const resource* before, const resource* after,
                                           apply_context& context) {
  const auto& known = after != nullptr ? *after : *before;
  const auto audited = [](const resource* state) {
    if (state == nullptr) return std::string();
    auto shown = *state;
    if constexpr (requires { shown.spec.sealed; }) shown.spec.sealed.clear();
    return encode(shown);
  };
  context.record({Spec::kind.one, known.id.str(), known.account, audited(before), audited(after)});
  return after != nullptr ? encode(*after) : std::string();
}

template <owned_spec Spec>
auto owned_store<Spec>::find(const table_reader& rows, const strong_id<Spec>& id)
    -> result<std::optional<resource>> {
  return decoded(rows.find(rows_, id.raw()), decode<resource>);
}

template <owned_spec Spec>
auto owned_store<Spec>::list(const table_reader& rows, const account_id& account,
                             const page& wanted, const std::optional<std::string>& name)
    -> result<part> {
  auto ids = ids_under<strong_id<Spec>>(rows, by_name_, named_prefix(account.raw(), name));
  if (!ids) return ids.failure();
  const auto total = static_cast<uint32_t>(ids->size());
  cut(*ids, wanted);
  auto found = values_of(rows, *ids, find);
  if (!found) return found.failure();
  return part{*std::move(found), total};
}

template <owned_spec Spec>
result<uint64_t> owned_store<Spec>::erase_all_of(table_writer& rows, const account_id& account) {
  const auto all = list(rows, account, {.limit = UINT32_MAX});
  if (!all) return all.failure();
  for (const auto& one : all->resources)
    erase(rows, one);
  return 2 * all->resources.size();
}

template <owned_spec Spec>
command_result owned_store<Spec>::apply(const create_owned<Spec>& body, apply_context& context) {
  const auto& kind = Spec::kind;
  const auto owner = existing_account(context.rows, body.account);
  if (!owner) return owner.failure();
  if (auto allowed = context.require_editor_of(owner->id); !allowed) return allowed.failure();
  if (auto fresh = require_new(find(context.rows, body.id), kind.noun, body.id); !fresh) {
    return fresh.failure();
  }
  if (auto valid = validate(body.spec); !valid) return valid.failure();
  const auto others = list(context.rows, owner->id, {.limit = 0});
  if (!others) return others.failure();
  if (others->total >= kind.per_account_max) {
    return error(errc::resource_exhausted, std::string(kind.full),
                 "the account has " + std::to_string(others->total) + ' ' + std::string(kind.noun) +
                     "s, as many as it may")
        .hinting("delete one that is not used any more");
  }
  const resource made{body.id,       owner->id,     body.spec,
                      context.now(), context.now(), context.revision()};
  write(context.rows, made);
  return recorded(nullptr, &made, context);
}

template <owned_spec Spec>
command_result owned_store<Spec>::apply(const update_owned<Spec>& body, apply_context& context) {
  const auto current = editable(find(context.rows, body.id), Spec::kind.noun, body.id, context);
  if (!current) return current.failure();
  auto changed = *current;
  changed.spec = body.patch.applied_to(std::move(changed.spec));
  if (auto valid = validate(changed.spec); !valid) return valid.failure();

  if (changed == *current) return encode(*current);
  changed.updated_at = context.now();
  changed.revision = context.revision();
  erase(context.rows, *current);
  write(context.rows, changed);
  return recorded(&*current, &changed, context);
}

template <owned_spec Spec>
command_result owned_store<Spec>::apply(const delete_owned<Spec>& body, apply_context& context) {
  const auto current = editable(find(context.rows, body.id), Spec::kind.noun, body.id, context);
  if (!current) return current.failure();
  erase(context.rows, *current);
  return recorded(&*current, nullptr, context);
}

template class owned_store<incident_template_spec>;
template class owned_store<channel_spec>;
template class owned_store<notification_rule_spec>;

}  // namespace statushive::storage
