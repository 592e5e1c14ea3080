# What `cmake --install` puts below its prefix. The package, the archive and the image are made of that.
include(GNUInstallDirs)
install(TARGETS statushived statushivectl)

# statushive_install_output(man/man1/x.1 PROGRAM ARGUMENT...): what the program prints, below share/.
function(statushive_install_output file program)
  cmake_path(GET file FILENAME name)
  cmake_path(GET file PARENT_PATH folder)
  add_custom_command(OUTPUT ${name} COMMAND ${program} ${ARGN} > ${name} DEPENDS ${program} VERBATIM)
  target_sources(printed_files PRIVATE ${name})
  install(FILES ${CMAKE_CURRENT_BINARY_DIR}/${name} DESTINATION ${CMAKE_INSTALL_DATADIR}/${folder})
endfunction()

add_custom_target(printed_files ALL)
statushive_install_output(man/man8/statushived.8 statushived --print-manual)
statushive_install_output(statushive/statushived.toml statushived --print-example)
statushive_install_output(man/man1/statushivectl.1 statushivectl manual)
statushive_install_output(zsh/vendor-completions/_statushivectl statushivectl completion zsh)
statushive_install_output(fish/vendor_completions.d/statushivectl.fish statushivectl completion fish)
statushive_install_output(bash-completion/completions/statushivectl.bash statushivectl completion bash)

install(FILES debian/statushive.service grafana/statushive.json prometheus/alerts.yml
        DESTINATION ${CMAKE_INSTALL_DATADIR}/statushive)
install(DIRECTORY ../docs/ TYPE DOC)
