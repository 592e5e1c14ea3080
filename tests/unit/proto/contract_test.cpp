#include <set>

#include <boost/test/unit_test.hpp>

#include "command.pb.h"
#include "event.pb.h"
#include "proto/model/event.hpp"
#include "proto/model/notifications/alert.hpp"
#include "proto/model/transition.hpp"
#include "transition.pb.h"

BOOST_AUTO_TEST_SUITE(contract_test)

using namespace statushive;
using google::protobuf::Descriptor;
using google::protobuf::FieldDescriptor;
namespace pb = statushive::v1;

namespace {

std::string camel_case(std::string_view name) {
  std::string made;
  for (size_t i = 0; i < name.size(); ++i) {
    const bool is_first = i == 0 || name[i - 1] == '_';
    if (name[i] != '_') made += is_first ? static_cast<char>(name[i] - 'a' + 'A') : name[i];
  }
  return made;
}

/// Holds rows against the messages of proto/v1, which are what other programs read the bytes by.
class contract {
 public:
  void expect(const record& rows, const Descriptor& message) {
    if (!seen_.insert({&rows, &message}).second) return;
    int known = 0;
    for (const auto& row : rows.rows()) {
      if (row.where.type->kind == member_kind::one_of) {
        known += expect_alternatives(row.where.type->alternatives(), message);
        continue;
      }
      ++known;
      expect_field(row.number, *row.where.type, message);
    }
    BOOST_TEST(known == message.field_count(), message.full_name());
  }

  /// Changes have some of the record's fields, under the same numbers.
  void expect_changes(const record& rows, const Descriptor& message) {
    for (int i = 0; i < message.field_count(); ++i) {
      const auto number = static_cast<uint32_t>(message.field(i)->number());
      const auto row = std::ranges::find(rows.rows(), number, &row::number);
      BOOST_REQUIRE(row != rows.rows().end());
      BOOST_TEST(message.field(i)->has_presence());
      expect_present(*row->where.type, *message.field(i));
    }
  }

  /// Its spec has a message by its name; those around the spec are the same for all kinds.
  template <class Spec>
  void expect_owned() {
    const auto name = "statushive.v1." + camel_case(Spec::kind.one) + "Spec";
    const auto* message = pb::Owned::descriptor()->file()->pool()->FindMessageTypeByName(name);
    BOOST_REQUIRE_MESSAGE(message != nullptr, "there is no message " << name);
    expect(Spec::rows(), *message);
    owned_.insert(&Spec::rows());
    expect(owned_resource<Spec>::rows(), *pb::Owned::descriptor());
  }

 private:
  int expect_alternatives(std::span<const alternative> all, const Descriptor& message) {
    for (const auto& one : all) {
      const auto* field = message.FindFieldByNumber(static_cast<int>(one.number));
      BOOST_REQUIRE(field != nullptr);
      BOOST_TEST(field->name() == one.name);
      expect(one.rows(), *field->message_type());
    }
    return static_cast<int>(all.size());
  }

  void expect_field(uint32_t number, const member_type& type, const Descriptor& message) {
    const auto* field = message.FindFieldByNumber(static_cast<int>(number));
    BOOST_REQUIRE_MESSAGE(field != nullptr, message.full_name() << " has no field " << number);
    if (type.kind == member_kind::maybe) return expect_present(*type.element, *field);
    BOOST_TEST(field->is_repeated() == (type.kind == member_kind::list), field->full_name());
    expect_value(type.kind == member_kind::list ? *type.element : type, *field);
  }

  /// Lists that can be absent are messages with the list as their first field.
  void expect_present(const member_type& type, const FieldDescriptor& field) {
    if (type.kind == member_kind::maybe) return expect_present(*type.element, field);
    if (type.kind == member_kind::list) return expect_field(1, type, *field.message_type());
    expect_value(type, field);
  }

  void expect_value(const member_type& type, const FieldDescriptor& field) {
    using enum FieldDescriptor::Type;
    static const std::set<FieldDescriptor::Type> varints = {TYPE_BOOL, TYPE_ENUM, TYPE_INT64,
                                                            TYPE_UINT32, TYPE_UINT64};
    const auto& name = field.full_name();
    if (type.rows != nullptr && field.type() == TYPE_BYTES) {
      BOOST_TEST(owned_.contains(&type.rows()), name);
      return;
    }
    switch (type.kind) {
      case member_kind::text:
        BOOST_TEST((field.type() == TYPE_STRING || field.type() == TYPE_BYTES), name);
        return;
      case member_kind::number: BOOST_TEST(varints.contains(field.type()), name); return;
      case member_kind::fixed: BOOST_TEST((field.type() == TYPE_FIXED64), name); return;
      case member_kind::record: return expect(type.rows(), *field.message_type());
      case member_kind::changes: return expect_changes(type.rows(), *field.message_type());
      default: BOOST_ERROR(name << " has a member of no simple kind");
    }
  }

  std::set<std::pair<const record*, const Descriptor*>> seen_;
  std::set<const record*> owned_;
};

}  // namespace

BOOST_AUTO_TEST_CASE(rows_and_messages_say_the_same) {
  contract with;
  owned_specs::each([&]<class Spec>() { with.expect_owned<Spec>(); });
  with.expect(event::rows(), *pb::Event::descriptor());
  with.expect(audit_record::rows(), *pb::AuditRecord::descriptor());
  with.expect(transition_record::rows(), *pb::TransitionRecord::descriptor());
  with.expect(idempotency_record::rows(), *pb::IdempotencyRecord::descriptor());
  with.expect(incident_report::rows(), *pb::IncidentReport::descriptor());
  with.expect(notification::rows(), *pb::Notification::descriptor());
  with.expect(alert::rows(), *pb::Alert::descriptor());
  with.expect(channel_state::rows(), *pb::ChannelState::descriptor());
  with.expect(outbox_entry::rows(), *pb::OutboxEntry::descriptor());
  with.expect(subscriber::rows(), *pb::Subscriber::descriptor());
  with.expect(push_state::rows(), *pb::PushState::descriptor());
  const auto& command = *pb::Command::descriptor();
  for (const auto& body : command_body::alternatives()) {
    const auto* field = command.FindFieldByNumber(static_cast<int>(body.number));
    BOOST_REQUIRE(field != nullptr);
    BOOST_TEST(field->name() == body.name);
    with.expect(body.rows(), *field->message_type());
  }
  BOOST_TEST(command.oneof_decl(0)->field_count() ==
             static_cast<int>(command_body::alternatives().size()));
}

BOOST_AUTO_TEST_SUITE_END()
