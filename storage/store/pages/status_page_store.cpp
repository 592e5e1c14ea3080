#include "storage/store/pages/status_page_store.hpp"

#include "storage/store/accounts/account_store.hpp"
#include "storage/store/index_page.hpp"
#include "storage/store/index_rows.hpp"
#include "storage/store/loose_ends.hpp"
#include "storage/store/monitors/monitor_store.hpp"
#include "storage/store/refusals.hpp"

namespace statushive::storage {
namespace {

std::vector<index_row> index_rows_of(const status_page& value) {
  const auto& spec = value.spec;
  const std::string id(value.id.raw());
  std::vector<index_row> rows{
      {table::status_pages_by_name, owned_name_key(value.account, spec.name, value.id), {}},
      {table::status_pages_by_slug, spec.slug, id}};
  for (const auto& domain : spec.domains)
    rows.push_back({table::status_pages_by_domain, domain, id});
  for (const auto& shown : spec.monitors)
    rows.push_back({table::status_pages_by_monitor, monitor_page_key(shown.id, value.id), {}});
  return rows;
}

result<uint32_t> pages_of(const table_reader& rows, const account_id& account) {
  return count_of(rows, table::status_page_counts, account);
}

void set_pages_of(table_writer& rows, const account_id& account, uint32_t pages) {
  set_count(rows, table::status_page_counts, account, pages);
}

/// The page to which a slug or a domain leads.
result<std::optional<status_page_id>> holder_of(const table_reader& rows, table index,
                                                std::string_view name) {
  return decoded(rows.find(index, name), status_page_id::from_raw);
}

result<std::optional<status_page>> find_by(const table_reader& rows, table index,
                                           std::string_view name) {
  const auto holder = holder_of(rows, index, name);
  if (!holder) return holder.failure();
  if (!*holder) return std::optional<status_page>();
  return find_status_page(rows, **holder);
}

/// That no other page has the name.
result<void> require_free(const table_reader& rows, table index, const std::string& name,
                          const status_page_id& asked_by, error taken) {
  const auto holder = holder_of(rows, index, name);
  if (!holder) return holder.failure();
  if (!*holder || **holder == asked_by) return {};
  return taken;
}

/// That slug and domains are no other page's.
result<void> validate_names(const table_reader& rows, const status_page& value) {
  const auto& spec = value.spec;
  auto free = require_free(rows, table::status_pages_by_slug, spec.slug, value.id,
                           error(errc::already_exists, "slug_taken",
                                 "the slug " + spec.slug + " is another status page's")
                               .at("slug"));
  if (!free) return free;
  for (size_t i = 0; i < spec.domains.size(); ++i) {
    const auto& domain = spec.domains[i];
    free = require_free(rows, table::status_pages_by_domain, domain, value.id,
                        error(errc::already_exists, "domain_taken",
                              "the domain " + domain + " is another status page's")
                            .at("domains[" + std::to_string(i) + ']'));
    if (!free) return free;
  }
  return {};
}

/// That the monitors which somebody puts on a page are there, and its account's.
result<void> validate_monitors(const table_reader& rows, const status_page& value) {
  for (const auto& shown : value.spec.monitors) {
    const auto found = find_monitor(rows, shown.id);
    auto owned = require_owned(found, value.account, shown.id, "monitor_ids");
    if (!owned) return owned;
  }
  return {};
}

result<void> validate_creation(const status_page& made, const apply_context& context,
                               const account& owner) {
  if (auto allowed = context.require_editor_of(owner.id); !allowed) return allowed;
  const auto found = find_status_page(context.rows, made.id);
  if (auto fresh = require_new(found, "status page", made.id); !fresh) return fresh;
  if (auto valid = validate(made.spec); !valid) return valid;
  const auto used = pages_of(context.rows, owner.id);
  if (!used) return used.failure();
  const auto allowed = limits_of(owner.plan).status_pages;
  if (*used >= allowed) {
    return beyond_plan(owner.plan, "status pages", {"status_pages", allowed, *used});
  }
  if (auto free = validate_names(context.rows, made); !free) return free;
  return validate_monitors(context.rows, made);
}

result<status_page> editable_page(const status_page_id& id, const apply_context& context) {
  return editable(find_status_page(context.rows, id), "status page", id, context);
}

void record(const status_page& value, std::string before, std::string after,
            apply_context& context) {
  context.record(
      {"status_page", value.id.str(), value.account, std::move(before), std::move(after)});
}

}  // namespace

result<std::optional<status_page>> find_status_page(const table_reader& rows,
                                                    const status_page_id& id) {
  return decoded(rows.find(table::status_pages, id.raw()), decode<status_page>);
}

result<std::optional<status_page>> find_status_page_by_slug(const table_reader& rows,
                                                            std::string_view slug) {
  return find_by(rows, table::status_pages_by_slug, slug);
}

result<std::optional<status_page>> find_status_page_by_domain(const table_reader& rows,
                                                              std::string_view host) {
  return find_by(rows, table::status_pages_by_domain, host);
}

result<status_page_list> list_status_pages(const table_reader& rows, const account_id& account,
                                           const page& wanted,
                                           const std::optional<std::string>& name) {
  auto total = pages_of(rows, account);
  if (!total) return total.failure();
  const auto prefix = named_prefix(account.raw(), name);
  auto ids = name ? ids_under<status_page_id>(rows, table::status_pages_by_name, prefix)
                  : ids_on_page<status_page_id>(rows, table::status_pages_by_name, prefix, wanted);
  if (!ids) return ids.failure();
  if (name) {
    total = static_cast<uint32_t>(ids->size());
    cut(*ids, wanted);
  }
  auto pages = values_of(rows, *ids, find_status_page);
  if (!pages) return pages.failure();
  return status_page_list{*std::move(pages), *total};
}

result<std::vector<status_page_id>> status_pages_showing(const table_reader& rows,
                                                         const monitor_id& monitor) {
  return ids_under<status_page_id>(rows, table::status_pages_by_monitor, monitor.raw());
}

result<std::vector<monitor>> monitors_of(const table_reader& rows, const status_page& shown) {
  std::vector<monitor_id> ids;
  for (const auto& one : shown.spec.monitors)
    ids.push_back(one.id);
  return values_of(rows, ids, find_monitor);
}

status_page without_secrets(status_page value) {
  if (!value.spec.password_hash.empty()) value.spec.password_hash = "hidden";
  if (value.spec.logo) value.spec.logo->bytes.clear();
  return value;
}

result<status_page> change_status_page(const status_page& before, status_page after,
                                       apply_context& context) {
  after.updated_at = context.now();
  after.revision = context.revision();
  context.rows.put(table::status_pages, after.id.raw(), encode(after));
  change_index(context.rows, index_rows_of(before), index_rows_of(after));
  context.emit(after.account, status_page_updated{without_secrets(after)});
  return after;
}

result<uint64_t> erase_status_page(const status_page& gone, apply_context& context) {
  const auto pages = pages_of(context.rows, gone.account);
  if (!pages) return pages.failure();
  if (*pages == 0) return corrupt("status page counts");
  set_pages_of(context.rows, gone.account, *pages - 1);
  auto index = index_rows_of(gone);
  const auto removed = 1 + index.size();
  change_index(context.rows, std::move(index), {});
  context.rows.erase(table::status_pages, gone.id.raw());
  context.emit(gone.account, status_page_deleted{gone.id, gone.spec.slug});
  return removed;
}

command_result apply(const create_status_page& body, apply_context& context) {
  auto& rows = context.rows;
  const auto owner = existing_account(rows, body.account);
  if (!owner) return owner.failure();
  const status_page made{body.id,       owner->id,     body.spec,
                         context.now(), context.now(), context.revision()};
  if (auto valid = validate_creation(made, context, *owner); !valid) return valid.failure();
  const auto pages = pages_of(rows, owner->id);
  if (!pages) return pages.failure();

  set_pages_of(rows, owner->id, *pages + 1);
  auto encoded = encode(made);
  rows.put(table::status_pages, made.id.raw(), encoded);
  change_index(rows, {}, index_rows_of(made));
  const auto shown = without_secrets(made);
  context.emit(made.account, status_page_created{shown});
  record(made, {}, encode(shown), context);
  return encoded;
}

command_result apply(const update_status_page& body, apply_context& context) {
  const auto current = editable_page(body.id, context);
  if (!current) return current.failure();
  auto changed = *current;
  changed.spec = body.patch.applied_to(std::move(changed.spec));
  if (auto valid = validate(changed.spec); !valid) return valid.failure();
  if (auto free = validate_names(context.rows, changed); !free) return free.failure();
  if (body.patch.find(&status_page_spec::monitors)) {
    if (auto valid = validate_monitors(context.rows, changed); !valid) return valid.failure();
  }

  if (changed == *current) return encode(*current);
  const auto now = change_status_page(*current, std::move(changed), context);
  if (!now) return now.failure();
  record(*now, encode(without_secrets(*current)), encode(without_secrets(*now)), context);
  return encode(*now);
}

command_result apply(const delete_status_page& body, apply_context& context) {
  const auto current = editable_page(body.id, context);
  if (!current) return current.failure();

  if (auto erased = erase_status_page(*current, context); !erased) return erased.failure();
  if (auto detached = detach(*current, context); !detached) return detached.failure();
  record(*current, encode(without_secrets(*current)), {}, context);
  return std::string();
}

}  // namespace statushive::storage
