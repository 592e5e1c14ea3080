#include "api_promises.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <set>

#include <boost/json/serialize.hpp>

namespace statushive::tests {
namespace {

namespace json = boost::json;
using lines = std::vector<std::string>;

/// Who reads the value: of what the server takes nothing may get narrower, of what it gives nothing
/// may get looser.
enum class direction : uint8_t { taken, given };

const json::value nothing;
const json::object no_members;
const json::array no_elements;

const json::value& member(const json::object& of, std::string_view name) {
  const auto* found = of.if_contains(name);
  return found == nullptr ? nothing : *found;
}

const json::object& object_in(const json::object& of, std::string_view name) {
  const auto* found = member(of, name).if_object();
  return found == nullptr ? no_members : *found;
}

const json::array& list_in(const json::object& of, std::string_view name) {
  const auto* found = member(of, name).if_array();
  return found == nullptr ? no_elements : *found;
}

std::string text_in(const json::object& of, std::string_view name) {
  const auto* found = member(of, name).if_string();
  return found == nullptr ? "" : std::string(*found);
}

bool is_true(const json::value& flag) {
  return flag == json::value(true);
}

bool contains(const json::array& list, const json::value& wanted) {
  return std::find(list.begin(), list.end(), wanted) != list.end();
}

void merge(json::object& into, const json::object& more) {
  for (const auto& [name, value] : more) {
    auto& there = into[name];
    if (there.is_object() && value.is_object()) {
      merge(there.as_object(), value.as_object());
    } else {
      there = value;
    }
  }
}

/// The object with what it refers to, and with all parts of an `allOf`, in one.
json::object whole(const json::value& document, const json::object& from) {
  json::object all;
  if (const auto* reference = from.if_contains("$ref")) {
    all =
        whole(document,
              document.at_pointer(std::string_view(reference->as_string()).substr(1)).as_object());
  }
  for (const auto& part : list_in(from, "allOf"))
    merge(all, whole(document, part.as_object()));
  auto own = from;
  own.erase("$ref");
  own.erase("allOf");
  merge(all, own);
  return all;
}

class comparison {
 public:
  comparison(const json::value& released, const json::value& current)
      : released_(released), current_(current) {}

  [[nodiscard]] lines operations() const {
    lines broken;
    const auto& paths = object_in(current_.as_object(), "paths");
    for (const auto& [path, methods] : object_in(released_.as_object(), "paths")) {
      for (const auto& [method, was] : methods.as_object()) {
        auto where = std::string(method) + ' ' + std::string(path);
        std::transform(where.begin(), where.begin() + static_cast<std::ptrdiff_t>(method.size()),
                       where.begin(), [](char c) { return static_cast<char>(c - 'a' + 'A'); });
        const auto* is = object_in(paths, path).if_contains(method);
        if (is == nullptr) {
          broken.push_back(where + " is gone");
        } else {
          compare_operations(broken, where + ": ", was.as_object(), is->as_object());
        }
      }
    }
    return broken;
  }

 private:
  void compare_operations(lines& broken, const std::string& where, const json::object& was,
                          const json::object& is) const {
    // The description says who may use it.
    for (const auto* name : {"operationId", "description"}) {
      if (member(is, name) != member(was, name))
        broken.push_back(where + name + " is " + text_in(is, name) + ", was " + text_in(was, name));
    }
    compare_security(broken, where, list_in(was, "security"), list_in(is, "security"));
    compare_parameters(broken, where, was, is);
    const auto& body = object_in(was, "requestBody");
    const auto& body_now = object_in(is, "requestBody");
    if (is_true(member(body_now, "required")) && !is_true(member(body, "required")))
      broken.push_back(where + "a body is required");
    compare_contents(broken, where + "body", body, body_now, direction::taken);
    compare_responses(broken, where, object_in(was, "responses"), object_in(is, "responses"));
  }

  /// Each set of credentials that was enough must be enough.
  static void compare_security(lines& broken, const std::string& where, const json::array& was,
                               const json::array& is) {
    const auto is_enough = [&](const json::object& credentials) {
      return is.empty() || std::any_of(is.begin(), is.end(), [&](const json::value& one) {
               const auto& needed = one.as_object();
               return std::all_of(needed.begin(), needed.end(), [&](const auto& scheme) {
                 return credentials.contains(scheme.key());
               });
             });
    };
    const bool was_open = was.empty() && !is_enough({});
    if (was_open || !std::all_of(was.begin(), was.end(),
                                 [&](const auto& one) { return is_enough(one.as_object()); }))
      broken.push_back(where + "needs other credentials");
  }

  void compare_parameters(lines& broken, const std::string& where, const json::object& was,
                          const json::object& is) const {
    const auto by_name = [](const json::value& document, const json::object& operation) {
      std::map<std::string, json::object> all;
      for (const auto& one : list_in(operation, "parameters")) {
        auto parameter = whole(document, one.as_object());
        all[text_in(parameter, "in") + ' ' + text_in(parameter, "name")] = std::move(parameter);
      }
      return all;
    };
    const auto before = by_name(released_, was);
    const auto now = by_name(current_, is);
    for (const auto& [name, parameter] : before) {
      if (!now.contains(name)) {
        broken.push_back(where + name + " is gone");
      } else {
        compare_schemas(broken, where + name, object_in(parameter, "schema"),
                        object_in(now.at(name), "schema"), direction::taken);
      }
    }
    for (const auto& [name, parameter] : now) {
      const bool was_required =
          before.contains(name) && is_true(member(before.at(name), "required"));
      if (is_true(member(parameter, "required")) && !was_required)
        broken.push_back(where + name + " is required");
    }
  }

  void compare_responses(lines& broken, const std::string& where, const json::object& was,
                         const json::object& is) const {
    for (const auto& [status, response] : was) {
      const auto place = where + "answer " + std::string(status);
      if (!is.contains(status)) {
        broken.push_back(place + " is gone");
        continue;
      }
      const auto before = whole(released_, response.as_object());
      const auto now = whole(current_, is.at(status).as_object());
      for (const auto& header : object_in(before, "headers")) {
        if (!object_in(now, "headers").contains(header.key()))
          broken.push_back(place + ": header " + std::string(header.key()) + " is gone");
      }
      compare_contents(broken, place, before, now, direction::given);
    }
  }

  void compare_contents(lines& broken, const std::string& where, const json::object& was,
                        const json::object& is, direction way) const {
    const auto& now = object_in(is, "content");
    for (const auto& [type, content] : object_in(was, "content")) {
      if (now.contains(type)) {
        compare_schemas(broken, where, object_in(content.as_object(), "schema"),
                        object_in(now.at(type).as_object(), "schema"), way);
      } else {
        broken.push_back(where + " as " + std::string(type) + " is gone");
      }
    }
  }

  void compare_schemas(lines& broken, const std::string& where, const json::object& was,
                       const json::object& is, direction way) const {
    const auto before = forms(released_, was);
    const auto now = forms(current_, is);
    for (const auto& form : before) {
      // The nearest of its forms now tells best what is wrong.
      std::optional<lines> nearest;
      for (const auto& one : now) {
        lines faults;
        compare_forms(faults, where, form, one, way);
        if (!nearest || faults.size() < nearest->size()) nearest = std::move(faults);
      }
      broken.insert(broken.end(), nearest->begin(), nearest->end());
    }
    if (way == direction::given && may_be_null(now) && !may_be_null(before))
      broken.push_back(where + " may be null");
  }

  /// What a value may look like: the schema itself, or the alternatives that it names.
  static std::vector<json::object> forms(const json::value& document, const json::object& schema) {
    const auto described = whole(document, schema);
    std::vector<json::object> all;
    for (const auto* name : {"anyOf", "oneOf"}) {
      for (const auto& one : list_in(described, name))
        all.push_back(whole(document, one.as_object()));
    }
    if (all.empty()) all.push_back(described);
    return all;
  }

  static json::array types_of(const json::object& form) {
    const auto& type = member(form, "type");
    return type.is_string() ? json::array{type} : list_in(form, "type");
  }

  static bool may_be_null(const std::vector<json::object>& forms) {
    return std::any_of(forms.begin(), forms.end(),
                       [](const auto& one) { return contains(types_of(one), "null"); });
  }

  void compare_forms(lines& broken, const std::string& where, const json::object& was,
                     const json::object& is, direction way) const {
    const auto types = types_of(is);
    for (const auto& type : types_of(was)) {
      if (!types.empty() && !contains(types, type))
        broken.push_back(where + " is no longer of type " + std::string(type.as_string()));
    }
    const auto& choices = member(is, "enum");
    for (const auto& choice : list_in(was, "enum")) {
      const bool is_there =
          choices.is_null() ? way == direction::taken : contains(choices.as_array(), choice);
      if (!is_there) broken.push_back(where + ": " + json::serialize(choice) + " is gone");
    }
    if (way == direction::taken) {
      compare_limits(broken, where, was, is);
    } else if (member(was, "format") != member(is, "format") && was.contains("format")) {
      broken.push_back(where + " has another format");
    }
    compare_fields(broken, where, was, is, way);
    if (was.contains("items"))
      compare_schemas(broken, where + "[]", object_in(was, "items"), object_in(is, "items"), way);
  }

  static std::string changed(const std::string& where, std::string_view what, const json::value& is,
                             const json::value& was) {
    const auto shown = [](const json::value& value) {
      return value.is_null() ? std::string("free") : json::serialize(value);
    };
    return where + ": " + std::string(what) + " is " + shown(is) + ", was " + shown(was);
  }

  /// Of what is taken: whatever limits a value now must have done so before, and as much.
  static void compare_limits(lines& broken, const std::string& where, const json::object& was,
                             const json::object& is) {
    static const std::set<std::string_view> no_limits{
        "anyOf", "default",  "description", "example",    "examples",  "items",
        "oneOf", "readOnly", "required",    "properties", "writeOnly", "type"};
    for (const auto& [name, limit] : is) {
      const auto& before = member(was, name);
      if (no_limits.contains(name) || limit == before) continue;
      bool is_wider = false;
      if (before.is_number() && limit.is_number()) {
        const auto step = limit.to_number<double>() - before.to_number<double>();
        is_wider = name.starts_with("min") ? step < 0 : name.starts_with("max") && step > 0;
      }
      if (name == "enum") is_wider = before.is_array();  // Its choices were all found.
      if (name == "additionalProperties") is_wider = is_true(limit);
      if (!is_wider) broken.push_back(changed(where, name, limit, before));
    }
    const auto& otherwise = member(was, "default");
    if (was.contains("default") && member(is, "default") != otherwise)
      broken.push_back(changed(where, "default", member(is, "default"), otherwise));
  }

  void compare_fields(lines& broken, const std::string& where, const json::object& was,
                      const json::object& is, direction way) const {
    const auto& fields = object_in(is, "properties");
    for (const auto& [name, field] : object_in(was, "properties")) {
      const auto place = where + '.' + std::string(name);
      if (fields.contains(name)) {
        compare_schemas(broken, place, field.as_object(), fields.at(name).as_object(), way);
      } else {
        broken.push_back(place + " is gone");
      }
    }
    const auto& required = list_in(way == direction::taken ? is : was, "required");
    const auto& matched = list_in(way == direction::taken ? was : is, "required");
    for (const auto& name : required) {
      if (contains(matched, name) || !fields.contains(name.as_string())) continue;
      const auto* what = way == direction::taken ? " is required" : " may be absent";
      broken.push_back(where + '.' + std::string(name.as_string()) + what);
    }
  }

  const json::value& released_;
  const json::value& current_;
};

}  // namespace

std::vector<std::string> broken_promises(const json::value& released, const json::value& current) {
  return comparison(released, current).operations();
}

}  // namespace statushive::tests
