statushive_library(
  cluster/peers
  HEADERS forming.hpp forming_decision.hpp peer_contact.hpp peer_messages.hpp peer_report.hpp peer_watch.hpp
  SOURCES forming.cpp forming_decision.cpp peer_contact.cpp peer_messages.cpp peer_report.cpp peer_watch.cpp
  PUBLIC cluster_identity cluster_link proto_model
  PRIVATE cluster_admission cluster_certificates cluster_exchange proto_join OpenSSL::SSL Threads::Threads)
