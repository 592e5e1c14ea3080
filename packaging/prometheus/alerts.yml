# Alert rules for StatusHive, for Prometheus 2.42 or newer. They expect the nodes' scrape job to be called
# `statushive` (packaging/README.md). `severity` is `critical` where checks are lost or the service is down, else
# `warning`.
groups:
  - name: statushive-availability
    rules:
      - alert: StatusHiveNodeDown
        expr: up{job="statushive"} == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} does not answer"
          description: "Prometheus has not reached this node for a minute. Look at its log: a node that ends by itself says why."
      - alert: StatusHiveRestartsOften
        expr: changes(process_start_time_seconds{job="statushive"}[30m]) > 2
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} restarted {{ $value }} times in half an hour"
          description: "The node ends by itself or is ended. Its log says why."
      - alert: StatusHiveNoLeader
        expr: max by (job) (statushive_consensus_has_leader) == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "The cluster has no leader"
          description: "No node knows of a leader: nothing can be changed, and no monitor can change its state, until a majority of the voters reach each other."
      - alert: StatusHiveNodeWithoutLeader
        expr: statushive_consensus_has_leader == 0 and on (job) max by (job) (statushive_consensus_has_leader) == 1
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} does not reach the leader"
          description: "Other nodes know of a leader. Look at the network between this node and the others."
      - alert: StatusHiveLeaderChangesOften
        expr: changes(statushive_consensus_term[15m]) > 3
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} elections within 15 minutes"
          description: "Leaders do not hold: the network between the nodes loses messages, or a node stands still for longer than the election time-out."

  - name: statushive-cluster
    rules:
      - alert: StatusHiveShardsWithoutOwner
        expr: max by (job) (statushive_shards_without_owner) > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "Nobody checks the monitors of {{ $value }} shards"
          description: "Their owner is gone, and no other node could take them. statushivectl cluster health says what to do."
      - alert: StatusHiveNodeStalled
        expr: statushive_stalled == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} makes no progress: {{ $labels.part }}"
          description: "A part of the node stands still, most often because its disk hangs. Other nodes take its shards, if there are any."
      - alert: StatusHiveNodeRunsTwice
        expr: max by (job, peer) (statushive_peer_duplicated) == 1
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "The node {{ $labels.peer }} runs twice"
          description: "A copy of its data directory was started, and is refused. statushivectl cluster health says where it runs: stop it."
      - alert: StatusHiveNodeRolledBack
        expr: sum by (job) (increase(statushive_consensus_rollbacks_total[1h])) > 0
        labels:
          severity: warning
        annotations:
          summary: "A node lost data that it had confirmed"
          description: "The other nodes refill it, and the log of the former leader names it. Unless it was restored from a snapshot, its disk loses synced writes."
      - alert: StatusHivePeerLost
        expr: statushive_peer_up == 0
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} does not reach the node {{ $labels.peer }}"
          description: "If only some nodes say so, look at the network between them; if all do, start the node again or remove it: statushivectl member list."
      - alert: StatusHiveLeaseMissing
        expr: statushive_lease_held == 0
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} changes no monitor's state"
          description: "The leader has not agreed for two minutes that this node owns its shards. It goes on checking; what it found takes effect when it reaches the leader."
      - alert: StatusHiveCopiesIncomplete
        expr: statushive_shards_out_of_sync > 0
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} shards of {{ $labels.instance }} have too few complete copies"
          description: "Another node lacks some of their heartbeats and does not catch up. Until it does, the loss of this node loses them."
      - alert: StatusHiveReplicationLag
        expr: statushive_replication_lag_seconds > 30
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Copies of {{ $labels.instance }}'s heartbeats are {{ $value | humanizeDuration }} behind"
          description: "A node that keeps copies is slow, or the network to it is. If this node is lost now, so are these heartbeats."
      - alert: StatusHiveIncompleteTakeover
        expr: increase(statushive_shard_takeovers_total{outcome="incomplete"}[15m]) > 0
        labels:
          severity: warning
        annotations:
          summary: "{{ $value | humanize }} shards went to nodes that lack some of their heartbeats"
          description: "Their owner was lost together with the complete copies. The missing heartbeats come back with one of these nodes, if it comes back with its disk."
      - alert: StatusHiveFencedForLong
        expr: >-
          rate(statushive_transitions_total{outcome="fenced"}[5m]) > 0.1
          or rate(statushive_replication_received_entries_total{outcome="fenced"}[5m]) > 0.1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} refuses or is refused work for shards that changed their owner"
          description: "That is ordinary for seconds after a change of owner. For longer, a node does not hear that it lost a shard: look at its log."
      - alert: StatusHiveCertificateExpires
        expr: statushive_certificate_expiry_timestamp_seconds - time() < 14 * 86400
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "The certificate of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}"
          description: "Nodes renew theirs by themselves a month before; this one fails to. Afterwards no other node talks to it. Its log says why."

  - name: statushive-checks
    rules:
      - alert: StatusHiveScheduleLag
        expr: histogram_quantile(0.99, sum by (instance, le) (rate(statushive_schedule_lag_seconds_bucket[5m]))) > 1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} starts checks late"
          description: "One check in a hundred starts more than {{ $value | humanizeDuration }} after it was due. The node has more monitors than its CPU or its network can serve."
      - alert: StatusHiveSlotsMissed
        expr: increase(statushive_slots_missed_total[10m]) > 10
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} missed {{ $value | humanize }} checks"
          description: "Checks that were due did not start in time within the last 10 minutes: the machine slept or was overloaded, or its clock jumped."
      - alert: StatusHiveHeartbeatsShed
        expr: increase(statushive_heartbeats_shed_total[5m]) > 0
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} lost {{ $value | humanize }} heartbeats"
          description: "Results of checks were not recorded, because the disk is full or too slow."
      - alert: StatusHiveOwnTrouble
        expr: >-
          sum by (instance) (rate(statushive_checks_total{result="no_data"}[10m]))
          / sum by (instance) (rate(statushive_checks_total[10m])) > 0.05
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }}: {{ $value | humanizePercentage }} of the checks have no data"
          description: "The node itself could not check: it is overloaded or has no network. statushive_check_failures_total says why."
      - alert: StatusHiveMostChecksFail
        expr: >-
          sum by (instance) (rate(statushive_checks_total{result="down"}[5m]))
          / sum by (instance) (rate(statushive_checks_total[5m])) > 0.5
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }}: {{ $value | humanizePercentage }} of the checks find their target down"
          description: "When most targets fail at once, the cause is often near: this node's network or its name servers."
      - alert: StatusHiveClockSteps
        expr: increase(statushive_clock_steps_total[1h]) > 5
        labels:
          severity: warning
        annotations:
          summary: "The clock of {{ $labels.instance }} jumps"
          description: "The wall clock was set several times within an hour. Let one time service keep it."

  - name: statushive-bounds
    rules:
      - alert: StatusHiveQueueNearBound
        expr: statushive_queue_items / (statushive_queue_items_max > 0) > 0.8
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }}: the queue {{ $labels.queue }} is {{ $value | humanizePercentage }} full"
          description: "What comes when it is full is refused. The HELP text of statushive_queue_items says what waits there."
      - alert: StatusHiveQueueRefuses
        expr: rate(statushive_queue_refusals_total[5m]) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }}: the queue {{ $labels.queue }} refuses {{ $value | humanize }} items a second"
          description: "The node has had more to do than it can for five minutes."
      - alert: StatusHiveConnectionsNearBound
        expr: statushive_http_connections / statushive_http_connections_max > 0.8
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has {{ $value | humanizePercentage }} of the HTTP connections that it takes"
          description: "Beyond the bound new connections are closed unanswered. The bound follows the process's limit of file descriptors."
      - alert: StatusHiveDescriptorsNearBound
        expr: process_open_fds{job="statushive"} / process_max_fds{job="statushive"} > 0.8
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has {{ $value | humanizePercentage }} of its file descriptors open"
          description: "Without descriptors checks have no data and connections are refused. Raise LimitNOFILE."

  - name: statushive-api
    rules:
      - alert: StatusHiveApiErrors
        expr: >-
          sum by (instance) (rate(statushive_http_requests_total{status=~"5..", route!="/readyz"}[5m]))
          / sum by (instance) (rate(statushive_http_requests_total{route!="/readyz"}[5m])) > 0.05
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} answers {{ $value | humanizePercentage }} of the requests with a 5xx status"
          description: "503 means no leader, a full queue or a full disk; the node's log has the details of each 500."
      - alert: StatusHiveApiSlow
        expr: histogram_quantile(0.99, sum by (instance, le) (rate(statushive_http_request_duration_seconds_bucket[5m]))) > 1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} takes {{ $value | humanizeDuration }} for one request in a hundred"
          description: "statushive_http_request_duration_seconds says which routes are slow."
      - alert: StatusHiveFailedLogins
        expr: increase(statushive_login_failures_total[10m]) > 100
        labels:
          severity: warning
        annotations:
          summary: "{{ $value | humanize }} failed logins at {{ $labels.instance }} within 10 minutes"
          description: "Somebody may be guessing passwords. Attempts are limited for each e-mail address and each source address."

  - name: statushive-storage
    rules:
      - alert: StatusHiveDiskLow
        expr: statushive_disk_free_bytes < 4 * statushive_disk_reserve_bytes
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has {{ $value | humanize1024 }}B of disk left"
          description: "Below the reserve (statushive_disk_reserve_bytes) heartbeats and changes are refused; below half of it the node ends."
      - alert: StatusHiveDiskReserved
        expr: statushive_disk_free_bytes < statushive_disk_reserve_bytes
        labels:
          severity: critical
        annotations:
          summary: "The disk of {{ $labels.instance }} is full: heartbeats are lost"
          description: "{{ $value | humanize1024 }}B are left, less than the reserve. Free some space; the node goes on by itself."
      - alert: StatusHiveDiskFillsUp
        expr: predict_linear(statushive_disk_free_bytes[6h], 24 * 3600) < statushive_disk_reserve_bytes
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "The disk of {{ $labels.instance }} will be full within a day"
          description: "As the last six hours went, less than the reserve will be left in 24 hours."
      - alert: StatusHiveJournalWriteFailure
        expr: statushive_journal_write_failures_total > 0 or increase(statushive_database_background_errors_total[15m]) > 0
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} cannot write to its disk"
          description: "A write failed for good. The node ends, and starts again when the disk is well; its log names the error."
      - alert: StatusHiveSealBehind
        expr: time() - statushive_heartbeats_sealed_until_timestamp_seconds > 3 * 3600
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has not sealed its heartbeats for {{ $value | humanizeDuration }}"
          description: "Each hour is sealed two minutes after it is over. Until then it takes memory and journal, and a start takes longer."
      - alert: StatusHiveHeartbeatsDamaged
        expr: increase(statushive_heartbeats_damaged_total[1h]) > 0 or statushive_verification_damaged > 0
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} found damaged heartbeats on its disk"
          description: "They are passed over, and show as no data. The node's log names them; statushivectl doctor, on a stopped node, says what to do."
      - alert: StatusHiveBackupFailed
        expr: increase(statushive_backups_total{result="failed"}[1h]) > 0
        labels:
          severity: warning
        annotations:
          summary: "A backup of {{ $labels.instance }} failed"
          description: "What the client has of it is no backup. The node's log says why: mostly a damaged file, which statushivectl doctor, on a stopped node, examines."
      - alert: StatusHiveDatabaseStalls
        expr: rate(statushive_database_write_stall_seconds_total[5m]) > 0.1 or statushive_database_write_stopped == 1
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }}: writes to the database {{ $labels.database }} wait"
          description: "Flushes or compactions do not keep up with what is written: the disk is too slow."
      - alert: StatusHiveDiskSlow
        expr: histogram_quantile(0.99, sum by (instance, database, le) (rate(statushive_database_sync_duration_seconds_bucket[5m]))) > 0.25
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }}: one sync in a hundred of the database {{ $labels.database }} takes {{ $value | humanizeDuration }}"
          description: "Every change waits for a sync of the disk (fsync)."
      - alert: StatusHiveCommitSlow
        expr: histogram_quantile(0.99, sum by (instance, le) (rate(statushive_consensus_commit_duration_seconds_bucket[5m]))) > 1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }}: one change in a hundred takes {{ $value | humanizeDuration }} to commit"
          description: "The disks of the nodes or the network between them are slow."
      - alert: StatusHiveStateBehind
        expr: statushive_consensus_commit_index - statushive_consensus_applied_index > 1000
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The state of {{ $labels.instance }} is {{ $value | humanize }} log entries behind"
          description: "The node does not apply changes as fast as they are committed, and shows old values."
  - name: statushive-notifications
    rules:
      - alert: StatusHiveNotificationsSlow
        expr: histogram_quantile(0.9, sum by (job, le) (rate(statushive_notifications_delivery_seconds_bucket[15m]))) > 60
        labels:
          severity: warning
        annotations:
          summary: "One notification in ten takes over a minute"
          description: "`statushivectl notification list` shows which provider was slow."
      - alert: StatusHiveNotificationsWait
        expr: max by (job) (statushive_notifications_oldest_waiting_seconds) > 300
        labels:
          severity: critical
        annotations:
          summary: "A notification has waited for over five minutes"
          description: "`statushivectl notification list --state waiting` shows why."
      - alert: StatusHiveChannelBroken
        expr: max by (job) (statushive_notifications_channels_broken) > 0
        labels:
          severity: critical
        annotations:
          summary: "A channel is broken, and its messages are held"
          description: "`statushivectl channel list` shows why. A change or a successful test ends it."
