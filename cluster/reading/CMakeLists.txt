statushive_library(
  cluster/reading
  HEADERS heartbeat_readers.hpp history_messages.hpp remote_history.hpp
  SOURCES heartbeat_readers.cpp history_messages.cpp remote_history.cpp
  PUBLIC cluster_exchange cluster_placement storage_heartbeat proto_model
  PRIVATE proto_reading storage_encoding)
