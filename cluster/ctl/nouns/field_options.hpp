#pragma once

#include <memory>
#include <span>
#include <string>
#include <vector>

#include <boost/json/object.hpp>

#include "cluster/ctl/arguments.hpp"
#include "cluster/ctl/console.hpp"
#include "proto/fields/record.hpp"

namespace statushive::ctl {

// The options and lines that follow from the rows of a record.

/// The fields that the API has, in its order, without those in `but`. They are constants.
[[nodiscard]] std::vector<const field*> named_fields(const record& of,
                                                     std::span<const std::string_view> but = {});

/// Who refuses a value that is none of a choice: a newer server may know more of them.
enum class choice_judge : uint8_t { command_line, server };

/// An option for each field that may be set; at a creation, what is required is an argument. What
/// the command line gives is in the body once it is parsed; the server judges it.
[[nodiscard]] std::shared_ptr<boost::json::object> add_fields(
    CLI::App& to, const std::vector<const field*>& fields, body_purpose purpose,
    choice_judge judge = choice_judge::command_line);

/// Reads each value of `--set NAME=-`, which must not stand in a shell's history: at the terminal,
/// or a line of the input.
[[nodiscard]] result<void> read_secrets(const console& io, boost::json::object& body,
                                        const std::vector<const field*>& fields = {});

/// `expected status`
[[nodiscard]] std::string label_of(const field& about);
/// `EXPECTED STATUS`
[[nodiscard]] std::string header_of(const field& about);
/// What the documents say, as help does: up to the first semicolon or the full stop.
[[nodiscard]] std::string meaning_of(const translation& text);
/// Empty where the answer has none.
[[nodiscard]] std::string shown_value(const boost::json::object& from, const field& about);

}  // namespace statushive::ctl
