# Compiler, linker and warning settings of all targets, as two interface libraries:
# statushive_flags (how it is compiled and linked) and statushive_warnings (own code only, never generated code).
find_program(CCACHE_PROGRAM ccache)
if(CCACHE_PROGRAM)
  # CCACHE_DEPEND: without it ccache may answer by preprocessed text, which a changed comment does not change; a
  # precompiled header from before that change no longer knows the file that `#pragma once` marked.
  set(CMAKE_CXX_COMPILER_LAUNCHER
      ${CMAKE_COMMAND} -E env CCACHE_BASEDIR=${CMAKE_SOURCE_DIR} CCACHE_NOHASHDIR=1 CCACHE_DEPEND=1
      CCACHE_SLOPPINESS=pch_defines,time_macros,include_file_mtime,include_file_ctime ${CCACHE_PROGRAM})
endif()

add_library(statushive_flags INTERFACE)
target_link_options(statushive_flags INTERFACE -Wl,--as-needed)
find_program(MOLD_PROGRAM mold)
if(MOLD_PROGRAM)
  target_link_options(statushive_flags INTERFACE -fuse-ld=mold)
endif()
if(CCACHE_PROGRAM)
  # What ccache asks for with precompiled headers (its manual, "Precompiled headers").
  target_compile_options(statushive_flags INTERFACE $<$<COMPILE_LANG_AND_ID:CXX,GNU>:-fpch-preprocess>
                                                    "$<$<COMPILE_LANG_AND_ID:CXX,Clang>:SHELL:-Xclang -fno-pch-timestamp>")
endif()
# GCC then collects its garbage first at about 900 MB, which most sources do not reach (its manual, "Optimize Options").
target_compile_options(statushive_flags INTERFACE $<$<COMPILE_LANG_AND_ID:CXX,GNU>:--param=ggc-min-heapsize=450000>)
if(STATUSHIVE_SANITIZE)
  # -fno-sanitize=null: CAF 0.17 forms null references when it spawns a functor without arguments.
  set(sanitizers -fsanitize=address,undefined -fno-sanitize-recover=undefined -fno-sanitize=null
      -fno-omit-frame-pointer)
  target_compile_options(statushive_flags INTERFACE ${sanitizers})
  target_link_options(statushive_flags INTERFACE ${sanitizers})
  # As GCC 12 has it: frames on the heap take a fifth of the tests' time.
  target_compile_options(statushive_flags INTERFACE $<$<COMPILE_LANG_AND_ID:CXX,Clang>:-fsanitize-address-use-after-return=never>)
  # What only calls what is tested: less to compile, and the tested libraries keep all checks.
  target_compile_options(statushive_flags INTERFACE $<$<BOOL:$<TARGET_PROPERTY:STATUSHIVE_TEST_SOURCES>>:-fno-sanitize=undefined>)
endif()

add_library(statushive_warnings INTERFACE)
# GCC takes a type of an unnamed namespace for one of a header when its source is included, as many at a time are.
target_compile_options(statushive_warnings INTERFACE -Wall -Wextra -Wpedantic -Wshadow -Wconversion
                       $<$<COMPILE_LANG_AND_ID:CXX,GNU>:-Wno-subobject-linkage>
                       # What std::stable_sort uses is deprecated, and clang does not always know that it is libstdc++ that does.
                       $<$<COMPILE_LANG_AND_ID:CXX,Clang>:-Wno-deprecated-declarations>
                       $<$<BOOL:${STATUSHIVE_WERROR}>:-Werror>)
if(CMAKE_BUILD_TYPE STREQUAL Release AND NOT STATUSHIVE_WERROR)
  # The tests' build judges the warnings. Here the optimiser would spend time on finding false ones.
  set_property(TARGET statushive_warnings PROPERTY INTERFACE_COMPILE_OPTIONS -w)
endif()

# The standard headers that nearly every source reads, precompiled once: half of what a small source costs.
set(STATUSHIVE_STANDARD_HEADERS
    <algorithm> <array> <atomic> <chrono> <condition_variable> <deque> <filesystem> <functional> <future> <map> <memory>
    <mutex> <optional> <random> <set> <span> <sstream> <string> <thread> <unordered_map> <variant> <vector>)
# What the layers above proto/ read as well: the variants of commands and events alone cost each source two seconds.
set(STATUSHIVE_MODEL_HEADERS ${STATUSHIVE_STANDARD_HEADERS} ${CMAKE_SOURCE_DIR}/proto/model/event.hpp)

# statushive_precompiled(name HEADERS <vector> ... [LINK lib...]): a target whose headers others reuse.
function(statushive_precompiled name)
  cmake_parse_arguments(arg "" "" "HEADERS;LINK" ${ARGN})
  file(CONFIGURE OUTPUT ${name}.cpp CONTENT "")
  add_library(${name} STATIC ${CMAKE_BINARY_DIR}/${name}.cpp)
  target_link_libraries(${name} PRIVATE statushive_flags statushive_warnings ${arg_LINK})
  target_precompile_headers(${name} PRIVATE ${arg_HEADERS})
endfunction()
statushive_precompiled(standard_headers HEADERS ${STATUSHIVE_STANDARD_HEADERS})
statushive_precompiled(model_headers HEADERS ${STATUSHIVE_MODEL_HEADERS} LINK proto_model)

# Gives the headers to each library in and below the folder that precompiles nothing else. Not where sources are compiled one by one,
# which is to prove that each includes what it needs.
function(statushive_precompile_below folder headers)
  get_directory_property(targets DIRECTORY ${folder} BUILDSYSTEM_TARGETS)
  foreach(target IN LISTS targets)
    get_target_property(type ${target} TYPE)
    get_target_property(own ${target} PRECOMPILE_HEADERS)
    get_target_property(borrowed ${target} PRECOMPILE_HEADERS_REUSE_FROM)
    get_target_property(is_off ${target} DISABLE_PRECOMPILE_HEADERS)
    if(STATUSHIVE_UNITY AND type STREQUAL STATIC_LIBRARY AND NOT own AND NOT borrowed AND NOT is_off)
      target_precompile_headers(${target} REUSE_FROM ${headers})
    endif()
  endforeach()
  get_directory_property(folders DIRECTORY ${folder} SUBDIRECTORIES)
  foreach(inner IN LISTS folders)
    statushive_precompile_below(${inner} ${headers})
  endforeach()
endfunction()
