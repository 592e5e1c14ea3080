#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "proto/fields/json_value.hpp"
#include "proto/vocabulary/result.hpp"

namespace statushive {

/// A text of the documents in both languages. In French, spaces before two-part punctuation and
/// apostrophes are written plainly; rendering makes them what a typesetter would. Texts that many
/// fields share have their French in rest/documents.
struct translation {
  std::string_view english;
  std::string_view french = {};

  friend bool operator==(const translation&, const translation&) = default;
};

/// What a field's value is in JSON. `id` and `time` are text of a fixed form; an `object` with
/// fixed fields is only shown, unless it is in a `list`, whose elements are of any of the types
/// before it.
enum class field_type : uint8_t { text, integer, boolean, choice, id, time, object, list };

/// What a text is, which decides how it is read as people type and paste it. Spaces around it do
/// not count, unless it is `exact`.
enum class text_form : uint8_t {
  label,       ///< One line: it names something.
  lines,       ///< Tabs and line breaks, too.
  exact,       ///< For a program to read: each character counts.
  lower_case,  ///< A slug or a colour: capital letters mean the small ones.
  email,
  url,     ///< Whatever a browser takes.
  host,    ///< A host name, perhaps copied with the address around it.
  origin,  ///< Scheme, host and port, the same.
};

/// Whether a body or query may, or must, set a field. What is required at creation may be absent in
/// a change; what only a creation sets is read-only in a change, and the other way round.
enum class field_use : uint8_t { read_only, optional, required, creation_only, change_only };

/// What clients may know about one field of a resource, a body or a query. The one description that
/// requests are checked against, from which error messages are made, and that documents are written
/// from. Points only to constants.
struct field {
  std::string_view name;
  field_type type = field_type::text;
  text_form form = text_form::label;  ///< Of a text, or of a list's texts.
  field_use use = field_use::read_only;
  bool is_nullable = false;  ///< May be null, in answers and (unless read-only) in bodies.
  bool is_secret = false;    ///< Its value is never repeated in messages.
  bool is_sparse = false;    ///< Of a row: answers leave it out while it has its default.
  int64_t low = 0;  ///< Range of an integer, of a text's characters, or of a list's elements.
  int64_t high = 0;
  std::span<const std::string_view> choices = {};  ///< Of a choice, or a list of choices.
  field_type element = field_type::text;  ///< Of a list; `list`: lists of texts, only shown.
  bool has_nulls = false;                 ///< Among the elements of a list that is only shown.
  /// Range of the characters of a list's texts; 0: any number.
  int64_t element_low = 0;
  int64_t element_high = 0;
  /// The fields of an object, or of a list's objects; null where they are not fixed.
  std::vector<field> (*members)() = nullptr;
  std::string_view fallback =
      {};                    ///< What absence means at creation, in words or as JSON; may be empty.
  translation meaning = {};  ///< One sentence for the documents.
  /// A value for the documents, as JSON; may be empty where type, range or fallback suggest one.
  std::string_view example = {};
};

/// What answers have in place of a secret text. In a change it leaves that as it is.
inline constexpr std::string_view hidden_secret = "********";

/// The values that a field takes, as error messages and documents say it: "a whole number from 1 to
/// 100".
[[nodiscard]] std::string accepted_values(const field& about);

/// Whether a body makes a new resource (required fields must be there) or changes one.
enum class body_purpose : uint8_t { creation, change };

/// The body with each value as it was meant (meant_value), if it is an object of known, writable
/// fields with values in range, and so are the objects in its lists, of which each is a creation.
/// In a creation, null stands for the default where the field cannot be null. Errors, all
/// invalid_argument and (but for `invalid_json`) at the field, such as `name` or `groups[1].name`:
/// `unknown_field`, `read_only_field`, `missing_field`, `invalid_field`.
[[nodiscard]] result<json_value> check_body(std::span<const field> fields, const json_value& body,
                                            body_purpose purpose);

/// Whether a body with that purpose may have the field.
[[nodiscard]] bool is_settable(const field& about, body_purpose purpose);

/// The same for the query of a request target. Errors, all invalid_argument at the
/// parameter: `unknown_parameter`, `missing_parameter`, `invalid_parameter` (wrong type, out of
/// range, or given twice).
[[nodiscard]] result<json_value> parse_query(
    std::span<const field> parameters,
    const std::vector<std::pair<std::string, std::string>>& given);

}  // namespace statushive
