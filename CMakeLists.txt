cmake_minimum_required(VERSION 3.25)
project(statushive VERSION 0.1.0 LANGUAGES C CXX)

set(CMAKE_CXX_STANDARD 20)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/bin)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
set_property(GLOBAL PROPERTY GLOBAL_DEPENDS_NO_CYCLES ON)

option(STATUSHIVE_SANITIZE "Address and undefined-behaviour sanitizers" OFF)
option(STATUSHIVE_WERROR "Warnings are errors" OFF)
option(STATUSHIVE_TEST_CLOCK "Tests can set the wall clock of a process" OFF)
option(STATUSHIVE_UNITY "Compile many sources at a time" ON)
option(STATUSHIVE_TESTS "Build the tests" ON)
option(STATUSHIVE_DASHBOARD "Build the dashboard into the node, which needs Node.js" ON)

include(cmake/toolchain.cmake)
include(cmake/dependencies.cmake)
include(cmake/layers.cmake)

add_subdirectory(proto)
add_subdirectory(storage)
add_subdirectory(cluster)
add_subdirectory(actors)
add_subdirectory(rest)
add_subdirectory(packaging)

if(STATUSHIVE_SANITIZE)
  # These go through each byte and each heartbeat: optimising them saves the tests more time than it takes.
  foreach(target proto_vocabulary proto_fields storage_database storage_encoding storage_heartbeat)
    target_compile_options(${target} PRIVATE -O1)
    set_target_properties(${target} PROPERTIES DISABLE_PRECOMPILE_HEADERS ON)
  endforeach()
endif()

if(CMAKE_BUILD_TYPE STREQUAL Release)
  # Checks, heartbeats and requests spend little of their time in these, and they compile a third faster this way.
  target_compile_options(cluster_ctl PRIVATE -Og)
  foreach(target storage_doctor cluster_admission cluster_certificates cluster_placement cluster_restore
                 actors_channels actors_confirmation actors_incident actors_notify actors_outage actors_page actors_system
                 actors_transition rest_daemon rest_documents rest_handlers rest_https rest_metrics)
    target_compile_options(${target} PRIVATE -O1)
  endforeach()
endif()

if(STATUSHIVE_TESTS)
  enable_testing()
  add_subdirectory(tests)
endif()

statushive_precompile_below(${CMAKE_SOURCE_DIR}/proto standard_headers)
statushive_precompile_below(${CMAKE_SOURCE_DIR} model_headers)
