# A library of actors: statushive_library with the precompiled header of CAF and the roles. Links actors_roles.
function(statushive_actor_library dir)
  statushive_library(${dir} ${ARGN})
  string(REPLACE "/" "_" target ${dir})
  target_precompile_headers(${target} REUSE_FROM actors_roles)
endfunction()

foreach(folder zones channels notify checks gateway roles wheel checker outage confirmation transition incident monitor shard events page system)
  add_subdirectory(${folder})
endforeach()
