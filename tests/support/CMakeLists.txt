set(CMAKE_UNITY_BUILD ${STATUSHIVE_UNITY})

statushive_library(
  tests/support
  HEADERS environment_number.hpp eventually.hpp exposition_lines.hpp fleet_model.hpp golden_text.hpp raw_http.hpp seeded_random.hpp temporary_directory.hpp virtual_clock.hpp
  SOURCES eventually.cpp exposition_lines.cpp fleet_model.cpp golden_text.cpp raw_http.cpp seeded_random.cpp temporary_directory.cpp
  PUBLIC proto_model)

# <regex> of GCC 12 trips this warning when the sanitizers are on.
set_source_files_properties(exposition_lines.cpp TARGET_DIRECTORY tests_support
                            PROPERTIES COMPILE_OPTIONS $<$<CXX_COMPILER_ID:GNU>:-Wno-maybe-uninitialized>)

add_library(tests_flags INTERFACE)
target_link_libraries(tests_flags INTERFACE Boost::unit_test_framework)
# Boost.Test's macros use __COUNTER__.
target_compile_options(tests_flags INTERFACE $<$<CXX_COMPILER_ID:Clang>:-Wno-c2y-extensions>)
target_compile_definitions(tests_flags INTERFACE BOOST_TEST_DYN_LINK
                           STATUSHIVE_GOLDEN_DIRECTORY="${CMAKE_SOURCE_DIR}/tests/golden"
                           STATUSHIVE_PACKAGING_DIRECTORY="${CMAKE_SOURCE_DIR}/packaging")

# The main function of all test programs, and the header that is precompiled for them: a third of what each source
# would cost.
add_library(tests_main STATIC test_main.cpp)
target_link_libraries(tests_main PUBLIC tests_flags PRIVATE proto_model statushive_warnings)
set_target_properties(tests_main PROPERTIES STATUSHIVE_TEST_SOURCES ON)
target_precompile_headers(tests_main PRIVATE ${STATUSHIVE_MODEL_HEADERS} <boost/test/unit_test.hpp>)

add_library(tests_support_released STATIC released_files.cpp)
target_link_libraries(tests_support_released PUBLIC tests_support PRIVATE statushive_warnings tests_flags ZLIB::ZLIB)

# Apart from tests_support, so that only tests of databases depend on storage/.
add_library(tests_support_storage STATIC storage/counting_environment.cpp storage/crash_faulty_log.cpp
                                         storage/faulty_environment.cpp)
target_link_libraries(tests_support_storage PUBLIC tests_support storage_log PRIVATE statushive_warnings
                      RocksDB::rocksdb-shared)

add_library(tests_support_key_values STATIC storage/memory_key_values.cpp)
target_link_libraries(tests_support_key_values PUBLIC tests_support storage_database PRIVATE statushive_warnings)

# A cluster's links in one process and in simulated time.
add_library(tests_support_network STATIC cluster/simulated_network.cpp)
target_link_libraries(tests_support_network PUBLIC tests_support cluster_exchange PRIVATE statushive_warnings)

add_library(tests_support_cluster STATIC cluster/history_machine.cpp)
target_link_libraries(tests_support_cluster PUBLIC tests_support cluster_consensus PRIVATE statushive_warnings)

# Machines that agree and have shards, in simulated time.
add_library(tests_support_members STATIC cluster/simulated_cluster.cpp cluster/simulated_consensus.cpp
                                         cluster/simulated_control.cpp cluster/simulated_member.cpp)
target_link_libraries(tests_support_members
                      PUBLIC tests_support_network tests_support_storage cluster_control cluster_placement
                      PRIVATE statushive_warnings)

# Control planes with their threads, and a network of threads for them.
add_library(tests_support_control STATIC cluster/control_nodes.cpp cluster/threaded_network.cpp)
target_link_libraries(tests_support_control PUBLIC tests_support cluster_control PRIVATE statushive_warnings)

# Misbehaving HTTP and HTTPS servers and a name server, for whoever checks or connects.
# odd_response.cpp comes last, because its local names hide functions of the C library.
add_library(tests_support_servers STATIC servers/dns_server.cpp servers/odd_server.cpp servers/tls_server.cpp
                                         servers/odd_response.cpp)
target_link_libraries(tests_support_servers PUBLIC tests_support OpenSSL::SSL Threads::Threads
                      PRIVATE statushive_warnings)

add_library(tests_support_certificates STATIC cluster/member_certificates.cpp)
target_link_libraries(tests_support_certificates PUBLIC tests_support cluster_certificates PRIVATE statushive_warnings)
