#include "rest/public/page_rendering.hpp"

#include <utility>

#include "rest/json/public_page_fields.hpp"
#include "rest/public/answer_form.hpp"
#include "rest/public/atom_feed.hpp"
#include "rest/public/page_html.hpp"
#include "rest/public/statuspage_api.hpp"

namespace statushive::rest {

rendered_page render(const public_page& from, const std::string& public_url) {
  constexpr auto json = "application/json";
  auto html = page_html(from);
  auto compatible = statuspage_answers_of(from, public_url);
  return {
      .html = form_of("text/html; charset=utf-8", std::move(html.html)),
      .json = form_of(json, render(public_page_resource(), from)),
      .atom = form_of("application/atom+xml; charset=utf-8", atom_feed(from, public_url)),
      .summary = form_of(json, std::move(compatible.summary)),
      .status = form_of(json, std::move(compatible.status)),
      .components = form_of(json, std::move(compatible.components)),
      .incidents = form_of(json, std::move(compatible.incidents)),
      .unresolved_incidents = form_of(json, std::move(compatible.unresolved_incidents)),
      .scheduled_maintenances = form_of(json, std::move(compatible.scheduled_maintenances)),
      .html_policy = std::move(html.policy),
  };
}

}  // namespace statushive::rest
