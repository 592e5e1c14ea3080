#include <boost/test/unit_test.hpp>

#include "notifying_cluster.hpp"
#include "tests/support/dice.hpp"

BOOST_AUTO_TEST_SUITE(channel_types_test)

using namespace statushive;
using namespace statushive::tests;
using namespace std::chrono_literals;

namespace {

const std::string pager = R"([pager]
label = "Pager"
fields.url = { kind = "url", required = true }
limit = { every = "2s" }
[pager.send]
url = "{channel.url}"
json = '{"text": "{title|cut:10}"}'
[pager.on.up]
add = { over = true }
[pager.answer]
json = { "/ok" = true }
)";

}  // namespace

BOOST_AUTO_TEST_CASE(mail_and_29_others_are_built_in) {
  BOOST_TEST(built_in().size() == 30u);
}

BOOST_AUTO_TEST_CASE(a_mistake_is_named_with_file_and_line) {
  const std::array<std::string, 3> rows[] = {
      {"label", "lable", "2: pager.lable is unknown"},
      {"\"url\"", "\"link\"", "3: pager.fields.url.kind is 'link'"},
      {"required = true", "required = 1", "3: pager.fields.url.required must be true or false"},
      {"required = true", "check = '('", "3: pager.fields.url.check is no regular expression"},
      {"2s", "soon", "4: pager.limit.every is 'soon'"},
      {"channel.url", "channel.uri", "6: pager.send.url has {channel.uri}"},
      {"cut:", "trim:", "7: pager.send.json has |trim"},
      {"\"}'", "\"'", "7: pager.send.json must be a JSON object"},
      {"on.up", "on.over", "8: pager.on.over is no kind"},
      {"[pager.answer]", "[pager.answer", "10: "}};
  for (const auto& [right, wrong, words] : rows) {
    channels::channel_types all;
    const auto read = read_types(std::string(pager).replace(pager.find(right), right.size(), wrong),
                                 "a.toml", all);
    BOOST_TEST(read.failure().message().starts_with("a.toml:" + words), read.failure().message());
  }
}

BOOST_AUTO_TEST_CASE(a_damaged_file_is_refused_or_can_be_rendered_and_judged) {
  const auto seed = std::random_device()();
  BOOST_TEST_MESSAGE("seed " << seed);
  dice luck(seed);
  size_t usable = 0;
  for (int round = 0; round < 1500; ++round) {
    auto text = pager;
    text.replace(luck.below(text.size()), luck.below(8),
                 pager.substr(luck.below(pager.size()), luck.below(8)));
    channels::channel_types all;
    if (!read_types(text, "a.toml", all)) continue;
    for (const auto& [name, type] : all) {
      usable += requests_for(type, {}, {{"kind", "up"}}, {}).size();
      BOOST_TEST(name_of(judge(type, {503, "{}"}, {}).outcome) == "later");
    }
  }
  BOOST_TEST(usable > 0u);
}

BOOST_AUTO_TEST_CASE(the_signature_is_that_of_standard_webhooks) {
  channels::http_request request;
  request.body =
      R"({"type":"monitor.down","timestamp":"2026-12-23T04:10:00Z","data":{"monitor":{"name":"Shop & Co"}}})";
  sign(request, *channels::signing_key_in("whsec_a2tra2tra2tra2tra2tra2tra2tra2tr"), "sh-0193ab-7",
       from_ms(1'766'462'400'000));
  BOOST_TEST(request.headers.at("webhook-signature") ==
             "v1,R8rs1NjOae7IwTjMzXxPK4qjHRzrLnPO8atWavl27ns=");
}

BOOST_AUTO_TEST_CASE(nothing_that_people_write_adds_a_header_or_markup_to_a_mail) {
  const std::string evil = "é\r\nBcc: x@evil.example\r\n\r\n<b>" + std::string(300, 'x');
  const auto mail = channels::mail_for(
      {{"subject", evil}, {"title", evil}, {"text", evil}, {"key", "b"}, {"thread", "a"}},
      "s@a.example", "t@a.example");
  BOOST_TEST(!has(mail, "Bcc"));
  BOOST_TEST(has(mail, "\r\nIn-Reply-To: <a@a.example>\r\n"));
  BOOST_TEST(!has(mail_part(mail, "text/html"), "<b>"));
  std::istringstream lines(mail);
  for (std::string line; std::getline(lines, line);)
    BOOST_TEST((line.size() <= 77 && line.ends_with('\r')), line);
}

BOOST_AUTO_TEST_SUITE_END()
