// What users of other monitors complain about, by the numbers in actors/notify/README.md.

#include <boost/test/unit_test.hpp>

#include "actors/channels/safe_text.hpp"
#include "notifying_cluster.hpp"

BOOST_AUTO_TEST_SUITE(acceptance_test)

using namespace statushive;
using namespace statushive::tests;
using namespace std::chrono_literals;
using enum monitor_state;
using channels::provider_answer;

namespace {

struct scene : notifying_cluster {
  scene(size_t nodes, int death)
      : notifying_cluster(nodes), slack(nodes > 1 && death >= 0 ? 21s : 0s) {
    dies_after = death;
  }

  monitor shop = add_monitor("Shop");
  timestamp start = now;
  std::chrono::seconds slack;  ///< For a dead node's claim.

  [[nodiscard]] bool is_at(const arrival& one, std::chrono::seconds when) const {
    return one.at >= start + when && one.at <= start + when + slack + 1s;
  }
  std::vector<monitor> fleet(int count) {
    std::vector<monitor> all;
    all.reserve(static_cast<size_t>(count));
    for (int i = 0; i < count; ++i)
      all.push_back(add_monitor("site " + std::to_string(i)));
    return all;
  }
};

/// On one node and on three, undisturbed and with the sender killed at each of its first steps.
void everywhere(const std::function<void(scene&)>& line, int deaths = 10) {
  for (const size_t nodes : {1u, 3u}) {
    for (int death = -1; death < deaths; ++death) {
      BOOST_TEST_CONTEXT(nodes << " nodes, death at step " << death) {
        scene at(nodes, death);
        line(at);
      }
    }
  }
}

/// What people read of a request, whatever its form.
std::string readable(const std::string& type, const arrival& one) {
  auto text = type == "email" ? mail_part(one.request.body) : one.request.body;
  for (size_t at = 0; (at = text.find('%', at)) != text.npos; ++at)
    text.replace(at, 3, 1, static_cast<char>(std::stoi(text.substr(at + 1, 2), nullptr, 16)));
  const auto& escape = built_in().at(type).escape;
  if (escape == "discord") std::erase(text, '\\');
  for (const std::string invisible = "\u200b"; has(text, invisible);)
    text.erase(text.find(invisible), invisible.size());
  for (const auto& [entity, meant] : {std::pair("&lt;", "<"), std::pair("&gt;", ">")}) {
    while (!escape.empty() && has(text, entity))
      text.replace(text.find(entity), 4, meant);
  }
  return text;
}

}  // namespace

BOOST_AUTO_TEST_CASE(line_1_an_outage_is_one_down_at_once_and_then_one_up) {
  everywhere(
      [](scene& at) {
        auto& hook = at.add_channel("webhook");
        at.set(at.shop, up);
        at.set(at.shop, down, 1min);
        at.set(at.shop, up, 1min);
        BOOST_TEST(hook.story() == "down up");
        BOOST_TEST(at.is_at(hook.got.at(0), 0s));
      },
      16);
}

BOOST_AUTO_TEST_CASE(line_2_the_same_with_the_leader_killed_in_between) {
  everywhere([](scene& at) {
    auto& chat = at.add_channel("slack");
    at.set(at.shop, down, 1min);
    at.kill_sender();
    at.set(at.shop, up, 1min);
    BOOST_TEST(chat.story() == "down up");
  });
}

BOOST_AUTO_TEST_CASE(line_3_after_fourteen_errors_one_down_is_accepted) {
  everywhere(
      [](scene& at) {
        auto& hook = at.add_channel("webhook");
        hook.answer = [&](const auto&) {
          return hook.tried.size() <= 14 ? std::optional(provider_answer{500}) : std::nullopt;
        };
        at.set(at.shop, down, 10min);
        BOOST_TEST(hook.story() == "down");
        BOOST_TEST(hook.tried.size() == 15u);
      },
      6);
}

BOOST_AUTO_TEST_CASE(line_4_no_down_follows_a_recovery_at_a_hand_over) {
  everywhere([](scene& at) {
    auto& hook = at.add_channel("webhook");
    at.set(at.shop, down, 0s);
    at.kill_sender();
    at.set(at.shop, up, 1min);
    BOOST_TEST((hook.story() == "down up" || hook.story() == "up"), hook.story());
  });
}

BOOST_AUTO_TEST_CASE(line_5_a_restart_during_an_outage_tells_nothing_new) {
  everywhere([](scene& at) {
    auto& chat = at.add_channel("slack");
    at.set(at.shop, down, 1min);
    const auto before = chat.tried.size();
    at.restart_all(5min);
    at.pass(1min);
    BOOST_TEST(chat.tried.size() == before);
    at.set(at.shop, up, 1min);
    BOOST_TEST(chat.story() == "down up");
  });
}

BOOST_AUTO_TEST_CASE(line_6_an_end_while_all_was_off_has_the_time_at_which_it_was_noticed) {
  everywhere([](scene& at) {
    auto& chat = at.add_channel("slack");
    at.set(at.shop, down, 1min);
    at.restart_all(2h);
    at.set(at.shop, up, 1min);
    BOOST_TEST(chat.story() == "down up");
    BOOST_TEST(has(chat.got.at(1).text, "Until: 2026-12-25 16:03 CET"));
  });
}

BOOST_AUTO_TEST_CASE(line_7_an_outage_that_began_while_all_was_off_is_one_down) {
  everywhere([](scene& at) {
    auto& chat = at.add_channel("slack");
    at.set(at.shop, up);
    at.restart_all(2h);
    at.set(at.shop, down, 1min);
    BOOST_TEST(chat.story() == "down");
  });
}

BOOST_AUTO_TEST_CASE(line_8_a_provider_that_is_back_is_told_within_30_seconds) {
  for (const auto away : {30s, 3600s}) {
    everywhere(
        [&](scene& at) {
          auto& chat = at.add_channel("slack");
          chat.answers(0, "no connection");
          at.set(at.shop, down, away);
          chat.answer = {};
          at.pass(30s);
          BOOST_TEST(chat.story() == "down");
        },
        away > 1min ? 0 : 10);
  }
}

BOOST_AUTO_TEST_CASE(line_9_an_outage_that_is_over_by_then_is_one_message) {
  everywhere(
      [](scene& at) {
        auto& chat = at.add_channel("slack");
        chat.answers(0, "no connection");
        at.set(at.shop, down, 7min);
        at.set(at.shop, up, 5s);
        chat.answer = {};
        at.pass(1min);
        BOOST_TEST(chat.story() == "up");
        BOOST_TEST(has(chat.got.at(0).text, "14:02 CET (13:02 UTC)\nUntil: 2026-12-25 14:09 CET"));
      },
      6);
}

BOOST_AUTO_TEST_CASE(line_10_retry_after_is_obeyed_for_the_whole_channel) {
  everywhere(
      [](scene& at) {
        auto& chat = at.add_channel("slack");
        chat.answer = [&](const auto&) {
          return chat.tried.size() == 1 ? std::optional(provider_answer{429, "", "30"})
                                        : std::nullopt;
        };
        at.set(at.shop, down, 5s);
        at.set(at.add_monitor(), down, 1min);
        BOOST_TEST(chat.story() == "down down");
        BOOST_TEST(at.is_at(chat.tried.at(1), 30s));
      },
      0);
}

BOOST_AUTO_TEST_CASE(line_11_a_broken_channel_is_told_through_the_other) {
  everywhere([](scene& at) {
    auto& broken = at.add_channel("slack");
    auto& other = at.add_channel("gotify");
    broken.answers(404, "no_service");
    at.set(at.shop, down, 2min);
    BOOST_TEST(broken.story() == "");
    BOOST_TEST(other.got.size() == 2u);
    std::ranges::sort(other.got, {}, &arrival::key);
    BOOST_TEST(at.is_at(other.got.at(0), 0s));
    BOOST_TEST(other.got.at(1).title == "Channel slack is broken");
    BOOST_TEST(has(other.got.at(1).text, "no_service"));
  });
}

BOOST_AUTO_TEST_CASE(line_12_two_channels_of_a_type_each_use_their_own_token) {
  everywhere([](scene& at) {
    auto& one = at.add_channel("gotify", {{"token", "one"}});
    auto& two = at.add_channel("gotify", {{"token", "two"}});
    at.set(at.shop, down, 1min);
    BOOST_TEST(one.story() + two.story() == "downdown");
    BOOST_TEST(one.got.at(0).request.headers.at("x-gotify-key") == "one");
    BOOST_TEST(two.got.at(0).request.headers.at("x-gotify-key") == "two");
  });
}

BOOST_AUTO_TEST_CASE(line_13_three_thousand_outages_are_three_sms_for_each_of_ten_people) {
  scene at(3, -1);
  std::string numbers;
  for (int i = 0; i < 10; ++i)
    numbers += "+1555555010" + std::to_string(i) + ',';
  auto& sms = at.add_channel("twilio", {{"to", numbers}});
  at.pass(0s);
  const auto all = at.fleet(3000);
  for (const auto state : {down, up}) {
    for (size_t i = 0; i < all.size(); ++i) {
      at.set(all[i], state);
      if (i % 150 == 149) at.pass(1s);
    }
    at.pass(3min);
  }
  BOOST_REQUIRE(sms.got.size() == 30u);
  BOOST_TEST(at.is_at(sms.got[9], 0s));
  BOOST_TEST(at.is_at(sms.got[19], 30s));
  BOOST_TEST(sms.got[19].title == "2999 more down (site 1, site 2, site 3, …)");
  BOOST_TEST(has(readable("twilio", sms.got[19]), "site 10 is down"));
  BOOST_TEST(sms.got[29].title == "All 3000 are up again (site 0, site 1, site 2, …)");
}

BOOST_AUTO_TEST_CASE(line_14_fifty_outages_are_three_mails) {
  everywhere(
      [](scene& at) {
        auto& mail = at.add_channel("email");
        const auto all = at.fleet(50);
        for (const auto state : {down, up}) {
          for (const auto& one : all)
            at.set(one, state);
          at.pass(3min);
        }
        BOOST_TEST(mail.story() == "down summary summary");
        BOOST_TEST(at.is_at(mail.got.at(1), 30s));
        const auto text = mail_part(mail.got.at(1).request.body);
        for (size_t i = 1; i < all.size(); ++i)
          BOOST_TEST(has(text, all[i].spec.name + " is down: HTTP 503\r\n"));
        BOOST_TEST(has(text, "https://status.example/alert/"));
        BOOST_TEST(mail.got.at(2).title == "All 50 are up again (site 0, site 1, site 2, …)");
      },
      6);
}

BOOST_AUTO_TEST_CASE(lines_25_and_32_every_type_has_both_times_and_the_name_letter_by_letter) {
  for (const auto& [type, declared] : built_in()) {
    notifying_cluster at;
    auto& to = at.add_channel(type);
    at.set(at.add_monitor("013-PRV_Beryl.AX <b>*! <!channel> {key}"), down, 1s);
    const auto text = readable(type, to.got.at(0));
    BOOST_TEST(has(text, "14:02 CET (13:02 UTC)"), type << ": " << text);
    BOOST_TEST(has(text, "013-PRV_Beryl.AX <b>*! <!channel> {key}"), type << ": " << text);
    BOOST_TEST((declared.escape.empty() || !has(to.got.at(0).request.body, "<!channel")), type);
    BOOST_TEST(at.messages(notification_state::accepted).size() == 1u, type);
  }
}

BOOST_AUTO_TEST_CASE(line_26_a_reminder_says_for_how_long) {
  everywhere([](scene& at) {
    auto& chat = at.add_channel("slack");
    at.add_rule([](auto& rule) { rule.repeat = 2h; });
    at.set(at.shop, down, 3h);
    BOOST_TEST(chat.story() == "down reminder");
    BOOST_TEST(chat.got.at(1).title == "Shop is still down, for 2 h");
  });
}

BOOST_AUTO_TEST_CASE(line_27_reminders_are_as_many_as_the_rule_says) {
  everywhere([](scene& at) {
    auto& never = at.add_channel("slack");
    auto& hourly = at.add_channel("email");
    at.add_rule([&](auto& rule) { rule.channels = {never.id}; });
    at.add_rule([&](auto& rule) { rule.channels = {hourly.id}, rule.repeat = 1h; });
    at.set(at.shop, down, 8h);
    BOOST_TEST(never.story() == "down");
    BOOST_TEST(hourly.story() == "down reminder reminder reminder reminder");
  });
}

BOOST_AUTO_TEST_CASE(line_28_after_an_hour_without_anybody_the_second_step_is_told) {
  everywhere([](scene& at) {
    auto& mail = at.add_channel("email");
    auto& sms = at.add_channel("twilio");
    at.add_rule([&](auto& rule) { rule.steps = {{1h, {sms.id}}}; });
    at.set(at.shop, down, 59min);
    BOOST_TEST(mail.story() + '/' + sms.story() == "down/");
    at.pass(2min);
    at.set(at.shop, up, 1min);
    BOOST_TEST(mail.story() + '/' + sms.story() == "down up/down up");
  });
}

BOOST_AUTO_TEST_CASE(line_29_ten_changes_are_four_messages_then_unstable_then_how_it_settled) {
  everywhere(
      [](scene& at) {
        auto& mail = at.add_channel("email");
        for (int i = 0; i < 10; ++i)
          at.set(at.shop, i % 2 == 0 ? down : up, 25s);
        at.pass(9min);
        BOOST_TEST(mail.story() == "down up down up unstable");
        at.pass(1min);
        BOOST_TEST(mail.story() == "down up down up unstable up");
      },
      6);
}

BOOST_AUTO_TEST_CASE(line_30_down_for_good_while_unstable_is_one_down_and_one_up) {
  everywhere(
      [](scene& at) {
        auto& mail = at.add_channel("email");
        for (int i = 0; i < 7; ++i)
          at.set(at.shop, i % 2 == 0 ? down : up, 25s);
        at.pass(1h);
        at.set(at.shop, up, 1min);
        BOOST_TEST(mail.story() == "down up down up unstable down up");
      },
      6);
}

BOOST_AUTO_TEST_CASE(line_33_only_down_leaves_out_ends_but_tickets_close) {
  everywhere([](scene& at) {
    const auto only_down = [](channel_spec& spec) { spec.only_down = true; };
    auto& chat = at.add_channel("slack", {}, only_down);
    auto& pager = at.add_channel("pagerduty", {}, only_down);
    at.set(at.shop, down, 1min);
    at.set(at.shop, up, 1min);
    BOOST_TEST(chat.story() == "down");
    BOOST_TEST(has(pager.got.at(1).request.body,
                   R"("event_action":"resolve","dedup_key":")" + pager.got.at(0).key.str()));
  });
}

BOOST_AUTO_TEST_CASE(line_34_the_end_says_how_long_how_many_and_why) {
  everywhere(
      [](scene& at) {
        auto& chat = at.add_channel("slack");
        auto& french =
            at.add_channel("slack", {}, [](auto& spec) { spec.language = page_language::french; });
        at.set(at.shop, down, 7min);
        at.set(at.shop, up, 1min);
        BOOST_TEST(chat.got.at(1).title == "Shop is up, was down for 7 min");
        BOOST_TEST(has(chat.got.at(1).text, "Reason: HTTP 503\nFailed checks: about 7\n"));
        BOOST_TEST(french.got.at(1).title == "Shop est rétabli après 7 min de panne");
        BOOST_TEST(has(french.got.at(1).text, "Cause\u00a0: il refuse les connexions (HTTP 503)"));
      },
      0);
}

BOOST_AUTO_TEST_CASE(line_35_a_test_goes_the_way_of_alerts_and_has_the_providers_words) {
  everywhere([](scene& at) {
    auto& chat = at.add_channel("slack");
    auto& pager = at.add_channel("pagerduty");
    chat.answers(403, "invalid_token");
    for (const auto* one : {&chat, &pager})
      BOOST_TEST(at.edit(test_channel{one->id, at.stored_channel(*one).spec}).has_value());
    at.pass(1min);
    BOOST_TEST(at.messages(notification_state::failed).at(0).attempts.at(0).words ==
               "invalid_token");
    BOOST_TEST(at.stored_channel(chat).spec.broken == "");
    BOOST_TEST(has(pager.got.at(0).request.body, R"("severity":"info")"));
    BOOST_TEST(has(pager.got.at(1).request.body, R"("event_action":"resolve")"));
  });
}

BOOST_AUTO_TEST_CASE(line_36_another_node_sees_within_a_minute_that_the_sender_stands_still) {
  scene at(3, -1);
  at.add_channel("slack").answers(500);
  at.is_sender_frozen = true;
  at.set(at.shop, down, 55s);
  BOOST_TEST(at.backlog_seen_by_another().is_stuck);
  BOOST_TEST((at.backlog_seen_by_another().oldest == at.start));
  at.is_sender_frozen = false;
  at.pass(5min);
  BOOST_TEST(!at.backlog_seen_by_another().is_stuck);
}

BOOST_AUTO_TEST_CASE(line_37_a_certificate_is_told_once_at_21_14_and_7_days) {
  everywhere(
      [](scene& at) {
        using std::chrono::days;
        auto& chat = at.add_channel("slack");
        const server_certificate shared{"shop.example", {1}, at.now - days(67), at.now + days(23)};
        const auto other = at.add_monitor();
        for (int day = 0; day < 25; ++day) {
          for (const auto& id : {at.shop.id, other.id, at.shop.id}) {
            BOOST_TEST(at.lookout().look_at_certificate(id, shared).has_value());
            at.pass(0s);
          }
          at.pass(at.slack);
          at.restart_all(days(1) - at.slack);
        }
        BOOST_REQUIRE(chat.got.size() == 4u);
        BOOST_TEST(chat.got[3].type == "certificate.unwatched");
        BOOST_TEST(chat.got[0].title == "The certificate of shop.example expires in 21 d");
        BOOST_TEST(chat.got[2].title == "The certificate of shop.example expires in 7 d");
        BOOST_TEST(at.rows_in(storage::table::alerts) == 0u);
      },
      8);
}

BOOST_AUTO_TEST_SUITE_END()
