#include <memory>

#include <boost/json.hpp>
#include <CLI/App.hpp>
#include <CLI/Config.hpp>
#include <CLI/Formatter.hpp>

#include "cluster/ctl/arguments.hpp"
#include "cluster/ctl/json_answer.hpp"
#include "cluster/ctl/question.hpp"
#include "cluster/ctl/table.hpp"
#include "proto/model/user.hpp"

namespace statushive::ctl {
namespace {

struct login_arguments {
  std::string email;
  std::string otp;
};

result<std::string> grant_for(context& with, const login_arguments& given) {
  const auto& email = given.email;
  if (email.empty() && with.api.is_local()) return with.api.log_in_locally();
  if (auto sound = validate_email(email); !sound) return sound.failure();
  const auto from = with.io.is_interactive ? password_source::terminal : password_source::input;
  const auto password = ask_password(with, from, "password of " + email);
  if (!password) {
    return error(password.failure()).hinting("statushivectl login --email " + email + " < FILE");
  }
  auto answer = with.api.log_in(email, *password, given.otp);
  if (answer || answer.failure().reason() != "otp_required" || !with.io.is_interactive)
    return answer;
  const auto code = ask_password(with, from, "code of the second factor");
  return code ? with.api.log_in(email, *password, *code) : code;
}

result<void> log_in(context& with, const login_arguments& given) {
  with.doing = "log in at " + with.api.server();
  const auto answer = grant_for(with, given);
  if (!answer) return answer.failure();
  const auto grant = parse_answer(*answer);
  if (!grant) return grant.failure();
  // The tokens stay in the store: what is printed ends in logs and terminals.
  const boost::json::object shown{{"user", object_of(*grant, "user")},
                                  {"server", with.api.server()}};
  return print_answer(with, boost::json::serialize(shown), [&](const boost::json::object& login) {
    const auto& user = object_of(login, "user");
    return "logged in at " + with.api.server() + " as " + printable(text_of(user, "email")) + " (" +
           printable(text_of(user, "role")) + ")\n";
  });
}

result<void> log_out(context& with, logout_scope scope) {
  with.doing = "log out at " + with.api.server();
  if (auto done = with.api.log_out(scope); !done) return done;
  // The API's own answer has no body.
  if (with.output == output_format::table) {
    with.io.out << "logged out at " << with.api.server() << '\n';
  }
  return {};
}

result<void> print_token(context& with) {
  with.doing = "print a token for " + with.api.server();
  const auto token = with.api.access_token();
  if (!token) return token.failure();
  with.io.out << *token << '\n';
  return {};
}

}  // namespace

void add_login(CLI::App& to, const choose_verb& choose) {
  auto* login =
      add_verb(to, "login", "Log in with e-mail address and password",
               "Asks the password, or reads it from stdin where there is no terminal, and keeps a "
               "token in\n~/.config/statushive, which counts at every node of the cluster. With -o "
               "json it prints the\nuser and the server, without tokens.\n\n" +
                   examples_text({"statushivectl login --email ada@example.com",
                                  "statushivectl login --email ada@example.com < password-file",
                                  "sudo statushivectl login --local"}));
  const auto given = std::make_shared<login_arguments>();
  login->add_option("--email", given->email, "Who logs in; required without --local")
      ->type_name("ADDRESS");
  login->add_option("--otp", given->otp, "Of a second factor; a terminal asks for it")
      ->type_name("CODE");
  login->callback([&to, login, choose, given] {
    if (login->count("--email") + to.count("--local") == 0) throw CLI::RequiredError("--email");
    choose([given](context& with) { return log_in(with, *given); });
  });
}

void add_logout(CLI::App& to, const choose_verb& choose) {
  auto* logout = add_verb(
      to, "logout", "End the login at the server and forget its token",
      "Concerns what `statushivectl login` kept, whatever --token says. With -o json it prints "
      "nothing.\n\n" +
          examples_text({"statushivectl logout", "statushivectl logout --everywhere"}));
  const auto everywhere = std::make_shared<bool>(false);
  logout->add_flag("--everywhere", *everywhere, "End the user's logins on all machines");
  logout->callback([choose, everywhere] {
    choose([everywhere](context& with) {
      return log_out(with, *everywhere ? logout_scope::global : logout_scope::local);
    });
  });
}

void add_token(CLI::App& to, const choose_verb& choose) {
  auto* token =
      add_verb(to, "token", "Print an access token, for curl and other programs",
               "It is the login's, and works for some minutes at least. Programs that run for "
               "longer need a key:\n`statushivectl key create`.\n\n" +
                   examples_text({"curl -H \"Authorization: Bearer $(statushivectl token)\" "
                                  "http://127.0.0.1:8080/api/monitors"}));
  token->callback([choose] { choose(print_token); });
}

}  // namespace statushive::ctl
