statushive_library(
  cluster/restore
  HEADERS node_examination.hpp restore.hpp
  SOURCES heartbeat_restorer.cpp node_examination.cpp resealing.cpp restore.cpp state_restorer.cpp
  APART state_restorer.cpp
  PUBLIC cluster_identity storage_database storage_doctor proto_model
  PRIVATE cluster_consensus storage_backup storage_heartbeat storage_log storage_store)
