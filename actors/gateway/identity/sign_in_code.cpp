#include "actors/gateway/identity/sign_in_code.hpp"

#include "actors/gateway/identity/ticket.hpp"
#include "storage/store/accounts/user_rows.hpp"

namespace statushive {
namespace {

constexpr std::string_view sign_in_purpose = "statushive sign-in";

struct invited_user {
  user_id id;
  uint64_t revision = 0;

  static const record& rows() {
    return record::numbered<"invited user", &invited_user::id, &invited_user::revision>();
  }
  friend bool operator==(const invited_user&, const invited_user&) = default;
};

error spent_code() {
  return {errc::invalid_argument, "invalid_grant",
          "the link was used, is older than an hour, or is not whole"};
}

}  // namespace

std::string make_sign_in_code(const user& of, const cluster::cluster_key& key, timestamp now) {
  return ticket<invited_user>{{of.id, of.revision}, now + sign_in_code_life}.str(key,
                                                                                 sign_in_purpose);
}

result<caller> holder_of_code(std::string_view code, const storage::table_reader& state,
                              const cluster::cluster_key& key, timestamp now) {
  const auto invited = ticket<invited_user>::read(code, key, sign_in_purpose, now);
  if (!invited) return spent_code();
  const auto found = find_user(state, invited->id);
  if (!found) return found.failure();
  if (!*found || (*found)->revision != invited->revision) return spent_code();
  caller who;
  who.user = invited->id;
  who.account = (*found)->account;
  who.role = (*found)->role;
  who.terms.expected_revisions = {invited->revision};
  return who;
}

}  // namespace statushive
