statushive_fixture(
  api_fixture
  SOURCES api_fixture.cpp conformance.cpp kept_answer.cpp ../../../support/gateways/fake_gateways.cpp
          ../../../support/gateways/fake_incident_gateways.cpp ../../../support/gateways/fake_status_page_gateway.cpp
  LINK rest_handlers rest_json)
statushive_tests(
  unit/rest/api
  SUITES access answer_stream api api_key_api audit_api backup_api cluster_api conventions cors descriptions
         error_response event_api history_api incident_api incident_template_api monitor_api outside_address public_page_api
         request_terms session_api source_address stale_refusals status_page_api user_api
  LINK api_fixture)
