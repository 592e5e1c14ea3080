foreach(folder http json documents public handlers dashboard metrics daemon)
  add_subdirectory(${folder})
endforeach()
