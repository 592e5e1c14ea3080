# The layers, lowest first. A target may link targets of its own layer and of the layers before it.
set(STATUSHIVE_LAYERS proto storage cluster actors rest tests)

# statushive_library(storage/store SOURCES a.cpp ... HEADERS a.hpp ... [PUBLIC lib...] [PRIVATE lib...] [APART a.cpp ...])
#
# Most of what a source costs is reading the same headers and making the same templates, so sources are compiled 16 at
# a time. Files that use the same local names keep them in a namespace named after the file, such as key_cpp. The other
# way out is APART: these sources are compiled by themselves, which costs some seconds each.
#
# Declares the static library of one sub-folder; storage/store becomes the target storage_store. Four things make
# the layers real:
# - the target's only include root is a folder of its own with a link to the sub-folder, so "storage/store/x.hpp"
#   can be included only by who links storage_store;
# - a link to a higher layer stops the configuration;
# - a source begins with its own header, so compiling it alone (STATUSHIVE_UNITY=OFF) proves that the header needs
#   nothing before it; headers without a source are compiled by the target all_verify_interface_header_sets;
# - a program that links the whole archive proves that nothing is left undefined (target layer_checks).
function(statushive_library dir)
  cmake_parse_arguments(arg "" "" "SOURCES;HEADERS;PUBLIC;PRIVATE;APART" ${ARGN})
  string(REPLACE "/" "_" target ${dir})
  statushive_check_layers(${dir} ${arg_PUBLIC} ${arg_PRIVATE})

  set(headers)
  set(headers_alone)
  foreach(header IN LISTS arg_HEADERS)
    string(REGEX REPLACE "hpp$" "cpp" source ${header})
    if(source IN_LIST arg_SOURCES)
      statushive_check_first_include(${dir} ${source} ${header})
      list(APPEND headers ${header})
    else()
      list(APPEND headers_alone ${header})
    endif()
  endforeach()

  add_library(${target} STATIC)
  list(TRANSFORM arg_SOURCES PREPEND ${CMAKE_SOURCE_DIR}/${dir}/)
  target_sources(${target} PRIVATE ${arg_SOURCES})

  set_target_properties(${target} PROPERTIES UNITY_BUILD ${STATUSHIVE_UNITY} UNITY_BUILD_BATCH_SIZE 16)
  list(TRANSFORM arg_APART PREPEND ${CMAKE_SOURCE_DIR}/${dir}/)
  set_source_files_properties(${arg_APART} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)

  set(include_root ${CMAKE_BINARY_DIR}/inc/${target})
  cmake_path(GET dir PARENT_PATH layer)
  file(MAKE_DIRECTORY ${include_root}/${layer})
  if(NOT IS_SYMLINK ${include_root}/${dir})
    file(CREATE_LINK ${CMAKE_SOURCE_DIR}/${dir} ${include_root}/${dir} SYMBOLIC)
  endif()
  list(TRANSFORM headers PREPEND ${include_root}/${dir}/)
  list(TRANSFORM headers_alone PREPEND ${include_root}/${dir}/)
  target_sources(${target} PUBLIC FILE_SET HEADERS BASE_DIRS ${include_root} FILES ${headers}
                           PUBLIC FILE_SET headers_alone TYPE HEADERS BASE_DIRS ${include_root} FILES ${headers_alone})

  target_link_libraries(${target} PUBLIC statushive_flags ${arg_PUBLIC} PRIVATE statushive_warnings ${arg_PRIVATE})
  statushive_layer_checks(${target})
endfunction()

function(statushive_check_first_include dir source header)
  file(STRINGS ${CMAKE_SOURCE_DIR}/${dir}/${source} first REGEX "^#include" LIMIT_COUNT 1)
  if(NOT first STREQUAL "#include \"${dir}/${header}\"")
    message(FATAL_ERROR "${dir}/${source} must include ${dir}/${header} first")
  endif()
endfunction()

function(statushive_check_layers dir)
  string(REGEX MATCH "^[a-z]+" own_layer ${dir})
  list(FIND STATUSHIVE_LAYERS ${own_layer} own_rank)
  foreach(library IN LISTS ARGN)
    string(REGEX MATCH "^[a-z]+" layer "${library}")
    list(FIND STATUSHIVE_LAYERS "${layer}" rank)
    if(library MATCHES "^[a-z]+_" AND rank GREATER own_rank)
      message(FATAL_ERROR "${dir} links ${library}: ${layer}/ is above ${own_layer}/")
    endif()
  endforeach()
endfunction()

function(statushive_layer_checks target)
  set_target_properties(${target} PROPERTIES VERIFY_INTERFACE_HEADER_SETS ON
                                             INTERFACE_HEADER_SETS_TO_VERIFY headers_alone)
  if(NOT TARGET layer_checks)
    add_custom_target(layer_checks)
    file(WRITE ${CMAKE_BINARY_DIR}/layer_checks/main.cpp "int main() { return 0; }\n")
  endif()
  add_executable(link_${target} EXCLUDE_FROM_ALL ${CMAKE_BINARY_DIR}/layer_checks/main.cpp)
  target_link_libraries(link_${target} PRIVATE "$<LINK_LIBRARY:WHOLE_ARCHIVE,${target}>")
  set_target_properties(link_${target} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/layer_checks)
  add_dependencies(layer_checks link_${target})
endfunction()

# Makes a file part of a library: the function, which the header declares in the namespace, answers its text.
function(statushive_embed target file header namespace function)
  set(source ${CMAKE_CURRENT_BINARY_DIR}/${function}.cpp)
  set(script ${CMAKE_SOURCE_DIR}/cmake/embed_text.cmake)
  add_custom_command(
    OUTPUT ${source}
    COMMAND ${CMAKE_COMMAND} -DINPUT=${CMAKE_CURRENT_SOURCE_DIR}/${file} -DOUTPUT=${source} -DHEADER=${header}
            -DNAMESPACE=${namespace} -DFUNCTION=${function} -P ${script}
    DEPENDS ${file} ${script}
    VERBATIM)
  target_sources(${target} PRIVATE ${source})
endfunction()
