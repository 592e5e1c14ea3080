statushive_library(
  actors/outage
  HEADERS kept_failure.hpp outage_finder.hpp outage_reconciler.hpp
  SOURCES kept_failure.cpp outage_finder.cpp outage_reconciler.cpp
  PUBLIC cluster_control cluster_placement storage_heartbeat storage_store proto_model)
