#pragma once

#include <array>
#include <string_view>

#include "actors/gateway/pages/public_page.hpp"
#include "proto/model/status_page.hpp"

namespace statushive::rest {

/// A phrase with a number in it, as `{}`.
struct counted_phrase {
  std::string_view one;
  std::string_view many;
};

/// All words of a page in one language. `{}` stands where something is put in.
struct phrases {
  std::array<std::string_view, 12> months;
  std::array<std::string_view, 12> short_months;
  std::string_view first_of_month;  ///< The day's number on the first.

  // How all looks, by overall_status from 1.
  std::array<std::string_view, 7> overall;
  // By monitor_state from 1.
  std::array<std::string_view, 7> states;
  // By incident_status from 1.
  std::array<std::string_view, 4> incident_statuses;
  // By incident_severity from 1.
  std::array<std::string_view, 3> severities;

  std::string_view skip;
  std::string_view as_of;
  std::string_view current_incidents;
  std::string_view services;
  std::string_view no_services;
  std::string_view past_incidents;
  std::string_view no_incidents;
  std::string_view since;

  counted_phrase days_ago;
  std::string_view today;
  std::string_view uptime;
  std::string_view uptime_heading;
  std::string_view no_data;
  /// Of the bars for those who do not see them: days, uptime, days with trouble.
  std::string_view bars;
  counted_phrase days_with_trouble;
  std::string_view day_figures;  ///< Day, uptime.
  std::string_view down_for;
  std::string_view history;
  std::string_view history_and_times;
  std::string_view last_24_hours;
  counted_phrase last_days;
  std::string_view response_time;
  std::string_view response_figures;  ///< Mean, least, most.
  std::string_view day;
  std::string_view downtime;
  std::string_view failed_checks;
  std::string_view share_of_checks;  ///< Failed, all.

  std::string_view affected;
  std::string_view lasted;
  std::string_view postmortem;
  counted_phrase earlier_updates;
  std::string_view older_incidents;
  std::string_view back_to;  ///< The page's name.

  std::string_view times_in;
  std::string_view days_in_utc;
  std::string_view feed;
  std::string_view subscribe;
  std::string_view connection_lost;  ///< `{}` is put in by the page's script.
  std::string_view page_updated;

  std::string_view password_title;
  std::string_view password_prompt;
  std::string_view password;
  std::string_view password_wrong;
  std::string_view open_page;
  std::string_view not_found_title;
  std::string_view not_found;
  std::string_view start_title;
  std::string_view start;
  std::string_view start_for_operators;  ///< In front of the link to the documentation.
  std::string_view documentation;
  std::string_view feed_title;
};

[[nodiscard]] const phrases& phrases_of(page_language language);

/// The pattern with each `{}` replaced by the next of the values.
[[nodiscard]] std::string filled(std::string_view pattern,
                                 std::initializer_list<std::string_view> values);

}  // namespace statushive::rest
