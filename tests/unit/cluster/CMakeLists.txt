foreach(folder admission consensus control ctl link peers placement replication)
  add_subdirectory(${folder})
endforeach()
