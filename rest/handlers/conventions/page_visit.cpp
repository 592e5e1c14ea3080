#include "rest/handlers/conventions/page_visit.hpp"

#include <algorithm>
#include <functional>
#include <optional>
#include <utility>

#include <boost/algorithm/string/replace.hpp>

#include "rest/handlers/conventions/authentication.hpp"
#include "rest/handlers/conventions/error_response.hpp"
#include "rest/handlers/conventions/preferences.hpp"
#include "rest/http/syntax.hpp"
#include "rest/public/page_address.hpp"
#include "rest/public/page_documents.hpp"

namespace statushive::rest {
namespace {

constexpr std::string_view pass_cookie = "page_pass_";
constexpr std::string_view html = "text/html; charset=utf-8";
/// Of passes that are looked at: each costs a hash.
constexpr size_t passes_max = 16;

void add_html_headers(const std::string& policy, http::response& to) {
  to.headers.emplace_back("Content-Security-Policy", policy);
  to.headers.emplace_back("Referrer-Policy", "no-referrer");
}

/// The form for one visitor, with the server's address in it. Another address has another tag.
rendered_page::form addressed(const rendered_page::form& form, const std::string& address) {
  rendered_page::form made{.media_type = form.media_type, .plain = {}, .gzip = {}, .etag = {}};
  made.plain = boost::replace_all_copy(form.plain, server_mark, address);
  made.etag = form.etag;
  made.etag.insert(made.etag.size() - 1, '-' + std::to_string(std::hash<std::string>()(address)));
  return made;
}

/// An error as a page, with the error's status and headers.
http::response as_page(const error& why, html_answer page) {
  auto response = error_response(why);
  put_page(std::move(page), response);
  return response;
}

page_language language_of(const http::request& request) {
  return prefers_french(request) ? page_language::french : page_language::english;
}

}  // namespace

void put_page(html_answer page, http::response& to) {
  to.content_type = html;
  to.body = std::move(page.html);
  add_html_headers(page.policy, to);
  to.headers.emplace_back("X-Content-Type-Options", "nosniff");
  to.headers.emplace_back("X-Robots-Tag", "noindex");
}

void greet_browser(const http::request& request, http::response& to) {
  if (to.status != 404 || request.path.starts_with("/api/") || !takes_html(request)) return;
  put_page(start_page(language_of(request), request.path), to);
}

std::string pass_cookie_of(std::string_view slug) {
  return std::string(pass_cookie).append(slug);
}

page_visitor visitor_of(const session_gateway& sessions, const http::request& request,
                        const page_name& which) {
  page_visitor who;
  if (request.header("authorization") != nullptr) {
    if (const auto known = identify(sessions, request)) who.account = known->account;
  }
  // Somebody may have more passes than are looked at. Only a domain does not say which page it is.
  const bool has_slug = which.what == page_name::kind::slug;
  const auto own = pass_cookie_of(has_slug ? which.text : std::string_view());
  for (const auto& [name, value] : cookies(request)) {
    if (who.passes.size() < passes_max && (has_slug ? name == own : name.starts_with(own)))
      who.passes.push_back(value);
  }
  return who;
}

std::optional<std::string> form_field(std::string_view body, std::string_view wanted) {
  std::string name;
  std::string value;
  while (!body.empty()) {
    const auto pair = body.substr(0, body.find('&'));
    body.remove_prefix(std::min(pair.size() + 1, body.size()));
    const auto equals = std::min(pair.find('='), pair.size());
    const auto given = pair.substr(std::min(equals + 1, pair.size()));
    if (!http::percent_decode(pair.substr(0, equals), http::plus_sign::space, name)) continue;
    if (name != wanted) continue;
    if (http::percent_decode(given, http::plus_sign::space, value)) return value;
  }
  return {};
}

page_visit::page_visit(const http::request& request, const outside_address& outside, answer to)
    : to_(std::move(to)),
      path_(request.path),
      address_(outside.of(request)),
      takes_gzip_(takes_coding(request, "gzip")),
      takes_html_(rest::takes_html(request)),
      language_(language_of(request)) {
  if (const auto* known = request.header("if-none-match")) known_etags_ = *known;
}

void page_visit::send(const published_page& page, rendered_page::form rendered_page::*which) const {
  const auto& shared = page.forms.*which;
  // One that is not packed has a mark.
  const auto own = shared.gzip.empty() ? std::optional(addressed(shared, address_)) : std::nullopt;
  const auto& form = own ? *own : shared;
  http::response response;
  response.content_type = form.media_type;
  response.headers = {{"ETag", form.etag}, {"Vary", own ? "X-Forwarded-Proto" : "Accept-Encoding"}};
  if (which == &rendered_page::html) add_html_headers(page.forms.html_policy, response);
  if (knows(form.etag)) {
    response.status = 304;
    response.content_type.clear();
  } else if (takes_gzip_ && !own) {
    response.headers.emplace_back("Content-Encoding", "gzip");
    response.body = form.gzip;
  } else {
    response.body = form.plain;
  }
  send(page, std::move(response));
}

void page_visit::send(const published_page& page, http::response whole) const {
  add_page_headers(page, whole);
  to_.send(std::move(whole));
}

void page_visit::fail(const error& why) const {
  if (!takes_html_ || why.code() != errc::not_found) return to_.fail(why);
  to_.send(as_page(why, path_ == "/" ? start_page(language_, path_) : missing_page(language_)));
}

void page_visit::ask_password(const error& why, const result<status_page_spec>& cover) const {
  if (!takes_html_ || !cover) return to_.fail(why);
  to_.send(as_page(why, password_page(*cover, path_, why.reason() == "wrong_page_password")));
}

/// Weakly, as RFC 9110, 13.1.2 wants it: the tags are without commas.
bool page_visit::knows(const std::string& etag) const {
  const auto opaque = [](std::string_view tag) {
    tag = http::trimmed(tag);
    return tag.starts_with("W/") ? tag.substr(2) : tag;
  };
  const auto wanted = opaque(etag);
  for (std::string_view rest = known_etags_; !rest.empty();) {
    const auto end = std::min(rest.find(','), rest.size());
    const auto one = opaque(rest.substr(0, end));
    if (one == wanted || one == "*") return true;
    rest.remove_prefix(std::min(end + 1, rest.size()));
  }
  return false;
}

void add_page_headers(const published_page& page, http::response& to) {
  const bool is_open = page.is_open();
  // Kept, but asked for each time: a page is never older than a second.
  to.headers.emplace_back("Cache-Control", is_open ? "public, no-cache" : "private, no-cache");
  to.headers.emplace_back("X-Content-Type-Options", "nosniff");
  if (!is_open || !page.content.page.spec.is_indexed) {
    to.headers.emplace_back("X-Robots-Tag", "noindex");
  }
}

}  // namespace statushive::rest
