#include <boost/test/unit_test.hpp>

#include "actors/notify/signed_link.hpp"
#include "notifying_cluster.hpp"
#include "proto/model/automatic_incident.hpp"
#include "storage/store/notifications/subscriber_store.hpp"

BOOST_AUTO_TEST_SUITE(subscribers_test)

using namespace statushive;
using namespace statushive::tests;
using namespace std::chrono_literals;

namespace {

struct page_cluster : notifying_cluster {
  monitor shop = add_monitor("shop-db-7");
  status_page page = add_page("acme", {shop.id});
  provider& mail = add_channel("email", {}, [this](channel_spec& spec) { spec.page = page.id; });

  void prove_mail() {
    BOOST_REQUIRE(edit(test_channel{mail.id, stored_channel(mail).spec}).has_value());
    pass(1s);
    mail.got.clear();
  }
  /// The refusal's reason.
  std::string step(subscription_step which, uint8_t who) {
    const auto outcome = propose(change_subscription{page.id, subscriber_id({1, who}), which,
                                                     "v" + std::to_string(who) + "@b.example"});
    return outcome ? "" : outcome.failure().reason();
  }
  void turn(monitor_state to) {
    set(shop, to);
    BOOST_REQUIRE(propose(follow_transition{shop.id, stored(shop.id).standing.version,
                                            make_id<incident_id>(), make_id<incident_update_id>()})
                      .has_value());
  }
  [[nodiscard]] auto mails_to(const std::string& who) const {
    return std::ranges::count_if(
        mail.got, [&](const arrival& one) { return one.request.url.starts_with(who); });
  }
};

}  // namespace

BOOST_FIXTURE_TEST_CASE(a_page_offers_mail_only_while_it_has_a_channel_that_has_worked,
                        page_cluster) {
  BOOST_TEST(step(subscription_step::ask, 1) == "not_found");
  prove_mail();
  BOOST_TEST(step(subscription_step::ask, 1) == "");
  BOOST_TEST(edit(delete_channel{mail.id}).has_value());
  BOOST_TEST(!takes_subscribers((*find_status_page(view(), page.id))->spec));
}

BOOST_FIXTURE_TEST_CASE(who_confirmed_gets_one_mail_for_each_update_until_they_leave,
                        page_cluster) {
  prove_mail();
  for (const uint8_t who : std::array<uint8_t, 5>{1, 1, 2, 3, 4})
    step(subscription_step::ask, who);
  pass(5s);
  BOOST_TEST(mails_to("v1@") == 1);
  for (const uint8_t who : std::array<uint8_t, 3>{1, 3, 4})
    step(subscription_step::confirm, who);
  turn(monitor_state::down);
  BOOST_TEST(propose(review_alerts{2}).has_value());
  pass(5s);
  turn(monitor_state::up);
  BOOST_TEST(propose(review_alerts{}).has_value());
  step(subscription_step::leave, 3);
  pass(49h);
  BOOST_TEST(mails_to("v1@") == 3);
  BOOST_TEST(mails_to("v2@") == 1);
  BOOST_TEST(mails_to("v3@") == 2);
  BOOST_TEST(mails_to("v4@") == 3);
  BOOST_TEST(step(subscription_step::confirm, 2) == "not_found");
  BOOST_TEST(edit(delete_status_page{page.id}).has_value());
  pass(5s);
  BOOST_TEST(rows_in(storage::table::subscribers) == 0u);
}

BOOST_FIXTURE_TEST_CASE(followers_get_the_pages_words_and_nothing_about_the_target, page_cluster) {
  update_status_page named{page.id, {}};
  named.patch[&status_page_spec::monitors] = {{shop.id, "Boutique", "", ""}};
  BOOST_TEST(edit(named).has_value());
  auto& hook = add_channel("webhook", {}, [&](auto& spec) {
    spec.page = page.id, spec.language = page_language::french;
  });
  turn(monitor_state::down);
  set(add_monitor("hidden"), monitor_state::down, 5s);
  BOOST_TEST(hook.story() == "status_page.update");
  BOOST_TEST(hook.got.at(0).title == "acme: Boutique est en panne");
  BOOST_TEST(has(hook.got.at(0).text, "Le service est en panne\u00a0: il refuse les connexions."));
  for (const auto* secret : {"shop-db-7", "example.com", "HTTP 503", "/alert/"})
    BOOST_TEST(!has(hook.got.at(0).request.body, secret), secret);
}

BOOST_FIXTURE_TEST_CASE(strangers_can_cause_only_so_many_mails_and_break_nothing, page_cluster) {
  prove_mail();
  mail.answer = [](const auto&) {
    return channels::provider_answer{550, "no such user", "", true};
  };
  for (uint8_t who = 0; who < uint8_t{storage::confirmations_per_hour_max}; ++who)
    BOOST_TEST(step(subscription_step::ask, who) == "");
  BOOST_TEST(step(subscription_step::ask, 200) == "rate_limited");
  pass(1h);
  BOOST_TEST(step(subscription_step::ask, 200) == "");
  BOOST_TEST(stored_channel(mail).spec.broken == "");
}

BOOST_FIXTURE_TEST_CASE(a_link_is_good_for_one_purpose_and_with_no_letter_changed,
                        notifying_cluster) {
  using enum notify::link_purpose;
  const std::string ids(32, 'i');
  const auto path = link_path(confirm, ids, key);
  const auto token = path.substr(path.rfind('/') + 1);
  BOOST_TEST((ids_in(confirm, token, key) == ids));
  BOOST_TEST(!ids_in(unsubscribe, token, key).has_value());
  for (size_t i = 0; i < token.size(); ++i) {
    auto other = token;
    other[i] = other[i] == 'A' ? 'B' : 'A';
    BOOST_TEST(!ids_in(confirm, other, key).has_value());
    BOOST_TEST(!ids_in(confirm, token.substr(0, i), key).has_value());
  }
}

BOOST_FIXTURE_TEST_CASE(only_an_unknown_address_ends_a_subscription, page_cluster) {
  prove_mail();
  for (const auto which : {subscription_step::ask, subscription_step::confirm}) {
    step(which, 1);
    step(which, 2);
  }
  mail.answer = [](const arrival& one) -> std::optional<channels::provider_answer> {
    if (one.request.url.starts_with("ops@")) return {};
    return channels::provider_answer{
        550, has(one.request.url, "v1") ? "550 5.1.1 who?" : "550 5.7.1 no relay", "", true};
  };
  turn(monitor_state::down);
  turn(monitor_state::up);
  pass(1min);
  BOOST_TEST(subscribers_of(view(), page.id)->at(0).email == "v2@b.example");
}

BOOST_AUTO_TEST_SUITE_END()
