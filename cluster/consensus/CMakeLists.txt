statushive_library(
  cluster/consensus
  HEADERS consensus.hpp staleness.hpp consensus_driver.hpp proposals.hpp
  SOURCES
    consensus.cpp consensus_driver.cpp consensus_messages.cpp member_changes.cpp proposal_meter.cpp proposals.cpp
    raft_core.cpp raft_core_messages.cpp raft_engine.cpp staleness.cpp read_rounds.cpp recent_entries.cpp snapshot_receiver.cpp
    snapshot_sender.cpp
  APART raft_core_messages.cpp
  PUBLIC cluster_exchange storage_log proto_model
  PRIVATE raft::raft Threads::Threads)
