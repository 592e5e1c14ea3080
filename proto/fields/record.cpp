#include "proto/fields/record.hpp"

#include <bit>

#include <google/protobuf/io/coded_stream.h>
#include <google/protobuf/wire_format_lite.h>

#include "proto/vocabulary/text.hpp"

namespace statushive::detail {
namespace {

using google::protobuf::internal::WireFormatLite;
using google::protobuf::io::CodedInputStream;
using google::protobuf::io::CodedOutputStream;
using wire_type = WireFormatLite::WireType;

constexpr size_t number_bytes_max = 10;

/// Whether zero, or nothing, is written: it is where presence says something.
enum class emptiness : uint8_t { is_absence, is_a_value };

wire_type wire_type_of(const member_type& type) {
  if (type.kind == member_kind::number) return WireFormatLite::WIRETYPE_VARINT;
  if (type.kind == member_kind::fixed) return WireFormatLite::WIRETYPE_FIXED64;
  return WireFormatLite::WIRETYPE_LENGTH_DELIMITED;
}

/// Of a set of rows as record::telling has them.
const row& first_of(uint64_t set, const record& about) {
  return about.rows()[about.by_number()[static_cast<size_t>(std::countr_zero(set))]];
}

/// Writes the fields of one message.
class field_writer {
 public:
  [[nodiscard]] std::string take() && {
    to_.resize(size_);
    return std::move(to_);
  }

  void write_record(const record& about, const void* value) {
    for (auto left = about.telling(value); left != 0; left &= left - 1) {
      const auto& row = first_of(left, about);
      write(row.number, *row.where.type, row.in(value),
            row.options.how == storing::unless_default ? emptiness::is_a_value
                                                       : emptiness::is_absence);
    }
  }

 private:
  /// Most members are texts and numbers, and get by without a call.
  [[gnu::always_inline]] void write(uint32_t number, const member_type& type, const void* member,
                                    emptiness zero) {
    if (type.kind == member_kind::text) {
      const auto bytes = type.text(member, room_);
      if (bytes.empty() && zero == emptiness::is_absence) return;
      auto* end = head(number, WireFormatLite::WIRETYPE_LENGTH_DELIMITED, bytes.size());
      end = CodedOutputStream::WriteVarint64ToArray(bytes.size(), end);
      end_at(end + bytes.copy(reinterpret_cast<char*>(end), bytes.size()));
    } else if (type.kind == member_kind::number || type.kind == member_kind::fixed) {
      const auto value = type.number(member);
      if (value == 0 && zero == emptiness::is_absence) return;
      write_number(type, value, head(number, wire_type_of(type)));
    } else {
      write_compound(number, type, member);
    }
  }

  void write_compound(uint32_t number, const member_type& type, const void* member) {
    switch (type.kind) {
      case member_kind::text:
      case member_kind::number:
      case member_kind::fixed: return;
      case member_kind::record: return nest(number, [&] { write_record(type.rows(), member); });
      case member_kind::changes: return nest(number, [&] { write_changes(type, member); });
      case member_kind::list: return write_list(number, type, member);
      case member_kind::maybe:
        if (type.count(member) != 0) write_present(number, *type.element, type.at(member, 0));
        return;
      case member_kind::one_of: {
        const auto& there = type.alternatives()[type.number(member)];
        return nest(there.number, [&] { write_record(there.rows(), there.in(member)); });
      }
    }
  }

  /// A value whose presence counts. Lists show that they are there, even empty, as a message's
  /// first field; nothing in the place of a record shows as one without fields.
  void write_present(uint32_t number, const member_type& type, const void* member) {
    if (type.kind == member_kind::list) return nest(number, [&] { write_list(1, type, member); });
    if (type.kind == member_kind::maybe && type.count(member) == 0) return nest(number, [] {});
    write(number, type, member, emptiness::is_a_value);
  }

  void write_list(uint32_t number, const member_type& type, const void* member) {
    const auto count = type.count(member);
    const auto& element = *type.element;
    if (element.number == nullptr || element.kind == member_kind::changes) {
      for (size_t i = 0; i < count; ++i)
        write(number, element, type.at(member, i), emptiness::is_a_value);
      return;
    }
    if (count == 0) return;
    nest(number, [&] {
      for (size_t i = 0; i < count; ++i)
        write_number(element, element.number(type.at(member, i)), space_for(number_bytes_max));
    });
  }

  void write_changes(const member_type& type, const void* member) {
    const auto& about = type.rows();
    const auto set = type.number(member);
    const auto* values = type.at(member, 0);
    for (const auto i : about.by_number()) {
      if ((set >> i & 1) == 0) continue;
      const auto& row = about.rows()[i];
      write_present(row.number, *row.where.type, row.in(values));
    }
  }

  /// What `write` appends, as one field with its length in front.
  template <class Write>
  void nest(uint32_t number, Write write) {
    end_at(head(number, WireFormatLite::WIRETYPE_LENGTH_DELIMITED));
    const auto start = size_++;  // Room for the length of most.
    write();
    const auto length = size_ - start - 1;
    if (const auto more = CodedOutputStream::VarintSize64(length) - 1; more > 0) {
      auto* const end = space_for(more);
      std::copy_backward(end - length, end, end + more);
      size_ += more;
    }
    CodedOutputStream::WriteVarint64ToArray(length, byte_at(start));
  }

  /// Writes the tag, and answers its end, behind which there is room for a number and `more`.
  uint8_t* head(uint32_t number, wire_type type, size_t more = 0) {
    return WireFormatLite::WriteTagToArray(static_cast<int>(number), type,
                                           space_for(2 * number_bytes_max + more));
  }
  void write_number(const member_type& type, uint64_t value, uint8_t* at) {
    end_at(type.kind == member_kind::number
               ? CodedOutputStream::WriteVarint64ToArray(value, at)
               : CodedOutputStream::WriteLittleEndian64ToArray(value, at));
  }
  void end_at(const uint8_t* end) { size_ = static_cast<size_t>(end - byte_at(0)); }
  /// The end of what is written, with so many bytes behind it.
  uint8_t* space_for(size_t bytes) {
    if (size_ + bytes > to_.size()) to_.resize(2 * size_ + bytes);
    return byte_at(size_);
  }
  uint8_t* byte_at(size_t offset) { return reinterpret_cast<uint8_t*>(to_.data()) + offset; }

  std::string to_ = std::string(256, '\0');  ///< Enough for most.
  size_t size_ = 0;                          ///< Of what is written in it.
  std::string room_;
};

/// Text that people see is UTF-8, as in protobuf's strings; other bytes are anything.
bool is_readable(const row& row, const void* record) {
  if (row.about.name.empty() || row.about.type != field_type::text) return true;
  const auto& type = *row.where.type;
  if (type.kind != member_kind::text) return true;
  std::string room;
  const auto text = type.text(row.in(record), room);
  const bool is_ascii = std::ranges::all_of(text, [](char c) { return (c & 0x80) == 0; });
  return is_ascii || is_utf8(text);
}

/// Reads the fields of one message.
class field_reader {
 public:
  field_reader(std::string_view bytes, unknown_fields unknown)
      : from_(reinterpret_cast<const uint8_t*>(bytes.data()), static_cast<int>(bytes.size())),
        unknown_(unknown) {}

  result<void> read_record(const record& about, void* value) {
    const auto rows = about.rows();
    const auto order = about.by_number();
    uint64_t seen = 0;
    size_t next = 0;  // Fields mostly come in order.
    while (const auto tag = from_.ReadTag()) {
      const auto number = static_cast<uint32_t>(WireFormatLite::GetTagFieldNumber(tag));
      while (next < order.size() && rows[order[next]].number < number)
        ++next;
      if (next == order.size() || rows[order[next]].number != number) {
        next = 0;
        while (next < order.size() && rows[order[next]].number != number)
          ++next;
      }
      if (next == order.size()) {
        next = 0;
        if (auto other = read_other(about, value, tag, seen); !other) return other;
        continue;
      }
      const auto& row = rows[order[next]];
      if (row.where.type->kind == member_kind::one_of) {
        if (auto read = read_other(about, value, tag, seen); !read) return read;
        continue;
      }
      seen |= uint64_t{1} << next;
      if (auto read = read_field(about, *row.where.type, row.where.in(value), tag); !read)
        return read;
      if (!is_readable(row, value)) return corrupt(about.name());
    }
    if (!from_.ConsumedEntireMessage()) return corrupt(about.name());
    for (auto left = about.telling(value) & ~seen; left != 0; left &= left - 1) {
      const auto& row = first_of(left, about);
      if (row.options.how != storing::plainly) continue;
      if (auto absent = set_absent(about, row, value); !absent) return absent;
    }
    return about.is_sound(value) ? result<void>() : corrupt(about.name());
  }

  result<void> read_changes(const member_type& type, void* member) {
    const auto& about = type.rows();
    const auto rows = about.rows();
    uint64_t set = 0;
    auto* values = type.add(member);
    while (const auto tag = from_.ReadTag()) {
      const auto number = static_cast<uint32_t>(WireFormatLite::GetTagFieldNumber(tag));
      const auto row =
          std::ranges::find_if(rows, [&](const auto& one) { return one.number == number; });
      if (row == rows.end()) {
        if (auto skipped = skip(about, tag); !skipped) return skipped;
        continue;
      }
      set |= uint64_t{1} << (row - rows.begin());
      if (auto read = read_present(about, *row->where.type, row->where.in(values), tag); !read)
        return read;
    }
    type.set_number(member, set);
    return from_.ConsumedEntireMessage() ? result<void>() : corrupt(about.name());
  }

 private:
  /// A field that no row has: an alternative of one, or unknown.
  result<void> read_other(const record& about, void* value, uint32_t tag, uint64_t& seen) {
    const auto number = static_cast<uint32_t>(WireFormatLite::GetTagFieldNumber(tag));
    for (size_t i = 0; i < about.rows().size(); ++i) {
      const auto& row = about.rows()[about.by_number()[i]];
      if (row.where.type->kind != member_kind::one_of) continue;
      const auto all = row.where.type->alternatives();
      const auto found = std::ranges::find(all, number, &alternative::number);
      if (found == all.end()) continue;
      std::string_view bytes;
      if (!read_bytes(tag, bytes)) return corrupt(about.name());
      seen |= uint64_t{1} << i;
      return field_reader(bytes, unknown_)
          .read_record(found->rows(), found->make(row.where.in(value)));
    }
    return skip(about, tag);
  }

  /// Tag 0: none of the alternatives that there must be.
  result<void> skip(const record& about, uint32_t tag) {
    if (unknown_ == unknown_fields::are_refused) {
      return error(errc::corruption, "unknown_field",
                   "a " + std::string(about.name()) + " has the field " +
                       std::to_string(WireFormatLite::GetTagFieldNumber(tag)) +
                       ", which this build does not know");
    }
    return WireFormatLite::SkipField(&from_, tag) ? result<void>() : corrupt(about.name());
  }

  /// What a record holds whose bytes lack the member: zero, which no choice is.
  result<void> set_absent(const record& about, const row& row, void* value) {
    const auto& type = *row.where.type;
    auto* member = row.where.in(value);
    bool is_sound = true;
    switch (type.kind) {
      case member_kind::text: is_sound = type.set_text(member, {}); break;
      case member_kind::number:
      case member_kind::fixed: is_sound = type.set_number(member, 0); break;
      case member_kind::record: return field_reader({}, unknown_).read_record(type.rows(), member);
      case member_kind::list:
      case member_kind::maybe: type.clear(member); break;
      case member_kind::changes: break;
      case member_kind::one_of: return skip(about, 0);
    }
    return is_sound ? result<void>() : corrupt(about.name());
  }

  result<void> read_field(const record& about, const member_type& type, void* member,
                          uint32_t tag) {
    if (type.kind == member_kind::maybe)
      return read_present(about, *type.element, type.add(member), tag);
    if (type.kind == member_kind::list) return read_element(about, type, member, tag);
    return read_value(about, type, member, tag);
  }

  /// A value whose presence counts; see field_writer::write_present.
  result<void> read_present(const record& about, const member_type& type, void* member,
                            uint32_t tag) {
    if (type.kind == member_kind::maybe) return read_maybe(about, type, member, tag);
    if (type.kind != member_kind::list) return read_value(about, type, member, tag);
    std::string_view bytes;
    if (!read_bytes(tag, bytes)) return corrupt(about.name());
    type.clear(member);
    field_reader inside(bytes, unknown_);
    while (const auto next = inside.from_.ReadTag()) {
      auto read = WireFormatLite::GetTagFieldNumber(next) == 1
                      ? inside.read_element(about, type, member, next)
                      : inside.skip(about, next);
      if (!read) return read;
    }
    return inside.from_.ConsumedEntireMessage() ? result<void>() : corrupt(about.name());
  }

  result<void> read_maybe(const record& about, const member_type& type, void* member,
                          uint32_t tag) {
    std::string_view bytes;
    if (!read_bytes(tag, bytes)) return corrupt(about.name());
    type.clear(member);
    if (bytes.empty()) return {};
    return field_reader(bytes, unknown_).read_record(type.element->rows(), type.add(member));
  }

  result<void> read_element(const record& about, const member_type& list, void* member,
                            uint32_t tag) {
    const auto& element = *list.element;
    const bool is_packed =
        element.number != nullptr && element.kind != member_kind::changes &&
        WireFormatLite::GetTagWireType(tag) == WireFormatLite::WIRETYPE_LENGTH_DELIMITED;
    if (!is_packed) return read_value(about, element, list.add(member), tag);
    std::string_view bytes;
    if (!read_bytes(tag, bytes)) return corrupt(about.name());
    field_reader inside(bytes, unknown_);
    while (inside.from_.CurrentPosition() < static_cast<int>(bytes.size())) {
      if (!inside.read_number(element, list.add(member))) return corrupt(about.name());
    }
    return {};
  }

  result<void> read_value(const record& about, const member_type& type, void* member,
                          uint32_t tag) {
    if (WireFormatLite::GetTagWireType(tag) != wire_type_of(type)) return corrupt(about.name());
    if (type.number != nullptr && type.kind != member_kind::changes)
      return read_number(type, member) ? result<void>() : corrupt(about.name());
    std::string_view bytes;
    if (!read_bytes(tag, bytes)) return corrupt(about.name());
    if (type.kind == member_kind::text)
      return type.set_text(member, bytes) ? result<void>() : corrupt(about.name());
    field_reader inside(bytes, unknown_);
    return type.kind == member_kind::record ? inside.read_record(type.rows(), member)
                                            : inside.read_changes(type, member);
  }

  bool read_number(const member_type& type, void* member) {
    uint64_t value = 0;
    const bool is_read = type.kind == member_kind::fixed ? from_.ReadLittleEndian64(&value)
                                                         : from_.ReadVarint64(&value);
    return is_read && type.set_number(member, value);
  }

  /// A view into what is read.
  bool read_bytes(uint32_t tag, std::string_view& bytes) {
    uint32_t length = 0;
    if (WireFormatLite::GetTagWireType(tag) != WireFormatLite::WIRETYPE_LENGTH_DELIMITED ||
        !from_.ReadVarint32(&length)) {
      return false;
    }
    if (length == 0) return true;
    const void* data = nullptr;
    int left = 0;
    if (!from_.GetDirectBufferPointer(&data, &left) || length > static_cast<uint32_t>(left))
      return false;
    bytes = {static_cast<const char*>(data), length};
    return from_.Skip(static_cast<int>(length));
  }

  CodedInputStream from_;
  unknown_fields unknown_;
};

uint32_t level_needed_by(const member_type& type, const void* member) {
  uint32_t level = 1;
  switch (type.kind) {
    case member_kind::record: return level_needed(type.rows(), member);
    case member_kind::one_of: {
      const auto& there = type.alternatives()[type.number(member)];
      return std::max(there.since_level, level_needed(there.rows(), there.in(member)));
    }
    case member_kind::changes: {
      const auto rows = type.rows().rows();
      const auto set = type.number(member);
      for (size_t i = 0; i < rows.size(); ++i) {
        if ((set >> i & 1) != 0) level = std::max(level, rows[i].options.since_level);
      }
      return level;
    }
    case member_kind::list:
    case member_kind::maybe:
      for (size_t i = 0; i < type.count(member); ++i)
        level = std::max(level, level_needed_by(*type.element, type.at(member, i)));
      return level;
    default: return level;
  }
}

result<void> check_text(const row& row, std::string_view text) {
  if (row.about.is_secret) return {};  // Sealed by now.
  if (text.empty() && (row.about.low == 0 || row.about.is_nullable)) return {};
  const auto most = static_cast<size_t>(row.about.high);
  const std::string name(row.about.name);
  const bool has_lines = row.about.form == text_form::lines || row.about.form == text_form::exact;
  return has_lines ? validate_text(name, text, most) : validate_label(name, text, most);
}

/// Of a list of texts that have a range.
result<void> check_elements(const row& row, const void* list) {
  const auto& type = *row.where.type;
  if (row.about.element != field_type::text || row.about.element_high == 0) return {};
  std::string room;
  for (size_t i = 0; i < type.count(list); ++i) {
    auto sound = validate_label(std::string(row.about.name) + '[' + std::to_string(i) + ']',
                                type.element->text(type.at(list, i), room),
                                static_cast<size_t>(row.about.element_high));
    if (!sound) return sound;
  }
  return {};
}

}  // namespace

std::string encoded(const record& about, const void* value) {
  field_writer writer;
  writer.write_record(about, value);
  return std::move(writer).take();
}

result<void> decode_into(const record& about, void* value, std::string_view bytes,
                         unknown_fields unknown) {
  return field_reader(bytes, unknown).read_record(about, value);
}

uint32_t level_needed(const record& about, const void* value) {
  uint32_t level = 1;
  for (const auto& row : about.rows()) {
    const auto& type = *row.where.type;
    const auto* member = row.in(value);
    level = std::max(level, level_needed_by(type, member));
    if (row.options.since_level > level && !type.is_equal(member, row.in(about.usual())))
      level = row.options.since_level;
  }
  return level;
}

result<void> checked(const record& about, const void* value) {
  std::string room;
  for (const auto& row : about.rows()) {
    const auto& type = *row.where.type;
    if (row.about.name.empty() || row.about.high == 0) continue;
    if (type.kind == member_kind::text && type.shown == field_type::text) {
      if (auto sound = check_text(row, type.text(row.in(value), room)); !sound) return sound;
    }
    if (type.shown == field_type::integer && type.number != nullptr) {
      const auto number = static_cast<int64_t>(type.number(row.in(value)));
      if ((number == 0 && row.about.is_nullable) ||
          (number >= row.about.low && number <= row.about.high)) {
        continue;
      }
      return invalid_field(std::string(row.about.name),
                           "is " + std::to_string(number) + ", " + std::to_string(row.about.low) +
                               " to " + std::to_string(row.about.high) + " is allowed");
    }
    if (type.kind == member_kind::list) {
      const auto count = static_cast<int64_t>(type.count(row.in(value)));
      if (count >= row.about.low && count <= row.about.high) {
        if (auto sound = check_elements(row, row.in(value)); !sound) return sound;
        continue;
      }
      return invalid_field(std::string(row.about.name),
                           "has " + std::to_string(count) + " entries, " +
                               std::to_string(row.about.low) + " to " +
                               std::to_string(row.about.high) + " are allowed");
    }
  }
  return {};
}

}  // namespace statushive::detail
