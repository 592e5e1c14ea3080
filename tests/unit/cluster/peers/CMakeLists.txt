statushive_tests(unit/cluster/peers SUITES forming_decision peer_messages LINK cluster_peers)
