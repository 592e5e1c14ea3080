foreach(folder http https json documents public handlers dashboard metrics daemon)
  add_subdirectory(${folder})
endforeach()
