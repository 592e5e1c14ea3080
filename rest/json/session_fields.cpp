#include "rest/json/session_fields.hpp"

#include <algorithm>
#include <array>
#include <limits>

#include "proto/fields/answer_field.hpp"
#include "rest/json/plan_fields.hpp"
#include "rest/json/user_fields.hpp"

namespace statushive::rest {
namespace {

using enum field_type;
using enum field_use;

constexpr auto grants = std::to_array<std::string_view>({"password", "refresh_token"});
constexpr auto token_types = std::to_array<std::string_view>({"bearer"});
constexpr auto logout_scopes = std::to_array<std::string_view>({"local", "others", "global"});
constexpr int64_t token_characters_max = 4096;

constexpr resource_field<token_grant, nothing> token_table[] = {
    {{.name = "access_token",
      .type = text,
      .is_secret = true,
      .low = 1,
      .high = token_characters_max,
      .meaning = {"A JWT for the header `Authorization: Bearer`; every node takes it.",
                  "Un JWT pour l'en-tête `Authorization: Bearer` ; tous les nœuds l'acceptent."},
      .example = "\"eyJhbGciOiJIUzI1NiIsInR5cCI6IkpXVCJ9...\""},
     [](json_writer& to, const token_grant& from) { to.value(from.access_token); }},
    {{.name = "token_type",
      .type = choice,
      .choices = token_types,
      .meaning = {"Always `bearer`: whoever has the access token can use it.",
                  "Toujours `bearer` : quiconque détient le jeton d'accès peut s'en servir."}},
     [](json_writer& to, const token_grant&) { to.value("bearer"); }},
    {{.name = "expires_in",
      .type = integer,
      .high = std::numeric_limits<int32_t>::max(),
      .meaning = {"For how many seconds the access token works.",
                  "Le nombre de secondes pendant lesquelles le jeton d'accès est valable."},
      .example = "3600"},
     [](json_writer& to, const token_grant& from) { to.value(from.expires_in.count()); }},
    {{.name = "expires_at",
      .type = integer,
      .high = std::numeric_limits<int64_t>::max(),
      .meaning = {"When the access token stops working, in seconds of Unix time.",
                  "La fin de validité du jeton d'accès, en secondes de temps Unix."},
      .example = "1795426200"},
     [](json_writer& to, const token_grant& from) {
       to.value(
           std::chrono::floor<std::chrono::seconds>(from.expires_at).time_since_epoch().count());
     }},
    {{.name = "refresh_token",
      .type = text,
      .is_secret = true,
      .low = 1,
      .high = token_characters_max,
      .meaning = {"Gets a new pair of tokens: the same one until that was used.",
                  "Permet d'obtenir une nouvelle paire de jetons : la même tant qu'elle n'a pas "
                  "servi."},
      .example = "\"AZNYOkwAcACABT...\""},
     [](json_writer& to, const token_grant& from) { to.value(from.refresh_token); }},
    object_field<token_grant, user_resource, &token_grant::owner>("user", "Who logged in."),
};
constexpr resource<token_grant> tokens(token_table);

constexpr resource_field<nothing, grant_query> grant_table[] = {
    {{.name = "grant_type",
      .type = choice,
      .use = required,
      .choices = grants,
      .meaning = {"Whether the body holds an e-mail address and a password, or a refresh token.",
                  "Ce que contient le corps : une adresse e-mail et un mot de passe, ou un jeton "
                  "de renouvellement."}},
     nullptr,
     [](grant_query& into, const json_value& value) {
       into.type = *value.text() == grants[0] ? grant_type::password : grant_type::refresh_token;
     }},
};
constexpr resource<nothing, grant_query> grant_queries(grant_table);

constexpr resource_field<nothing, password_credentials> password_table[] = {
    {{.name = "email",
      .type = text,
      .form = text_form::email,
      .use = required,
      .low = 1,
      .high = email_characters_max,
      .meaning = {"The user's address; capital letters make no difference.",
                  "L'adresse de l'utilisateur ; les majuscules sont sans importance."},
      .example = "\"you@example.com\""},
     nullptr,
     [](password_credentials& into, const json_value& value) { into.email = *value.text(); }},
    {{.name = "password",
      .type = text,
      .use = required,
      .is_secret = true,
      .low = 1,
      .high = password_characters_max,
      .meaning = {"The user's password.", "Le mot de passe de l'utilisateur."},
      .example = "\"correct horse battery staple\""},
     nullptr,
     [](password_credentials& into, const json_value& value) { into.password = *value.text(); }},
    {otp_field, nullptr,
     [](password_credentials& into, const json_value& value) { into.otp = *value.text(); }},
    {{.name = "gotrue_meta_security",
      .type = object,
      .use = optional,
      .meaning = {"Supabase's client sends it; has no effect.",
                  "Envoyé par le client de Supabase ; sans effet."}},
     nullptr,
     [](password_credentials&, const json_value&) {}},
};
constexpr resource<nothing, password_credentials> passwords(password_table);

constexpr resource_field<nothing, refresh_credentials> refresh_table[] = {
    {{.name = "refresh_token",
      .type = text,
      .use = required,
      .is_secret = true,
      .low = 1,
      .high = token_characters_max,
      .meaning = {"The one of the latest answer.", "Celui de la dernière réponse."},
      .example = "\"AZNYOkwAcACABT...\""},
     nullptr,
     [](refresh_credentials& into, const json_value& value) {
       into.refresh_token = *value.text();
     }},
};
constexpr resource<nothing, refresh_credentials> refreshes(refresh_table);

/// GoTrue's default is `global`. Here it stays `local`, as it always was: programs that leave the
/// scope out would end their users' other sessions. Supabase's clients always send one.
constexpr resource_field<nothing, logout_query> logout_table[] = {
    {{.name = "scope",
      .type = choice,
      .use = optional,
      .choices = logout_scopes,
      .fallback = "\"local\"",
      .meaning = {"`local` ends the session of the request, `others` the user's other ones, "
                  "`global` all.",
                  "`local` met fin à la session de la requête, `others` aux autres sessions de "
                  "l'utilisateur, `global` à toutes."}},
     nullptr,
     [](logout_query& into, const json_value& value) {
       using enum session_gateway::logout_scope;
       constexpr std::array meant{this_session, other_sessions, all_sessions};
       const auto named = std::ranges::find(logout_scopes, *value.text());
       into.which = meant[static_cast<size_t>(named - logout_scopes.begin())];
     }},
};
constexpr resource<nothing, logout_query> logouts(logout_table);

constexpr resource_field<std::vector<std::string>, nothing> token_keys_table[] = {
    {{.name = "token_keys",
      .type = list,
      .element = text,
      .meaning =
          {"How the access tokens of this cluster begin: the first part of each names the key "
           "that signed it.",
           "Le début des jetons d'accès de ce cluster : leur première partie désigne la clé "
           "qui les a signés."},
      .example = "[\"eyJhbGciOiJIUzI1NiIsInR5cCI6IkpXVCIs...\"]"},
     [](json_writer& to, const std::vector<std::string>& from) {
       to.open_array();
       for (const auto& key : from)
         to.value(key);
       to.close_array();
     }},
};
constexpr resource<std::vector<std::string>> token_key_lists(token_keys_table);

constexpr field current_password_field{
    .name = "current_password",
    .type = text,
    .use = required,
    .is_secret = true,
    .low = 1,
    .high = password_characters_max,
    .meaning = {"The password that the user has had so far.",
                "Le mot de passe de l'utilisateur jusqu'à présent."},
    .example = "\"correct horse battery staple\""};

constexpr resource_field<nothing, factor_change> factor_change_table[] = {
    {current_password_field, nullptr,
     [](factor_change& into, const json_value& value) { into.current_password = *value.text(); }},
    {{.name = "secret",
      .use = optional,
      .is_secret = true,
      .low = 26,
      .high = 128,
      .meaning = {"In base32. Without it the user has no second factor.",
                  "En base32. Sans lui, l'utilisateur n'a pas de second facteur."},
      .example = "\"GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ\""},
     nullptr,
     [](factor_change& into, const json_value& value) { into.secret = *value.text(); }},
    {otp_field, nullptr,
     [](factor_change& into, const json_value& value) { into.otp = *value.text(); }},
};
constexpr resource<nothing, factor_change> factor_changes(factor_change_table);

constexpr resource_field<factor_offer, nothing> factor_offer_table[] = {
    plain_field<factor_offer, &factor_offer::secret>(
        {.name = "secret",
         .is_secret = true,
         .meaning = {"To type into the app.", "À saisir dans l'application."},
         .example = "\"GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ\""}),
    plain_field<factor_offer, &factor_offer::url>(
        {.name = "url",
         .is_secret = true,
         .meaning = {"The same for a QR code.", "Le même, pour un code QR."},
         .example = "\"otpauth://totp/StatusHive:...\""}),
};
constexpr resource<factor_offer> factor_offers(factor_offer_table);

constexpr resource_field<std::vector<std::string>, nothing> recovery_codes_table[] = {
    plain_field<std::vector<std::string>, std::identity{}>(
        {.name = "recovery_codes",
         .type = list,
         .element = text,
         .meaning =
             {"Each is good once in place of the app's code; shown only now.",
              "Chacun remplace une fois le code de l'application ; affichés une seule fois."},
         .example = "[\"gezd-gnbv-gy3t-qojq\"]"}),
};
constexpr resource<std::vector<std::string>> recovery_code_lists(recovery_codes_table);

constexpr resource_field<nothing, password_pair> password_pair_table[] = {
    {current_password_field, nullptr,
     [](password_pair& into, const json_value& value) { into.current_password = *value.text(); }},
    {{.name = "new_password",
      .type = text,
      .use = required,
      .is_secret = true,
      .low = password_characters_min,
      .high = password_characters_max,
      .meaning = {"The password that the user has from now on.",
                  "Le mot de passe de l'utilisateur désormais."},
      .example = "\"purple monkey dishwasher lamp\""},
     nullptr,
     [](password_pair& into, const json_value& value) { into.new_password = *value.text(); }},
};
constexpr resource<nothing, password_pair> password_pairs(password_pair_table);

constexpr resource_field<profile, nothing> self_table[] = {
    object_field<profile, user_resource>("user", "Who asks."),
    object_field<profile, plan_limits_resource,
                 [](const profile& from) { return limits_of(from.plan); }>(
        "limits", "What the plan of the user's account allows."),
};
constexpr resource<profile> selves(self_table);

constexpr resource_field<nothing, nothing> password_change_table[] = {
    {{.name = "changed", .type = boolean, .meaning = {"Always `true`."}},
     [](json_writer& to, const nothing&) { to.value(true); }},
};
constexpr resource<nothing> password_changes(password_change_table);

}  // namespace

const resource<token_grant>& token_resource() {
  return tokens;
}
const resource<nothing, grant_query>& grant_query_resource() {
  return grant_queries;
}
const resource<nothing, password_credentials>& password_credentials_resource() {
  return passwords;
}
const resource<nothing, refresh_credentials>& refresh_credentials_resource() {
  return refreshes;
}
const resource<nothing, logout_query>& logout_query_resource() {
  return logouts;
}
const resource<nothing, password_pair>& password_pair_resource() {
  return password_pairs;
}
const resource<std::vector<std::string>>& token_keys_resource() {
  return token_key_lists;
}
const resource<nothing, factor_change>& factor_change_resource() {
  return factor_changes;
}
const resource<factor_offer>& factor_offer_resource() {
  return factor_offers;
}
const resource<std::vector<std::string>>& recovery_codes_resource() {
  return recovery_code_lists;
}
const resource<profile>& self_resource() {
  return selves;
}
const resource<nothing>& password_change_resource() {
  return password_changes;
}

}  // namespace statushive::rest
