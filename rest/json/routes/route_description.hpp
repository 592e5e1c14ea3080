#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "proto/fields/field.hpp"
#include "rest/http/message.hpp"

namespace statushive::rest {

/// Who may use a route. What each kind takes, of a user's role and of an API key's scope, stands in
/// one table: access_rule_of.
enum class access : uint8_t {
  open,            ///< Anybody.
  read,            ///< Looks at the account's resources.
  write,           ///< Changes them.
  personal,        ///< Changes what is the user's own, such as API keys.
  session,         ///< The same, but never through an API key.
  administration,  ///< Operates the cluster.
};

/// What a route takes as body. Always JSON; a body where none is declared is ignored (RFC
/// 9110, 9.3).
struct body_declaration {
  body_purpose purpose = body_purpose::creation;
  std::vector<field> fields;
  /// Where a route takes several bodies: the query parameter, and its value, that choose this one.
  /// Empty: always.
  std::string_view parameter = {};
  std::string_view value = {};
  /// An example for the documents, as JSON. REQUIRES: it passes check_body.
  std::string_view example = {};
  /// A request without a body is as good as one with `{}`. REQUIRES: no field is required.
  bool is_optional = false;
};

/// What a route answers when it succeeds. Not JSON: `fields` is empty and `content_type` says what.
struct answer_declaration {
  int status = 200;
  std::vector<field> fields = {};  ///< Of the answered object.
  std::string_view content_type = "application/json";
  /// What a parameter of the query makes of it instead; no JSON either.
  std::vector<std::string_view> other_content_types = {};
  bool is_attachment = false;  ///< Content-Disposition names the file to save it as.
};

/// Which of the conventions that concern changes a route takes part in.
enum class conditions : uint8_t {
  none,
  idempotency_key,  ///< A creation that the header Idempotency-Key makes happen once.
  if_match,         ///< A change of one resource, which has a revision.
};

/// One route of the API for whoever reads about it: what checks requests and what the documents are
/// written from.
struct route_description {
  http::method method;
  std::string pattern;  ///< `/api/monitors/:id`
  access needs = access::administration;
  std::string_view group;    ///< The resource, as headings of the documents: `Monitors`.
  std::string_view summary;  ///< One sentence, in English.
  std::vector<field> query = {};
  std::vector<body_declaration> bodies = {};
  answer_declaration answer = {};
  statushive::rest::conditions conditions = conditions::none;
  bool has_etag = false;  ///< The answer's header ETag names the resource's revision.
  /// For browsers, feed readers and pictures in other pages, not for programs of an account: the
  /// documents leave it out, no apikey is asked for, and what mailers and social networks add to
  /// the query of a link is ignored.
  bool is_for_visitors = false;
  bool counts_address = false;  ///< Anybody can make it write: it has the rate of /auth/.
  /// Changes which nodes the cluster has, or what they do: the documents show an example of it that
  /// does nothing.
  bool is_grave = false;
  /// The codes of error_codes.hpp that are this route's own, beside those that its declaration
  /// implies.
  std::vector<std::string_view> errors = {};
};

}  // namespace statushive::rest
