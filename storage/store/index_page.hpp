#pragma once

#include <algorithm>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "storage/store/listing.hpp"
#include "storage/store/tables.hpp"

namespace statushive::storage {

/// In which direction a list follows its index.
enum class reading_order { forward, backward };

/// The ids at the ends of the keys on one page of an index table, among those that begin with
/// `prefix`. Reads offset + limit rows.
template <class Id>
[[nodiscard]] result<std::vector<Id>> ids_on_page(const table_reader& reader, table index,
                                                  std::string_view prefix, const page& wanted,
                                                  reading_order order = reading_order::forward) {
  std::vector<Id> ids;
  if (wanted.limit == 0) return ids;
  std::optional<error> failure;
  uint32_t skipped = 0;
  const auto visit = [&](std::string_view key, std::string_view) {
    if (skipped < wanted.offset) return ++skipped, true;
    const auto id = id_at_end<Id>(key);
    if (!id) failure = id.failure();
    if (id) ids.push_back(*id);
    return id && ids.size() < wanted.limit;
  };
  auto scanned = order == reading_order::forward ? reader.scan(index, prefix, visit)
                                                 : reader.scan_backward(index, prefix, visit);
  if (!scanned) return scanned.failure();
  if (failure) return *failure;
  return ids;
}

/// The prefix of those in an index by name, of which `owner` is the start of the keys, that have
/// the name; of all without one.
[[nodiscard]] inline std::string named_prefix(std::string_view owner,
                                              const std::optional<std::string>& name) {
  return std::string(owner) + (name ? *name + '\0' : std::string());
}

/// Leaves what is on the page.
template <class T>
void cut(std::vector<T>& all, const page& wanted) {
  const auto from = std::min<size_t>(wanted.offset, all.size());
  const auto to = std::min<size_t>(from + wanted.limit, all.size());
  all.erase(all.begin() + static_cast<ptrdiff_t>(to), all.end());
  all.erase(all.begin(), all.begin() + static_cast<ptrdiff_t>(from));
}

/// The resources with these ids, by `find`, in their order. One that is gone is left out: the
/// reader may have moved on since the index was read.
template <class Value, class Id>
[[nodiscard]] result<std::vector<Value>> values_of(
    const table_reader& reader, const std::vector<Id>& ids,
    result<std::optional<Value>> (*find)(const table_reader&, const Id&)) {
  std::vector<Value> values;
  values.reserve(ids.size());
  for (const auto& id : ids) {
    auto found = find(reader, id);
    if (!found) return found.failure();
    if (*found) values.push_back(std::move(**found));
  }
  return values;
}

}  // namespace statushive::storage
