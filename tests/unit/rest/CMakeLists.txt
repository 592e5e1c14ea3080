foreach(folder api documents http json metrics public)
  add_subdirectory(${folder})
endforeach()
statushive_tests(unit/rest SUITES duplicate_troubles options own_troubles stall_watch LINK rest_daemon)
