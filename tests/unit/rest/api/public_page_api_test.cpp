#include <boost/test/unit_test.hpp>

#include "api_fixture.hpp"

namespace statushive::tests {

BOOST_AUTO_TEST_SUITE(public_page_api_test)

namespace {

struct fixture : api_fixture {
  std::shared_ptr<published_page> page = std::make_shared<published_page>();

  fixture() {
    auto& spec = page->content.page.spec;
    spec.slug = "shop";
    spec.name = "Shop";
    auto& monitor = page->content.monitors.emplace_back();
    monitor.id = monitor_id::parse(sample_id).value();
    monitor.name = "Web shop";
    monitor.state = monitor_state::down;
    monitor.past[public_window::hours_24] = {9512, 21};
    monitor.past[public_window::days_7] = {{}, 0};
    monitor.past[public_window::days_30] = {9995, 300};
    page->forms.html = {"text/html; charset=utf-8", "<p>plain", "packed", "W/\"7\""};
    page->forms.json = {"application/json", "{}", "packed json", "W/\"8\""};
    page->forms.html_policy = "default-src 'none'";
    public_pages.show_answer = shared_page(page);
  }
  http::response get_as(const std::string& target, http::name_values headers) {
    return call(http::method::get, target, {.token = "", .headers = std::move(headers)});
  }
  static error refused(errc code, std::string reason) { return {code, std::move(reason), "no"}; }
};

BOOST_FIXTURE_TEST_SUITE(public_pages_api, fixture)

BOOST_AUTO_TEST_CASE(a_page_goes_packed_to_those_who_can_unpack_it) {
  const auto plain = get_as("/status/shop", {});
  BOOST_TEST(plain.status == 200);
  BOOST_TEST(plain.body == "<p>plain");
  BOOST_TEST(header_of(plain, "Content-Security-Policy") == "default-src 'none'");
  BOOST_TEST(header_of(plain, "X-Robots-Tag") == "");
  const auto packed = get_as("/status/shop", {{"Accept-Encoding", "br, gzip"}});
  BOOST_TEST(packed.body == "packed");
  BOOST_TEST(header_of(packed, "Content-Encoding") == "gzip");
  BOOST_TEST(get_as("/status/shop", {{"Accept-Encoding", "gzip;q=0"}}).body == "<p>plain");
  BOOST_TEST(get_as("/status/shop.json", {}).body == "{}");
  BOOST_TEST(public_pages.name == "slug shop");
}

BOOST_AUTO_TEST_CASE(who_has_the_page_gets_304) {
  const auto same = get_as("/status/shop", {{"If-None-Match", "\"1\", \"7\""}});
  BOOST_TEST(same.status == 304);
  BOOST_TEST(same.body == "");
  BOOST_TEST(get_as("/status/shop", {{"If-None-Match", "W/\"6\""}}).status == 200);
}

BOOST_AUTO_TEST_CASE(what_others_add_to_a_link_does_no_harm) {
  BOOST_TEST(get_as("/status/shop?utm_source=mail&fbclid=1", {}).status == 200);
  settings.current_answer = std::make_shared<const statushive::settings>([] {
    statushive::settings strict;
    strict.require_apikey = true;
    strict.anon_key = "key";
    return strict;
  }());
  BOOST_TEST(get_as("/api/badge/" + std::string(sample_id) + "/status", {}).status == 200);
}

BOOST_AUTO_TEST_CASE(a_domain_shows_its_page) {
  BOOST_TEST(get_as("/", {{"Host", "Status.Example.com:8080"}}).body == "<p>plain");
  BOOST_TEST(public_pages.name == "domain status.example.com");
}

BOOST_AUTO_TEST_CASE(statuspages_clients_ask_the_domain) {
  page->forms.summary = {"application/json", "summary", "packed", "W/\"9\""};
  page->forms.scheduled_maintenances = {"application/json", "none", "packed", "W/\"9\""};
  const http::name_values host = {{"Host", "status.example.com"}};
  BOOST_TEST(get_as("/api/v2/summary.json", host).body == "summary");
  BOOST_TEST(public_pages.name == "domain status.example.com");
  BOOST_TEST(get_as("/api/v2/scheduled-maintenances/active.json", host).body == "none");
  BOOST_TEST(get_as("/api/v2/nothing.json", host).status == 404);
  BOOST_TEST(get_as("/status/shop/api/v2/scheduled-maintenances/upcoming.json", {}).body == "none");
}

BOOST_AUTO_TEST_CASE(what_is_read_elsewhere_has_whole_addresses) {
  page->forms.atom = {"application/atom+xml", "<a href=\"\uffff/status/shop\"/>", "", "W/\"5\""};
  const auto feed = [&](http::name_values headers) {
    return get_as("/status/shop/feed.atom", std::move(headers));
  };
  const auto by_http = feed({{"Host", "example.com"}, {"Accept-Encoding", "gzip"}});
  BOOST_TEST(by_http.body == "<a href=\"http://example.com/status/shop\"/>");
  BOOST_TEST(header_of(by_http, "Content-Encoding") == "");
  const auto by_https = feed({{"Host", "example.com"}, {"X-Forwarded-Proto", "https"}});
  BOOST_TEST(by_https.body == "<a href=\"https://example.com/status/shop\"/>");
  const auto tag = header_of(by_https, "ETag");
  BOOST_TEST(tag != header_of(by_http, "ETag"));
  BOOST_TEST(feed({{"Host", "example.com"}, {"X-Forwarded-Proto", "https"}, {"If-None-Match", tag}})
                 .status == 304);
  BOOST_TEST(feed({{"Host", "example.com"}, {"If-None-Match", tag}}).status == 200);
}

BOOST_AUTO_TEST_CASE(scripts_of_other_sites_may_read_what_is_public) {
  for (const auto* path : {"/status/shop.json", "/status/shop", "/openapi.json"})
    BOOST_TEST(header_of(get_as(path, {}), "Access-Control-Allow-Origin") == "*", path);
  BOOST_TEST(header_of(get_as("/api/badge/" + std::string(sample_id) + "/status", {}),
                       "Access-Control-Allow-Origin") == "*");
  for (const auto* path : {"/metrics", "/api/monitors", "/healthz"})
    BOOST_TEST(header_of(get_as(path, {}), "Access-Control-Allow-Origin") == "", path);
}

BOOST_AUTO_TEST_CASE(a_slash_at_the_end_leads_to_where_relative_links_hold) {
  const auto moved = get_as("/status/shop/?a=b", {});
  BOOST_TEST(moved.status == 302);
  BOOST_TEST(header_of(moved, "Location") == "../shop?a=b");
  BOOST_TEST(get_as("/status/SHOP", {}).status == 200);
  BOOST_TEST(public_pages.name == "slug shop");
}

BOOST_AUTO_TEST_CASE(browsers_get_pages_also_where_there_is_none) {
  public_pages.show_answer = refused(errc::not_found, "not_found");
  const auto missing = get_as("/status/bank", {{"Accept", "text/html,*/*;q=0.8"}});
  BOOST_TEST(missing.status == 404);
  BOOST_TEST(missing.content_type == "text/html; charset=utf-8");
  BOOST_TEST(status_and_code(get_as("/status/bank", {})) == "404 not_found");
  const auto start = get_as("/", {{"Accept", "text/html"}, {"Accept-Language", "fr"}});
  BOOST_TEST(start.body.find("StatusHive fonctionne ici") != std::string::npos);
  BOOST_TEST(start.body.find("href=\"docs\"") != std::string::npos);
  public_pages.show_answer = refused(errc::unauthenticated, "page_password_required");
  public_pages.cover_answer = page->content.page.spec;
  const auto form = get_as("/status/shop", {{"Accept", "text/html"}});
  BOOST_TEST(form.status == 401);
  BOOST_TEST(form.body.find("/status/shop/login") != std::string::npos);
  BOOST_TEST(status_and_code(get_as("/status/shop.json", {})) == "401 page_password_required");
}

BOOST_AUTO_TEST_CASE(a_password_is_exchanged_for_a_cookie) {
  public_pages.enter_answer = page_pass{"17.abc", "shop"};
  const auto entered = call(http::method::post, "/status/shop/login",
                            {.token = "",
                             .body = "password=open+sesame%21&x=1",
                             .content_type = "application/x-www-form-urlencoded"});
  BOOST_TEST(public_pages.password == "open sesame!");
  BOOST_TEST(entered.status == 303);
  BOOST_TEST(header_of(entered, "Location") == "../shop");
  BOOST_TEST(header_of(entered, "Set-Cookie") ==
             "page_pass_shop=17.abc; Path=/; Max-Age=604800; HttpOnly; SameSite=Lax");
  get_as("/status/shop", {{"Cookie", "a=b; page_pass_shop=17.abc"}});
  BOOST_TEST((public_pages.passes == std::vector<std::string>{"17.abc"}));
  std::string cookies;
  for (int i = 0; i < 20; ++i)
    cookies += "page_pass_shop-" + std::to_string(i) + "=1.x; ";
  get_as("/status/shop", {{"Cookie", cookies + "page_pass_shop=17.abc"}});
  BOOST_TEST((public_pages.passes == std::vector<std::string>{"17.abc"}));
  get_as("/", {{"Host", "status.example.com"}, {"Cookie", "page_pass_shop=17.abc"}});
  BOOST_TEST((public_pages.passes == std::vector<std::string>{"17.abc"}));
}

BOOST_AUTO_TEST_CASE(a_token_shows_whose_page_it_may_be) {
  call(http::method::get, "/status/shop", {.token = "viewer-token"});
  BOOST_TEST(!public_pages.account.is_nil());
  BOOST_TEST(call(http::method::get, "/status/shop", {.token = "nobody's"}).status == 200);
  BOOST_TEST(public_pages.account.is_nil());
}

BOOST_AUTO_TEST_CASE(badges_say_what_the_page_says) {
  const auto badge = [&](const std::string& what) {
    return get_as("/api/badge/" + std::string(sample_id) + what, {}).body;
  };
  BOOST_TEST(badge("/status.svg").find("status: down") != std::string::npos);
  BOOST_TEST(badge("/status").find("status: down") != std::string::npos);
  BOOST_TEST(badge("/status?label=<b>").find("&lt;b&gt;: down") != std::string::npos);
  BOOST_TEST(badge("/uptime.svg").find("99.95%") != std::string::npos);
  BOOST_TEST(badge("/uptime/24").find("95.12%") != std::string::npos);
  BOOST_TEST(badge("/uptime/720").find("99.95%") != std::string::npos);
  BOOST_TEST(badge("/uptime/7d").find("no data") != std::string::npos);
  BOOST_TEST(badge("/ping").find("ping 24h: 21 ms") != std::string::npos);
  BOOST_TEST(badge("/ping/720").find("ping 30d: 300 ms") != std::string::npos);
  BOOST_TEST(badge("/ping/168h").find("&lt;1 ms") != std::string::npos);
  BOOST_TEST(badge("/avg-response").find("21 ms") != std::string::npos);
  BOOST_TEST(badge("/avg-response/90d").find("no data") != std::string::npos);
  BOOST_TEST(badge("/response.svg").find("response 24h: 21 ms") != std::string::npos);
  BOOST_TEST(badge("/ping/3d").find("not_found") != std::string::npos);
  BOOST_TEST(badge("/status?label=a\ufffe"
                   "b")
                 .find(">ab: down<") != std::string::npos);
  BOOST_TEST(badge("/uptime/3d").find("not_found") != std::string::npos);
  BOOST_TEST(get_as("/api/badge/1/status", {}).status == 404);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace

BOOST_AUTO_TEST_SUITE_END()

}  // namespace statushive::tests
