foreach(folder api documents http json metrics public)
  add_subdirectory(${folder})
endforeach()
statushive_tests(unit/rest SUITES options own_troubles LINK rest_daemon)
