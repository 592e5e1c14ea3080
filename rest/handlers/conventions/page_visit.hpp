#pragma once

#include <string>

#include "actors/gateway/public_page_gateway.hpp"
#include "actors/gateway/session_gateway.hpp"
#include "rest/handlers/conventions/answer.hpp"
#include "rest/handlers/conventions/outside_address.hpp"
#include "rest/http/message.hpp"
#include "rest/public/html_frame.hpp"

namespace statushive::rest {

/// What the routes of status pages ask. The gateways outlive the routes.
struct page_gateways {
  public_page_gateway& pages;
  const session_gateway& sessions;
  outside_address outside;
};

/// The name of the cookie that holds a page's pass.
[[nodiscard]] std::string pass_cookie_of(std::string_view slug);

/// Who looks: by a token of the page's account, or by passes for the page in cookies; neither need
/// be good. Refers to the request.
[[nodiscard]] page_visitor visitor_of(const session_gateway& sessions, const http::request& request,
                                      const page_name& which);

/// The field of a form as browsers send it (WHATWG URL, 5.1).
[[nodiscard]] std::optional<std::string> form_field(std::string_view body, std::string_view wanted);

/// How one visitor wants a page, and where the answer goes. Outlives the request.
class page_visit {
 public:
  page_visit(const http::request& request, const outside_address& outside, answer to);

  /// Sends one of the page's forms, packed and once only where the client can do with that. The
  /// page as HTML goes with its policy, and the server's address to where a form has its mark.
  void send(const published_page& page, rendered_page::form rendered_page::*which) const;
  /// What is made for one request, with the same headers.
  void send(const published_page& page, http::response whole) const;
  /// In the API's form, but for browsers a page that says that there is none.
  void fail(const error& why) const;
  /// For browsers a page that asks for the password.
  void ask_password(const error& why, const result<status_page_spec>& cover) const;
  [[nodiscard]] const answer& to() const { return to_; }

 private:
  [[nodiscard]] bool knows(const std::string& etag) const;

  answer to_;
  std::string path_;
  std::string address_;      ///< Of the server, as the visitor knows it.
  std::string known_etags_;  ///< The header If-None-Match.
  bool takes_gzip_ = false;
  bool takes_html_ = false;
  page_language language_;
};

/// Makes the document the body, with the headers of one that search engines leave alone.
void put_page(html_answer page, http::response& to);

/// Of an answer to a path that is no route: a browser gets words for people in place of JSON.
void greet_browser(const http::request& request, http::response& to);

/// Headers that a page's answers have in common: how long it may be kept, and whether search
/// engines may.
void add_page_headers(const published_page& page, http::response& to);

}  // namespace statushive::rest
