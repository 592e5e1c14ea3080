statushive_library(
  cluster/link
  HEADERS
    frame.hpp greeting.hpp link.hpp little_endian.hpp log_meter.hpp peer_channel.hpp peer_directory.hpp
    rival_watch.hpp session.hpp start_link.hpp switchboard.hpp tls_stream.hpp
  SOURCES
    frame.cpp greeting.cpp link.cpp link_broker.cpp log_meter.cpp peer_channel.cpp peer_directory.cpp
    rival_watch.cpp session.cpp sockets.cpp start_link.cpp switchboard.cpp tls_stream.cpp
  APART link_broker.cpp start_link.cpp
  PUBLIC cluster_certificates proto_model
  PRIVATE caf::io caf::core proto_link OpenSSL::SSL Threads::Threads)
