#include "actors/notify/secret_masker.hpp"

#include <random>

#include <boost/json/serialize.hpp>
#include <boost/test/unit_test.hpp>

#include "actors/channels/safe_text.hpp"
#include "cluster/identity/base64url.hpp"
#include "notifying_cluster.hpp"
#include "tests/support/dice.hpp"
#include "tests/support/environment_number.hpp"

BOOST_AUTO_TEST_SUITE(secret_masker_test)

using namespace statushive;
using namespace statushive::tests;
using namespace std::chrono_literals;
using channels::provider_answer;

namespace {

/// The words of the first attempt at a provider that answers so.
std::string words_after(const std::string& type, const boost::json::object& settings,
                        const std::function<provider_answer(const arrival&)>& answer) {
  notifying_cluster at;
  at.add_channel(type, settings).answer = answer;
  at.set(at.add_monitor("Shop"), monitor_state::down, 0s);
  return at.messages(notification_state::waiting).at(0).attempts.at(0).words;
}

/// As error pages for developers do.
provider_answer repeat_request(const arrival& one) {
  const auto& headers = one.request.headers;
  return {500, one.request.url + ' ' +
                   (headers.contains("authorization") ? headers.at("authorization") : "")};
}

}  // namespace

BOOST_AUTO_TEST_CASE(a_secret_is_masked_in_each_spelling_and_the_rest_stays) {
  notify::secret_masker secrets;
  secrets.add("s3/cr&t é");
  for (const std::string spelling :
       {"s3/cr&t é", "s3%2Fcr%26t%20%C3%A9", "s3%2fcr%26t+%c3%a9", "s3%252Fcr%2526t%2520%25C3%25A9",
        R"(s3\/cr\u0026t \u00e9)", "s3&#x2F;cr&amp;t &#233;",
        "czMvY3ImdCDDqQ==", "dXNlcjpzMy9jciZ0IMOp"}) {
    BOOST_TEST(secrets.masked("no: " + spelling + ", 100% sure") == "no: ***, 100% sure");
  }
}

BOOST_AUTO_TEST_CASE(a_short_password_is_masked_only_in_the_forms_of_a_login) {
  notify::secret_masker secrets;
  secrets.add_login("ada", "pass");
  BOOST_TEST(secrets.masked("wrong password") == "wrong password");
  BOOST_TEST(secrets.masked("Basic YWRhOnBhc3M= AUTH PLAIN AGFkYQBwYXNz LOGIN cGFzcw==") ==
             "Basic *** AUTH PLAIN *** LOGIN ***");
}

BOOST_AUTO_TEST_CASE(any_secret_is_masked_behind_any_prefix_in_any_encoding) {
  const auto seed = number_from("SIM_SEED").value_or(std::random_device()());
  BOOST_TEST_INFO_SCOPE("replay with SIM_SEED=" << seed);
  dice luck(seed);
  const auto text_of_length = [&](uint64_t length) {
    std::string text;
    while (text.size() < length)
      text += static_cast<char>('!' + luck.below(94));
    return text;
  };
  for (int round = 0; round < 500; ++round) {
    const auto secret = text_of_length(8 + luck.below(40));
    const auto whole = text_of_length(luck.below(9)) + secret + text_of_length(luck.below(9));
    notify::secret_masker secrets;
    secrets.add(secret);
    for (const auto& sent : {secret, channels::url_encoded(secret), to_base64(whole),
                             to_base64url(whole), channels::url_encoded(to_base64(whole))}) {
      BOOST_TEST(secrets.masked("said " + sent + " end") == "said *** end", sent);
    }
    BOOST_TEST(secrets.masked(boost::json::serialize(boost::json::value(secret))) == "\"***\"");
  }
}

BOOST_AUTO_TEST_CASE(the_parts_of_a_webhooks_address_and_headers_do_not_come_back) {
  const boost::json::object settings{
      {"url", "https://hooks.example/in/0123456789abcdef?token=qu%2Fery-secret&v=1"},
      {"headers", "Authorization: Bearer header-secret"}};
  BOOST_TEST(words_after("webhook", settings, [](const arrival&) {
               return provider_answer{500, "0123456789abcdef: qu/ery-secret, header-secret, v 1"};
             }) == "***: ***, ***, v 1");
  BOOST_TEST(
      words_after("webhook", {{"url", "https://a.example/hooks/abc?x=1"}}, [](const arrival&) {
        return provider_answer{500, "Cannot POST /hooks/abc"};
      }) == "Cannot POST ***");
}

BOOST_AUTO_TEST_CASE(no_type_gets_a_required_secret_back_from_a_receiver_that_repeats_the_request) {
  for (const auto& [name, type] : built_in()) {
    std::string login;
    const auto words = words_after(name, {}, [&](const arrival& one) {
      if (one.request.headers.contains("authorization"))
        login = one.request.headers.at("authorization");
      auto answer = repeat_request(one);
      answer.status = 503;
      return one.request.method.empty() ? provider_answer{421} : answer;
    });
    BOOST_TEST((login.empty() || !has(words, login.substr(login.find(' ') + 1))), name);
    for (const auto& about : type.settings) {
      if (!about.is_secret || !about.is_required) continue;
      const bool is_shown =
          has(words, about.example) || has(words, channels::url_encoded(about.example));
      BOOST_TEST((!is_shown || about.example.size() < notify::secret_masker::secret_bytes_min),
                 name << ": " << words);
    }
  }
}

BOOST_AUTO_TEST_CASE(a_fetched_token_and_the_secret_that_fetched_it_do_not_come_back) {
  const boost::json::object settings{{"oauth_url", "https://login.example/token"},
                                     {"oauth_client", "id"},
                                     {"oauth_secret", "client secret&1"}};
  BOOST_TEST(words_after("email", settings, [](const arrival& one) {
               if (has(one.request.url, "login"))
                 return provider_answer{200, R"({"access_token":"fetched.token"})"};
               return provider_answer{454,
                                      "454 " + to_base64("user=a\1auth=Bearer fetched.token\1\1")};
             }) == "454 ***");
  BOOST_TEST(
      has(words_after("email", settings,
                      [](const arrival& one) { return provider_answer{500, one.request.body}; }),
          "&client_secret=***&"));
}

BOOST_AUTO_TEST_SUITE_END()
