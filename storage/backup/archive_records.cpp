#include "storage/backup/archive_records.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <chrono>
#include <cstdio>

#include "storage/encoding/byte_stream.hpp"
#include "storage/encoding/day_rollup.hpp"

namespace statushive::storage {
namespace {

constexpr uint8_t head_version = 1;
constexpr uint8_t tail_version = 1;
constexpr size_t id_bytes = 16;
constexpr size_t sealed_keys_max = 16;
constexpr size_t unit_bytes_min = 15;

void put_text(std::string& out, std::string_view text) {
  put_varint(out, text.size());
  out += text;
}

std::string_view take_text(byte_reader& in) {
  return in.text(in.count(archive_payload_max, 1));
}

/// 16 bytes, zeros for nil.
template <class Id>
void put_id(std::string& out, const Id& id) {
  out += id.raw();
}

template <class Id>
Id take_id(byte_reader& in) {
  const auto id = Id::from_raw(in.text(id_bytes));
  return id ? *id : Id();
}

using unit_table = archive_unit_key::table;
constexpr std::array unit_tables{unit_table::days_7, unit_table::days_90, unit_table::days_365,
                                 unit_table::roll_ups};

std::string_view name_of(unit_table table) {
  switch (table) {
    case unit_table::days_7: return "days_7";
    case unit_table::days_90: return "days_90";
    case unit_table::days_365: return "days_365";
    case unit_table::roll_ups: return "roll_ups";
  }
  return {};
}

/// Digits and nothing else.
bool parse_number(std::string_view text, int radix, uint64_t& into) {
  const auto* end = text.data() + text.size();
  const auto parsed = std::from_chars(text.data(), end, into, radix);
  return parsed.ec == std::errc() && parsed.ptr == end;
}

error newer_archive() {
  return error(errc::failed_precondition, "archive_newer",
               "the archive was made by a newer build, whose records this one does not know")
      .hinting("use the statushivectl of the build that made it, or a newer one");
}

void put_counts(std::string& out, const archive_counts& counts) {
  for (const auto count : {counts.meta, counts.journal, counts.chunks, counts.days, counts.state})
    put_varint(out, count);
}

archive_counts take_counts(byte_reader& in) {
  archive_counts counts;
  for (auto* count : {&counts.meta, &counts.journal, &counts.chunks, &counts.days, &counts.state})
    *count = in.varint(UINT64_MAX);
  return counts;
}

archive_unit take_unit(byte_reader& in) {
  archive_unit unit;
  const auto table = in.byte();
  if (table < 1 || table > static_cast<uint8_t>(archive_unit_key::table::roll_ups)) in.fail();
  unit.key.of = static_cast<archive_unit_key::table>(table);
  unit.key.day = static_cast<uint32_t>(in.little_endian(4));
  unit.rows = in.varint(UINT64_MAX);
  unit.digest = in.little_endian(8);
  const auto is_included = in.byte();
  if (is_included > 1) in.fail();
  unit.is_included = is_included == 1;
  return unit;
}

}  // namespace

std::string archive_unit_key::words() const {
  if (of == table::roll_ups) return "day roll-ups of " + day_words(day);
  return "chunks kept for " + std::to_string(days_of(static_cast<history_class>(of)).count()) +
         " days of " + day_words(day);
}

std::string format_archive_unit(const archive_unit& unit) {
  std::array<char, 17> digest{};
  std::snprintf(digest.data(), digest.size(), "%016llx",
                static_cast<unsigned long long>(unit.digest));
  return std::string(name_of(unit.key.of)) + ' ' + day_words(unit.key.day) + ' ' +
         std::to_string(unit.rows) + ' ' + digest.data();
}

std::optional<archive_unit> parse_archive_unit(std::string_view text) {
  std::array<std::string_view, 4> words;
  for (size_t i = 0; i < words.size(); ++i) {
    const auto end = i + 1 < words.size() ? text.find(' ') : text.size();
    if (end == std::string_view::npos) return std::nullopt;
    words[i] = text.substr(0, end);
    text.remove_prefix(std::min(text.size(), end + 1));
  }
  archive_unit unit;
  const auto table =
      std::ranges::find_if(unit_tables, [&](const auto& one) { return name_of(one) == words[0]; });
  const auto day = parse_time(std::string(words[1]) + "T00:00:00Z");
  const bool is_dated = words[1].size() == 10 && day && to_ms(*day) >= 0;
  if (table == unit_tables.end() || !is_dated || words[3].size() != 16) return std::nullopt;
  unit.key = {*table, static_cast<uint32_t>(
                          std::chrono::floor<std::chrono::days>(day->time_since_epoch()).count())};
  if (!parse_number(words[2], 10, unit.rows) || !parse_number(words[3], 16, unit.digest)) {
    return std::nullopt;
  }
  return unit;
}

std::string encode(const archive_head& value) {
  std::string out(1, static_cast<char>(head_version));
  put_id(out, value.id);
  put_id(out, value.base);
  put_id(out, value.cluster);
  put_little_endian(out, static_cast<uint64_t>(to_ms(value.made_at)), 8);
  put_text(out, value.build);
  put_varint(out, value.heartbeat_format);
  put_varint(out, value.feature_level);
  put_varint(out, value.state_index);
  put_varint(out, value.state_term);
  put_varint(out, value.sealed_keys.size());
  for (const auto& key : value.sealed_keys)
    put_text(out, key);
  return out;
}

result<archive_head> decode_archive_head(std::string_view payload) {
  byte_reader in(payload);
  if (in.byte() != head_version) return payload.empty() ? corrupt("archive head") : newer_archive();
  archive_head head;
  head.id = take_id<archive_id>(in);
  head.base = take_id<archive_id>(in);
  head.cluster = take_id<cluster_id>(in);
  head.made_at = from_ms(static_cast<int64_t>(in.little_endian(8)));
  head.build = take_text(in);
  head.heartbeat_format = static_cast<uint32_t>(in.varint(UINT32_MAX));
  head.feature_level = static_cast<uint32_t>(in.varint(UINT32_MAX));
  head.state_index = in.varint(UINT64_MAX);
  head.state_term = in.varint(UINT64_MAX);
  const auto keys = in.count(sealed_keys_max, 1);
  for (size_t i = 0; i < keys; ++i)
    head.sealed_keys.emplace_back(take_text(in));
  if (!in.is_good() || in.remaining() != 0 || head.id.is_nil()) return corrupt("archive head");
  return head;
}

std::string encode(const archive_tail& value) {
  std::string out(1, static_cast<char>(tail_version));
  put_counts(out, value.counts);
  put_varint(out, value.heartbeats);
  put_varint(out, value.state_index);
  put_varint(out, value.units.size());
  for (const auto& unit : value.units) {
    out.push_back(static_cast<char>(unit.key.of));
    put_little_endian(out, unit.key.day, 4);
    put_varint(out, unit.rows);
    put_little_endian(out, unit.digest, 8);
    out.push_back(unit.is_included ? '\1' : '\0');
  }
  put_little_endian(out, value.digest, 8);
  return out;
}

result<archive_tail> decode_archive_tail(std::string_view payload) {
  byte_reader in(payload);
  if (in.byte() != tail_version) return payload.empty() ? corrupt("archive tail") : newer_archive();
  archive_tail tail;
  tail.counts = take_counts(in);
  tail.heartbeats = in.varint(UINT64_MAX);
  tail.state_index = in.varint(UINT64_MAX);
  const auto units = in.count(archive_units_max, unit_bytes_min);
  for (size_t i = 0; i < units; ++i) {
    tail.units.push_back(take_unit(in));
    if (i > 0 && tail.units[i - 1].key >= tail.units[i].key) in.fail();
  }
  tail.digest = in.little_endian(8);
  if (!in.is_good() || in.remaining() != 0) return corrupt("archive tail");
  return tail;
}

result<keyed_row> decode_keyed_row(std::string_view payload) {
  byte_reader in(payload);
  const auto key = take_text(in);
  const auto value = in.text(in.remaining());
  if (!in.is_good()) return corrupt("row of an archive");
  return keyed_row{key, value};
}

result<keyed_row> split_row(std::string_view payload, size_t key_bytes) {
  if (payload.size() < key_bytes) return corrupt("row of an archive");
  return keyed_row{payload.substr(0, key_bytes), payload.substr(key_bytes)};
}

}  // namespace statushive::storage
