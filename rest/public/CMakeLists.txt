statushive_library(
  rest/public
  HEADERS
    answer_form.hpp atom_feed.hpp badge.hpp colour.hpp group_tree.hpp html_frame.hpp incident_html.hpp link_pages.hpp monitor_html.hpp
    page_address.hpp page_documents.hpp page_html.hpp page_rendering.hpp page_text.hpp palette.hpp phrases.hpp
    response_chart.hpp statuspage_api.hpp tone.hpp
  SOURCES
    answer_form.cpp atom_feed.cpp badge.cpp colour.cpp group_tree.cpp html_frame.cpp incident_html.cpp link_pages.cpp monitor_html.cpp
    page_documents.cpp page_html.cpp page_rendering.cpp page_text.cpp palette.cpp phrases.cpp response_chart.cpp
    statuspage_api.cpp tone.cpp
  APART response_chart.cpp
  PUBLIC proto_model actors_gateway actors_zones
  PRIVATE rest_documents rest_json PkgConfig::xxhash)
statushive_embed(rest_public status.css rest/public/html_frame.hpp statushive::rest status_style)
statushive_embed(rest_public status.js rest/public/html_frame.hpp statushive::rest status_script)
