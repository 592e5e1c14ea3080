set(leak_options LSAN_OPTIONS=suppressions=${CMAKE_CURRENT_SOURCE_DIR}/leaks.supp:print_suppressions=0)

# A whole folder at a time is fastest for a full build. Small batches are faster after a change to one test.
set(batch_size 8)
if(STATUSHIVE_SANITIZE)
  set(batch_size 40)
endif()
set(STATUSHIVE_TEST_BATCH_SIZE ${batch_size} CACHE STRING "How many test sources are compiled at a time")

# statushive_tests(unit/storage/heartbeat SUITES journal_marks ... [SOURCES tables_fixture.cpp ...] LINK storage_heartbeat ...
#                  [APART other_fixture.cpp ...] [TIMEOUT seconds])
#
# The tests of a folder, as one program: journal_marks_test.cpp holds the suite journal_marks_test and nothing outside
# of it, and is the test unit/storage/heartbeat/journal_marks of CTest. The first word of the name is its label. It
# counts for two, since ctest is run with twice as many jobs as there are cores: integration tests mostly wait.
function(statushive_tests name)
  cmake_parse_arguments(arg "" "TIMEOUT" "SUITES;SOURCES;APART;LINK" ${ARGN})
  statushive_program(${name} SUITES ${arg_SUITES} SOURCES ${arg_SOURCES} APART ${arg_APART} LINK ${arg_LINK})
  string(REPLACE "/" "_" target ${name}_test)
  string(REGEX MATCH "^[a-z]+" label ${name})
  if(NOT arg_TIMEOUT)
    set(arg_TIMEOUT 120)
  endif()
  foreach(suite IN LISTS arg_SUITES)
    add_test(NAME ${name}/${suite} COMMAND ${target} --log_level=message --run_test=${suite}_test)
    set_tests_properties(${name}/${suite} PROPERTIES LABELS ${label} TIMEOUT ${arg_TIMEOUT} PROCESSORS 2
                                                     ENVIRONMENT "${leak_options}")
  endforeach()
endfunction()

# The program of a folder's suites. Most of what a test costs is reading the same headers and making the same templates,
# so many files are compiled at a time: a suite is a namespace, which keeps a file's names and using-directives its own.
# SOURCES have no suites. They come last, where no suite sees their local names. Those that are also in APART are
# compiled by themselves, because they have a local name that another source has too.
function(statushive_program name)
  cmake_parse_arguments(arg "" "" "SUITES;SOURCES;APART;LINK" ${ARGN})
  string(REPLACE "/" "_" target ${name}_test)
  list(TRANSFORM arg_SUITES APPEND _test.cpp)
  add_executable(${target} ${arg_SUITES} ${arg_SOURCES})
  target_link_libraries(${target} PRIVATE statushive_warnings tests_main tests_support ${arg_LINK})
  set_target_properties(${target} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests
                                             STATUSHIVE_TEST_SOURCES ON
                                             UNITY_BUILD ${STATUSHIVE_UNITY}
                                             UNITY_BUILD_BATCH_SIZE ${STATUSHIVE_TEST_BATCH_SIZE})
  set_source_files_properties(${arg_APART} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
  target_precompile_headers(${target} REUSE_FROM tests_main)
endfunction()

# statushive_fixture(name SOURCES a.cpp ... LINK storage_store ...): what the tests of several folders share.
function(statushive_fixture name)
  cmake_parse_arguments(arg "" "" "SOURCES;LINK" ${ARGN})
  add_library(${name} STATIC ${arg_SOURCES})
  set_target_properties(${name} PROPERTIES UNITY_BUILD ${STATUSHIVE_UNITY})
  target_include_directories(${name} PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
  target_link_libraries(${name} PUBLIC tests_flags tests_support ${arg_LINK} PRIVATE statushive_warnings)
endfunction()

# Names the tests that do more with STATUSHIVE_REPEATS in the environment. `scripts/soak.sh repeats` runs them that way.
function(statushive_has_repeats)
  set_property(TEST ${ARGN} APPEND PROPERTY LABELS repeats)
endfunction()

add_subdirectory(support)
foreach(folder unit/proto unit/storage unit/cluster unit/actors unit/rest actor sim integration packaging)
  add_subdirectory(${folder})
endforeach()

option(STATUSHIVE_BENCH "Build the benchmarks" OFF)
if(STATUSHIVE_BENCH)
  add_subdirectory(bench)
endif()
