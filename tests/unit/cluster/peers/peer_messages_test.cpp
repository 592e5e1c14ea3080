#include "cluster/peers/peer_messages.hpp"

#include <boost/test/unit_test.hpp>

#include "cluster/peers/peer_contact.hpp"
#include "tests/support/dice.hpp"

BOOST_AUTO_TEST_SUITE(peer_messages_test)

namespace {

using namespace statushive;
using namespace statushive::cluster;

struct fixture {
  const peer_keys keys{std::string(32, 's'), std::string(32, 'm')};
  const std::string binding = std::string(32, '1');
  const peer_message message{true,
                             true,
                             node_id(7),
                             cluster_id(uuid_bytes{1}),
                             "a:7400",
                             {"a:7400", "b:7400"},
                             {{node_id(8), "b:7400"}},
                             "request"};
  const std::string question = encode_proven(message, keys, peer_role::asks, binding);
};

}  // namespace

BOOST_FIXTURE_TEST_CASE(each_key_proves_a_message_by_itself, fixture) {
  const auto by_secret = decode_proven(question, {keys.secret, "other"}, peer_role::asks, binding);
  BOOST_TEST((by_secret->message == message && by_secret->knows_secret && !by_secret->is_fellow));
  const auto by_member = decode_proven(question, {"other", keys.member}, peer_role::asks, binding);
  BOOST_TEST((by_member->message == message && !by_member->knows_secret && by_member->is_fellow));
  BOOST_TEST(question.find(keys.secret) == std::string::npos);
}

BOOST_FIXTURE_TEST_CASE(a_proof_is_useless_in_another_connection_and_as_an_answer, fixture) {
  const auto relayed = decode_proven(question, keys, peer_role::asks, std::string(32, '2'));
  BOOST_TEST(!relayed->is_proven());
  BOOST_TEST((relayed->message.join.empty() && relayed->message.address.empty()));
  BOOST_TEST(!decode_proven(question, keys, peer_role::answers, binding)->is_proven());
}

BOOST_FIXTURE_TEST_CASE(nothing_is_proved_without_a_key_or_a_binding, fixture) {
  const auto keyless = encode_proven(message, {}, peer_role::asks, binding);
  BOOST_TEST(!decode_proven(keyless, {}, peer_role::asks, binding)->is_proven());
  const auto unbound = encode_proven(message, keys, peer_role::asks, "");
  BOOST_TEST(!decode_proven(unbound, keys, peer_role::asks, "")->is_proven());
}

BOOST_FIXTURE_TEST_CASE(a_changed_message_is_never_taken_for_proven, fixture) {
  constexpr uint64_t seed = 25;
  BOOST_TEST_MESSAGE("seed " << seed);
  tests::dice dice(seed);
  for (int round = 0; round < 2000; ++round) {
    auto changed = question;
    dice.one_of(changed) = static_cast<char>(dice.below(256));
    if (dice.chance(20)) changed.resize(dice.below(changed.size()));
    const auto read = decode_proven(changed, keys, peer_role::asks, binding);
    BOOST_TEST((!read || !read->is_proven() || read->message == message));
  }
}

BOOST_FIXTURE_TEST_CASE(an_address_that_would_forge_a_log_line_is_refused, fixture) {
  auto forged = message;
  forged.address = "a\nb:7400";
  const auto bytes = encode_proven(forged, keys, peer_role::asks, binding);
  BOOST_TEST(!decode_proven(bytes, keys, peer_role::asks, binding).has_value());
}

BOOST_FIXTURE_TEST_CASE(a_stranger_gets_no_proof_no_address_and_no_admission, fixture) {
  node_config config;
  config.cluster = endpoint{"hidden", 7400};
  config.cluster_secret = keys.secret;
  const auto key = cluster_key::from_bytes(keys.member);
  const system_clock time;
  const peer_contact contact(config, {message.cluster, node_id(9), 1}, &*key, time);
  const auto answer_to = [&](const peer_keys& shown) {
    const auto read =
        contact.read(encode_proven(message, shown, peer_role::asks, binding), binding);
    return contact.answer(*read, binding, {{node_id(8), "met:7400"}}, "admission");
  };

  peer_message bare;
  bare.is_member = true;
  bare.has_secret = true;
  BOOST_TEST(answer_to({"a wrong secret", {}}) ==
             encode_proven(bare, {}, peer_role::answers, binding));
  const auto known = decode_proven(answer_to({keys.secret, {}}), keys, peer_role::answers, binding);
  BOOST_TEST((known->knows_secret && known->message.met.empty()));
  BOOST_TEST(known->message.join == "admission");
}

BOOST_AUTO_TEST_CASE(a_secret_needs_32_characters) {
  BOOST_TEST(is_short_secret(std::string(31, 's')));
  BOOST_TEST(!is_short_secret(std::string(32, 's')));
}

BOOST_AUTO_TEST_SUITE_END()
