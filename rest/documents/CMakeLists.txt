statushive_library(
  rest/documents
  HEADERS content_digest.hpp documents.hpp forms.hpp html_text.hpp
  SOURCES
    catalogue.cpp content_digest.cpp documents.cpp example_values.cpp examples.cpp field_text.cpp french/french_cluster.cpp french/french_errors.cpp
    french/french_events.cpp french/french_fields.cpp french/french_incidents.cpp french/french_phrases.cpp french/french_prose.cpp french/french_routes.cpp
    html_page.cpp html_reference.cpp html_text.cpp llms.cpp names.cpp openapi.cpp outline.cpp prose.cpp schemas.cpp
    shared_errors.cpp french/french_notifications.cpp french/french_fleet.cpp forms.cpp
  APART examples.cpp prose.cpp
  PUBLIC rest_json rest_http
  PRIVATE proto_model Boost::json PkgConfig::sodium)
statushive_embed(rest_documents docs.css rest/documents/html_page.hpp statushive::rest style_sheet)
