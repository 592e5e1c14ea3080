# The scripts, with stand-ins for other programs. The other files here belong to scripts/package_test.sh and
# scripts/deployment_test.sh, which need root.
foreach(name platform release)
  add_test(NAME unit/scripts/${name} COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/${name}_test.sh)
  set_tests_properties(unit/scripts/${name} PROPERTIES LABELS unit TIMEOUT 120)
endforeach()
