#include "ctl_fixture.hpp"

BOOST_FIXTURE_TEST_SUITE(ctl_resource_names_test, statushive::tests::ctl_token_fixture)

namespace {

constexpr const char* shop = "0190a5b2-0000-7000-8000-00000000000a";
constexpr const char* blog = "0190a5b2-0000-7000-8000-00000000000b";

/// Two monitors, one page, one node.
constexpr const char* all = R"({"monitors":[
  {"id":"0190a5b2-0000-7000-8000-00000000000a","name":"Shop"},
  {"id":"0190a5b2-0000-7000-8000-00000000000b","name":"Caf\u00e9 blog"}],"status_pages":[
  {"id":"0190a5b2-0000-7000-8000-00000000000c","name":"Acme Status","slug":"acme"}],"users":[
  {"id":"0190a5b2-0000-7000-8000-00000000000d","email":"ada@example.com"}]})";

}  // namespace

BOOST_AUTO_TEST_CASE(a_monitor_is_found_by_its_name_and_by_parts_of_its_id) {
  http.known = all;
  const std::pair<const char*, const char*> words[] = {
      {"Shop", shop},     {"shop", shop},         {" Shop ", shop},
      {"0000000a", shop}, {"00000000000A", shop}, {"Caf\u00e9 blog", blog}};
  for (const auto& [word, id] : words) {
    answer(200, R"({"monitor":{}})");
    BOOST_TEST(run_words({"monitor", "show", word}) == 0, word);
    BOOST_TEST(latest_request() == "GET /api/monitors/" + std::string(id), word);
  }
}

BOOST_AUTO_TEST_CASE(an_id_is_taken_without_a_look) {
  answer(200, R"({"monitor":{}})");
  BOOST_TEST(run("monitor show 0190A5B2-0000-7000-8000-00000000000A") == 0);
  BOOST_TEST(latest_request() == "GET /api/monitors/" + std::string(shop));
  answer(200, R"({"member":{}})");
  BOOST_TEST(run("member drain 6F2A91C0") == 0);
  BOOST_TEST(latest_request() == "POST /api/cluster/members/6f2a91c0/drain");
  BOOST_TEST(http.look_ups.empty());
}

BOOST_AUTO_TEST_CASE(what_several_are_called_lists_them) {
  http.known = all;
  BOOST_TEST(run("monitor delete 0190a5b2 --yes") == 2);
  BOOST_TEST(http.requests.empty());
  BOOST_TEST(err.str() ==
             "error: statushivectl monitor delete: '0190a5b2' may be any of 2 monitors\n"
             "hint: give the id of one: 0190a5b2-0000-7000-8000-00000000000a \"Shop\", "
             "0190a5b2-0000-7000-8000-00000000000b \"Caf\u00e9 blog\"\n");
}

BOOST_AUTO_TEST_CASE(an_exact_name_wins_over_others) {
  http.known = R"({"monitors":[{"id":"a1","name":"shop"},{"id":"a2","name":"Shop"},
                               {"id":"Shopa3","name":"x"}]})";
  answer(200, R"({"monitor":{}})");
  BOOST_TEST(run("monitor show Shop") == 0);
  BOOST_TEST(latest_request() == "GET /api/monitors/a2");
  BOOST_TEST(run("monitor show SHOP") == 2);
}

BOOST_AUTO_TEST_CASE(options_take_names_too) {
  http.known = all;
  answer(201, R"({"status_page":{}})");
  BOOST_TEST(run_words({"status-page", "create", "All", "--monitor", "Shop", "--monitor",
                        "Caf\u00e9 blog"}) == 0);
  BOOST_TEST(latest_request() == R"(POST /api/status-pages {"name":"All","monitor_ids":[")" +
                                     std::string(shop) + R"(",")" + blog + R"("]})");
  answer(200, R"({"status_page":{}})");
  BOOST_TEST(run("status-page show acme") == 0);
  BOOST_TEST(latest_request() == "GET /api/status-pages/0190a5b2-0000-7000-8000-00000000000c");
  answer(200, R"({"user":{}})");
  BOOST_TEST(run("user show Ada@example.com") == 0);
  BOOST_TEST(latest_request() == "GET /api/users/0190a5b2-0000-7000-8000-00000000000d");
  answer(200, R"({"members":[{"id":"6f2a91c0","name":"node-b"}]})");
  answer(200, R"({"shard":{}})");
  BOOST_TEST(run("shard move 7 --to node-b") == 0);
  BOOST_TEST(latest_request() == R"(POST /api/cluster/shards/7/move {"to":"6f2a91c0"})");
}

BOOST_AUTO_TEST_CASE(what_names_nothing_is_told) {
  http.known = all;
  BOOST_TEST(run("incident list --monitor Shopp") == 3);
  BOOST_TEST(err.str() ==
             "error: statushivectl incident list: there is no monitor with the name or id "
             "'Shopp'\nhint: statushivectl monitor list\n");
  answer(404, R"({"error":"there is nothing with the id \"Shopp\"","code":"not_found"})");
  BOOST_TEST(run("monitor show Shopp") == 3);
  BOOST_TEST(latest_request() == "GET /api/monitors/Shopp");
}

BOOST_AUTO_TEST_CASE(a_name_in_brackets_stays_one) {
  http.known = R"({"monitors":[{"id":"a1","name":"[a,b]"}]})";
  answer(200, R"({"monitor":{}})");
  BOOST_TEST(run_words({"monitor", "pause", "[a,b]"}) == 0);
  BOOST_TEST(latest_request() == R"(PUT /api/monitors/a1 {"active":false})");
}

BOOST_AUTO_TEST_SUITE_END()
