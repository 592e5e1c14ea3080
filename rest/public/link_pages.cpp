#include "rest/public/link_pages.hpp"

#include <array>
#include <sstream>

#include "rest/documents/html_text.hpp"
#include "rest/public/page_address.hpp"
#include "rest/public/phrases.hpp"

namespace statushive::rest {
namespace {

struct step_words {
  translation question;
  translation button;
  translation done;
};

/// By subscription_step from 1.
constexpr auto steps = std::to_array<step_words>({
    {{"Get an e-mail when an incident begins, changes or ends.",
      "Recevez un e-mail quand un incident commence, évolue ou se termine."},
     {"Subscribe", "S’abonner"},
     {"Unless you are subscribed already, an e-mail is on its way. Confirm with its link.",
      "Si vous n’êtes pas déjà abonné, un e-mail est en route. Confirmez avec son lien."}},
    {{"Do you want this page’s updates by e-mail?",
      "Voulez-vous recevoir les mises à jour de cette page par e-mail\u202f?"},
     {"Confirm", "Confirmer"},
     {"You are subscribed.", "Vous êtes abonné."}},
    {{"Do you want no more e-mails from this page?",
      "Vous ne voulez plus d’e-mails de cette page\u202f?"},
     {"Unsubscribe", "Se désabonner"},
     {"You will get no more e-mails from this page.",
      "Vous ne recevrez plus d’e-mails de cette page."}},
});

translation words_for(linked_alert::standing now) {
  using enum linked_alert::standing;
  switch (now) {
    case nothing_to_do: return {};
    case open:
      return {"Acknowledging stops reminders and escalation for 4 hours, in the name of {}.",
              "Acquitter suspend les rappels et l’escalade pendant 4 heures, au nom de {}."};
    case acknowledged: return {"Acknowledged by {}.", "Acquitté par {}."};
    case over: return {"This is over.", "C’est terminé."};
    case too_old:
      return {"This link is older than 24 hours and acknowledges nothing.",
              "Ce lien a plus de 24 heures et n’acquitte plus rien."};
  }
  return {};
}

html_answer card(const status_page_spec& looks, const std::string& title,
                 const std::string& content) {
  return framed(
      {.page = looks,
       .title = title,
       .head = "<meta name=\"robots\" content=\"noindex\">\n",
       .body = "<main class=\"alone\"><h1>" + escaped(title) + "</h1>\n" + content + "</main>\n"});
}

std::string form_with(const std::string& inputs, std::string_view button) {
  return "<form method=\"post\">" + inputs + "<button>" + escaped(button) + "</button></form>\n";
}

std::string email_input(page_language language, const std::string& typed,
                        const std::optional<error>& refusal) {
  const auto input =
      "<label for=\"email\">" +
      escaped(in_language({"E-mail address", "Adresse e-mail"}, language)) +
      R"(</label><input id="email" name="email" type="email" autocomplete="email" required value=")" +
      escaped(typed) + "\">";
  const auto why = refusal && refusal->code() == errc::invalid_argument
                       ? translation{"That is no address such as you@example.com.",
                                     "Ce n’est pas une adresse telle que vous@example.com."}
                       : translation{"That does not work right now. Please try again later.",
                                     "Cela ne fonctionne pas pour le moment. Réessayez plus tard."};
  return input + (refusal ? R"(<p class="wrong" role="alert">)" +
                                escaped(in_language(why, language)) + "</p>"
                          : "");
}

}  // namespace

html_answer alert_page(const linked_alert& about) {
  status_page_spec looks;
  looks.language = about.shown.language;
  std::string content;
  std::istringstream lines(about.shown.text);
  for (std::string line; std::getline(lines, line);)
    content += "<p>" + escaped(line) + "</p>\n";
  const bool is_open = about.now == linked_alert::standing::open;
  std::string standing(in_language(words_for(about.now), looks.language));
  if (is_open || about.now == linked_alert::standing::acknowledged) {
    standing = filled(standing, {is_open ? about.shown.channel_name : about.acknowledged_by});
  }
  if (!standing.empty()) content += "<p><strong>" + escaped(standing) + "</strong></p>\n";
  if (is_open) content += form_with({}, in_language({"Acknowledge", "Acquitter"}, looks.language));
  if (about.shown.message.facts.topic != alert_topic::page) {
    content += "<p><a href=\"" + escaped(link_from("/alert/-", about.dashboard_path)) + "\">" +
               escaped(about.dashboard_label) + "</a></p>\n";
  }
  return card(looks, about.shown.title, content);
}

html_answer subscription_page(const status_page_spec& page, subscription_step step, link_use use,
                              const std::string& typed, const std::optional<error>& refusal) {
  const auto& words = steps.at(static_cast<size_t>(step) - 1);
  const bool asks = step == subscription_step::ask;
  auto content =
      "<p>" +
      escaped(in_language(use == link_use::act ? words.done : words.question, page.language)) +
      "</p>\n";
  if (use == link_use::look) {
    content += form_with(asks ? email_input(page.language, typed, refusal) : "",
                         in_language(words.button, page.language));
  }
  content += "<p><a href=\"" + link_from(asks ? "/status/-/-" : "/-/-", page_path(page)) + "\">" +
             escaped(filled(phrases_of(page.language).back_to, {page.name})) + "</a></p>";
  return card(page, page.name, content);
}

}  // namespace statushive::rest
