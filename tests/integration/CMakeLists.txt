statushive_library(
  tests/integration
  HEADERS nodes/api_client.hpp nodes/child_process.hpp nodes/machine_network.hpp nodes/nginx_server.hpp nodes/node_process.hpp nodes/prometheus_tool.hpp nodes/shared_node.hpp nodes/test_cluster.hpp
  SOURCES nodes/api_client.cpp nodes/child_process.cpp nodes/machine_network.cpp nodes/nginx_server.cpp nodes/node_process.cpp nodes/prometheus_tool.cpp nodes/shared_node.cpp nodes/test_cluster.cpp
  PUBLIC tests_support Boost::json
  PRIVATE tests_flags CURL::libcurl Threads::Threads)

set(npm_run ${CMAKE_CURRENT_SOURCE_DIR}/npm/run.sh)
set(npm_packages ${CMAKE_SOURCE_DIR}/build/npm)

set(integration_suites
    accounts api automatic_incidents backup clock_steps cluster cluster_faults conventions ctl daemon error_codes events
    history incidents metrics one_node own_trouble plans public_page public_page_browser status_pages released)

statushive_program(
  integration
  SUITES ${integration_suites}
  SOURCES nodes/past_heartbeats.cpp
  LINK tests_integration tests_support_released tests_support_servers storage_heartbeat storage_log storage_store
       storage_upkeep PkgConfig::liboath)
target_compile_definitions(integration_test PRIVATE
                           STATUSHIVE_NPM_RUN="${npm_run}"
                           STATUSHIVE_NPM_PACKAGES="${npm_packages}"
                           STATUSHIVE_BROWSER_OUTPUT="${CMAKE_BINARY_DIR}/tests/public-page")

function(statushive_integration_test name)
  add_test(NAME integration/${name} COMMAND ${CMAKE_SOURCE_DIR}/scripts/offline.sh ${ARGN})
  set_tests_properties(integration/${name} PROPERTIES LABELS integration TIMEOUT 300
                       ENVIRONMENT "STATUSHIVE_BIN_DIR=${CMAKE_RUNTIME_OUTPUT_DIRECTORY};${leak_options}")
endfunction()

foreach(suite IN LISTS integration_suites)
  statushive_integration_test(${suite} $<TARGET_FILE:integration_test> --log_level=message --run_test=${suite}_test)
endforeach()
set_tests_properties(integration/cluster_faults integration/own_trouble PROPERTIES TIMEOUT 900
                     SKIP_REGULAR_EXPRESSION "SKIPPED: ")

# What the node says about its API, checked with tools from npm (tests/integration/npm).
statushive_integration_test(documents ${npm_run} ${npm_packages} ${CMAKE_BINARY_DIR}/tests/documents)
statushive_integration_test(page_samples ${npm_run} ${npm_packages} ${CMAKE_BINARY_DIR}/tests/status-pages status-pages)
set_tests_properties(integration/documents integration/page_samples PROPERTIES TIMEOUT 900)
statushive_has_repeats(integration/documents integration/page_samples)
set_property(TEST integration/page_samples APPEND PROPERTY
             ENVIRONMENT STATUSHIVE_SAMPLE_PAGES=$<TARGET_FILE:write_sample_pages>)

foreach(name alerts coverage delivery faults mail providers)
  statushive_integration_test(notifications/${name} ${npm_run} ${npm_packages} ${CMAKE_BINARY_DIR}/tests/${name}
                              notifications/${name}.mjs)
endforeach()
set_property(TEST integration/notifications/providers APPEND PROPERTY
             ENVIRONMENT STATUSHIVE_BUILT_IN_TYPES=${CMAKE_SOURCE_DIR}/actors/channels/channels.toml)
set_tests_properties(integration/notifications/faults PROPERTIES PROCESSORS 3)

set(scripts accounts/rescue checks/monitors checks/pushes checks/reasons edge/acme edge/bounds edge/https
            faults/checker_test release/secrets release/table_format)
if(STATUSHIVE_DASHBOARD)
  list(APPEND scripts accounts/provider accounts/second_factor)
endif()
foreach(name IN LISTS scripts)
  string(REPLACE / - folder ${name})
  statushive_integration_test(${name} ${npm_run} ${npm_packages} ${CMAKE_BINARY_DIR}/tests/${folder} ${name}.mjs)
endforeach()
set_tests_properties(integration/checks/reasons PROPERTIES SKIP_RETURN_CODE 77)

if(STATUSHIVE_DASHBOARD)
  foreach(name alerts api budgets faults first_minute pure screens-en screens-fr types)
    string(REGEX REPLACE "^([a-z_]+)-?(.*)" "dashboard/\\1.mjs;\\2" script ${name})
    statushive_integration_test(dashboard/${name} ${npm_run} ${npm_packages} ${CMAKE_BINARY_DIR}/tests/dashboard-${name} ${script})
    set_tests_properties(integration/dashboard/${name} PROPERTIES TIMEOUT 900 PROCESSORS 2 COST 100)
  endforeach()
  statushive_has_repeats(integration/dashboard/faults integration/dashboard/first_minute integration/dashboard/screens-en
                         integration/dashboard/screens-fr)
endif()

statushive_integration_test(faults/progress ${npm_run} ${npm_packages} ${CMAKE_BINARY_DIR}/tests/faults-progress
                            faults/progress.mjs)
statushive_integration_test(faults/peers ${npm_run} ${npm_packages} ${CMAKE_BINARY_DIR}/tests/faults-peers faults/peers.mjs)

# What these tests start. scripts/test.sh builds it first, and everything else while they run.
add_custom_target(integration_programs DEPENDS integration_test statushived statushivectl write_sample_pages)

# The order. CTest begins with the highest COST, and knows no costs in a new build folder. The tests that wait the most
# come first, because the rest of the build uses the time that they leave.
# One takes the whole machine, and the other measures time-outs.
set_tests_properties(integration/cluster_faults integration/checks/reasons PROPERTIES RUN_SERIAL ON COST 400)
# These have deadlines or a browser, so they count for two of the four tests that two cores run at a time.
set_tests_properties(integration/own_trouble PROPERTIES PROCESSORS 2 COST 300)
set_tests_properties(integration/clock_steps integration/events integration/faults/peers integration/faults/progress
                     PROPERTIES PROCESSORS 2 COST 200)
set_tests_properties(integration/documents integration/page_samples integration/public_page_browser
                     PROPERTIES PROCESSORS 2 COST 100)
