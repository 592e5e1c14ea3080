#include "tests/support/gateways/fake_gateways.hpp"

#include <utility>

namespace statushive::tests {

error unset_answer() {
  return {errc::internal, "unset", "the test set no answer"};
}

void fake_monitor_gateway::asked(const caller& asking, const monitor_id& which) {
  ++calls;
  who = asking;
  id = which;
}

void fake_monitor_gateway::list(const caller& asking, const monitor_query& wanted,
                                reply<monitor_list> answer) {
  asked(asking);
  query = wanted;
  answer(list_answer);
}

void fake_monitor_gateway::show(const caller& asking, const monitor_id& which,
                                reply<monitor_details> answer) {
  asked(asking, which);
  answer(show_answer);
}

void fake_monitor_gateway::create(const caller& asking, monitor_draft wanted,
                                  reply<monitor_overview> answer) {
  asked(asking);
  draft = std::move(wanted);
  answer(change_answer);
}

void fake_monitor_gateway::update(const caller& asking, const monitor_id& which,
                                  monitor_patch wanted, reply<monitor_overview> answer) {
  asked(asking, which);
  patch = std::move(wanted);
  answer(change_answer);
}

void fake_monitor_gateway::remove(const caller& asking, const monitor_id& which,
                                  reply<void> answer) {
  asked(asking, which);
  answer(remove_answer);
}

void fake_parts::next(reply<std::string> answer) {
  if (asked < parts.size()) return answer(parts[asked++]);
  ++asked;
  if (failure) return answer(*failure);
  answer(std::string());
}

void fake_history_gateway::asked(const caller& asking, const monitor_id& which) {
  ++calls;
  who = asking;
  id = which;
}

void fake_history_gateway::heartbeats(const caller& asking, const monitor_id& which,
                                      const heartbeat_query& wanted, reply<heartbeat_page> answer) {
  asked(asking, which);
  page = wanted;
  answer(heartbeats_answer);
}

void fake_history_gateway::statistics(const caller& asking, const monitor_id& which,
                                      std::chrono::hours wanted, reply<window_statistics> answer) {
  asked(asking, which);
  window = wanted;
  answer(statistics_answer);
}

void fake_history_gateway::series(const caller& asking, const monitor_id& which,
                                  const series_query& wanted, reply<monitor_series> answer) {
  asked(asking, which);
  chart = wanted;
  answer(series_answer);
}

void fake_history_gateway::export_heartbeats(const caller& asking, const monitor_id& which,
                                             const time_range& wanted, export_format format,
                                             reply<std::shared_ptr<part_source>> answer) {
  asked(asking, which);
  exported = wanted;
  if (!export_answer) return answer(export_answer.failure());
  std::vector<std::string> written;
  if (!format.opening.empty()) written.push_back(format.opening);
  for (const auto& one : *export_answer)
    format.append(written.emplace_back(), one);
  parts = std::make_shared<fake_parts>(std::move(written), export_failure);
  answer(std::shared_ptr<part_source>(parts));
}

void fake_session_gateway::log_in(const password_credentials& given, const std::string& source,
                                  reply<token_grant> answer) {
  ++calls;
  email = given.email;
  password = given.password;
  source_address = source;
  answer(grant_answer);
}

void fake_session_gateway::refresh(const std::string& given_token, const std::string& source,
                                   reply<token_grant> answer) {
  ++calls;
  refresh_token = given_token;
  source_address = source;
  answer(grant_answer);
}

result<caller> fake_session_gateway::identify(std::string_view token) const {
  const auto found = tokens.find(token);
  if (found != tokens.end()) return found->second;
  return error(errc::unauthenticated, "invalid_token", "the access token is not valid");
}

void fake_session_gateway::log_out(const caller& asking, logout_scope which, reply<void> answer) {
  ++calls;
  who = asking;
  ended = which;
  answer(log_out_answer);
}

void fake_session_gateway::change_password(const caller& asking,
                                           const std::string& current_password,
                                           const std::string& wanted_password, reply<void> answer) {
  ++calls;
  who = asking;
  password = current_password;
  new_password = wanted_password;
  answer(password_answer);
}

void fake_session_gateway::show_self(const caller& asking, reply<profile> answer) {
  ++calls;
  who = asking;
  answer(self_answer);
}

void fake_user_gateway::asked(const caller& asking, const user_id& which) {
  ++calls;
  who = asking;
  id = which;
}

void fake_user_gateway::list(const caller& asking, const user_query& wanted,
                             reply<user_list> answer) {
  asked(asking);
  query = wanted;
  answer(list_answer);
}

void fake_user_gateway::show(const caller& asking, const user_id& which, reply<profile> answer) {
  asked(asking, which);
  answer(show_answer);
}

void fake_user_gateway::create(const caller& asking, user_draft wanted, reply<profile> answer) {
  asked(asking);
  draft = std::move(wanted);
  answer(change_answer);
}

void fake_user_gateway::update(const caller& asking, const user_id& which, user_changes wanted,
                               reply<profile> answer) {
  asked(asking, which);
  changes = std::move(wanted);
  answer(change_answer);
}

void fake_user_gateway::remove(const caller& asking, const user_id& which, reply<void> answer) {
  asked(asking, which);
  answer(remove_answer);
}

void fake_api_key_gateway::asked(const caller& asking, const api_key_id& which) {
  ++calls;
  who = asking;
  id = which;
}

void fake_api_key_gateway::list(const caller& asking, const api_key_query& wanted,
                                reply<api_key_list> answer) {
  asked(asking);
  query = wanted;
  answer(list_answer);
}

void fake_api_key_gateway::show(const caller& asking, const api_key_id& which,
                                reply<shown_api_key> answer) {
  asked(asking, which);
  answer(show_answer);
}

void fake_api_key_gateway::create(const caller& asking, api_key_draft wanted,
                                  reply<shown_api_key> answer) {
  asked(asking);
  draft = std::move(wanted);
  answer(create_answer);
}

void fake_api_key_gateway::remove(const caller& asking, const api_key_id& which,
                                  reply<void> answer) {
  asked(asking, which);
  answer(remove_answer);
}

void fake_settings_gateway::show(const caller& asking, reply<settings> answer) {
  ++calls;
  who = asking;
  answer(show_answer);
}

void fake_settings_gateway::update(const caller& asking, settings_patch wanted,
                                   reply<settings> answer) {
  ++calls;
  who = asking;
  patch = std::move(wanted);
  answer(update_answer);
}

void fake_audit_gateway::list(const caller& asking, const audit_query& wanted,
                              reply<audit_list> answer) {
  ++calls;
  who = asking;
  query = wanted;
  answer(list_answer);
}

void fake_cluster_gateway::asked(const caller& asking) {
  ++calls;
  who = asking;
}

void fake_cluster_gateway::status(const caller& asking, reply<cluster_report> answer) {
  asked(asking);
  answer(status_answer);
}

void fake_cluster_gateway::health(const caller& asking, reply<cluster_health> answer) {
  asked(asking);
  answer(health_answer);
}

void fake_cluster_gateway::members(const caller& asking, reply<std::vector<member_report>> answer) {
  asked(asking);
  answer(members_answer);
}

void fake_cluster_gateway::shards(const caller& asking, reply<std::vector<shard_report>> answer) {
  asked(asking);
  answer(shards_answer);
}

void fake_cluster_gateway::create_join_token(const caller& asking, std::chrono::seconds wanted,
                                             reply<shown_join_token> answer) {
  asked(asking);
  life = wanted;
  answer(join_token_answer);
}

void fake_cluster_gateway::change_member(const caller& asking, const std::string& which,
                                         member_operation what, quorum_guard how,
                                         reply<member_report> answer) {
  asked(asking);
  member = which;
  operation = what;
  guard = how;
  answer(member_answer);
}

void fake_cluster_gateway::transfer_leadership(const caller& asking,
                                               const std::optional<std::string>& to,
                                               reply<member_report> answer) {
  asked(asking);
  member = to;
  answer(member_answer);
}

void fake_cluster_gateway::move_shard(const caller& asking, shard_number which,
                                      const std::string& to, reply<shard_report> answer) {
  asked(asking);
  shard = which;
  member = to;
  answer(move_answer);
}

void fake_storage_gateway::show(const caller& asking, reply<storage_report> answer) {
  ++calls;
  who = asking;
  answer(show_answer);
}

void fake_storage_gateway::compact(const caller& asking, reply<storage_report> answer) {
  ++calls;
  who = asking;
  answer(compact_answer);
}

void fake_backup_gateway::create(const caller& asking, const std::optional<backup_base>& base,
                                 reply<std::shared_ptr<part_source>> answer) {
  ++calls;
  who = asking;
  since = base;
  answer(create_answer);
}

void fake_texts::next(reply<shared_text> answer) {
  if (asked == texts.size()) return answer(shared_text());
  answer(std::make_shared<const std::string>(texts[asked++]));
}

void fake_event_gateway::follow(const caller& asking, const event_query& wanted,
                                reply<std::shared_ptr<live_source>> answer) {
  ++calls;
  who = asking;
  query = wanted;
  answer(follow_answer);
}

void fake_public_page_gateway::asked(const page_name& which, const page_visitor& who) {
  ++calls;
  const auto* kind = which.what == page_name::kind::slug     ? "slug "
                     : which.what == page_name::kind::domain ? "domain "
                                                             : "monitor ";
  name = kind + std::string(which.text);
  account = who.account;
  passes.assign(who.passes.begin(), who.passes.end());
}

void fake_public_page_gateway::show(const page_name& which, const page_visitor& who,
                                    reply<shared_page> answer) {
  asked(which, who);
  answer(show_answer);
}

void fake_public_page_gateway::follow(const std::string& slug, const page_visitor& who,
                                      std::optional<event_position> behind,
                                      reply<page_stream> answer) {
  asked({page_name::kind::slug, slug}, who);
  after = behind;
  answer(follow_answer);
}

result<status_page_spec> fake_public_page_gateway::cover(const page_name&) const {
  return cover_answer;
}

void fake_public_page_gateway::show_monitor(const monitor_id& which, reply<shared_page> answer) {
  asked({page_name::kind::monitor, which.str()}, {});
  answer(show_answer);
}

void fake_public_page_gateway::enter(const std::string& slug, const std::string& given,
                                     const std::string& source, reply<page_pass> answer) {
  asked({page_name::kind::slug, slug}, {});
  password = given;
  source_address = source;
  answer(enter_answer);
}

}  // namespace statushive::tests
