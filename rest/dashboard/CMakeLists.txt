# The dashboard's files, packed, as one library that defines dashboard_files().
set(table ${CMAKE_CURRENT_BINARY_DIR}/files.inc)
add_library(rest_dashboard STATIC files.cpp)
target_link_libraries(rest_dashboard PRIVATE rest_handlers statushive_warnings)
set_target_properties(rest_dashboard PROPERTIES DISABLE_PRECOMPILE_HEADERS ON)
if(NOT STATUSHIVE_DASHBOARD)
  return()
endif()

set(packages ${CMAKE_SOURCE_DIR}/build/npm-dashboard)
find_program(NODE_PROGRAM node)
if(NOT NODE_PROGRAM OR NOT EXISTS ${packages}/installed-lock.json)
  message(FATAL_ERROR "The dashboard needs its packages: run scripts/install_npm.sh dashboard, "
                      "or configure with -DSTATUSHIVE_DASHBOARD=OFF")
endif()
file(GLOB_RECURSE sources CONFIGURE_DEPENDS *.ts *.tsx *.css *.svg *.html)
add_custom_command(
  OUTPUT ${table}
  COMMAND ${NODE_PROGRAM} ${CMAKE_CURRENT_SOURCE_DIR}/build.mjs ${packages} ${table}
  DEPENDS build.mjs ${sources} ../public/palette.cpp ${packages}/installed-lock.json
  COMMENT "Bundling the dashboard"
  VERBATIM)
target_sources(rest_dashboard PRIVATE ${table})
target_compile_definitions(rest_dashboard PRIVATE STATUSHIVE_DASHBOARD_FILES="${table}")
target_compile_options(rest_dashboard PRIVATE -Wno-overlength-strings)
