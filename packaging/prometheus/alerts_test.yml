# Each alert fires for what is just over its bound, and not for the neighbour just under it:
# promtool test rules alerts_test.yml
rule_files:
  - alerts.yml
evaluation_interval: 1m
tests:
  - name: StatusHiveNodeDown
    interval: 1m
    input_series:
      - {series: 'up{job="statushive", instance="a"}', values: '1 1 0 0 0 0 0'}
      - {series: 'up{job="statushive", instance="b"}', values: '1 1 1 1 0 1 1'}
      - {series: 'up{job="other", instance="c"}', values: '0x10'}
    alert_rule_test:
      - alertname: StatusHiveNodeDown
        eval_time: 5m
        exp_alerts:
          - exp_labels: {instance: a, job: statushive, severity: critical}
            exp_annotations:
              summary: "a does not answer"
              description: "Prometheus has not reached this node for a minute. Look at its log: a node that ends by itself says why."
  - name: StatusHiveRestartsOften
    interval: 1m
    input_series:
      - {series: 'process_start_time_seconds{job="statushive", instance="a"}', values: '1x5 2x5 3x5 4x15'}
      - {series: 'process_start_time_seconds{job="statushive", instance="b"}', values: '1x15 2x10 3x5'}
      - {series: 'process_start_time_seconds{job="other", instance="c"}', values: '0+1x30'}
    alert_rule_test:
      - alertname: StatusHiveRestartsOften
        eval_time: 30m
        exp_alerts:
          - exp_labels: {instance: a, job: statushive, severity: warning}
            exp_annotations:
              summary: "a restarted 3 times in half an hour"
              description: "The node ends by itself or is ended. Its log says why."
  - name: StatusHiveNoLeader
    interval: 1m
    input_series:
      - {series: 'statushive_consensus_has_leader{job="statushive", instance="a"}', values: '1 0x5'}
      - {series: 'statushive_consensus_has_leader{job="statushive", instance="b"}', values: '1 0x5'}
      - {series: 'statushive_consensus_has_leader{job="second", instance="c"}', values: '1 0x5'}
      - {series: 'statushive_consensus_has_leader{job="second", instance="d"}', values: '1x6'}
    alert_rule_test:
      - alertname: StatusHiveNoLeader
        eval_time: 3m
        exp_alerts:
          - exp_labels: {job: statushive, severity: critical}
            exp_annotations:
              summary: "The cluster has no leader"
              description: "No node knows of a leader: nothing can be changed, and no monitor can change its state, until a majority of the voters reach each other."
  - name: StatusHiveNodeWithoutLeader
    interval: 1m
    input_series:
      - {series: 'statushive_consensus_has_leader{job="statushive", instance="a"}', values: '1 0x5'}
      - {series: 'statushive_consensus_has_leader{job="statushive", instance="b"}', values: '1x6'}
    alert_rule_test:
      - alertname: StatusHiveNodeWithoutLeader
        eval_time: 4m
        exp_alerts:
          - exp_labels: {instance: a, job: statushive, severity: warning}
            exp_annotations:
              summary: "a does not reach the leader"
              description: "Other nodes know of a leader. Look at the network between this node and the others."
  - name: StatusHiveLeaderChangesOften
    interval: 1m
    input_series:
      - {series: 'statushive_consensus_term{job="statushive", instance="a"}', values: '1x2 2x2 3x2 4x2 5x6'}
      - {series: 'statushive_consensus_term{job="statushive", instance="b"}', values: '1x2 2x2 3x2 4x9'}
    alert_rule_test:
      - alertname: StatusHiveLeaderChangesOften
        eval_time: 15m
        exp_alerts:
          - exp_labels: {instance: a, job: statushive, severity: warning}
            exp_annotations:
              summary: "4 elections within 15 minutes"
              description: "Leaders do not hold: the network between the nodes loses messages, or a node stands still for longer than the election time-out."
  - name: StatusHiveScheduleLag
    interval: 1m
    input_series:
      - {series: 'statushive_schedule_lag_seconds_bucket{job="statushive", instance="a", le="0.25"}', values: '0+98x40'}
      - {series: 'statushive_schedule_lag_seconds_bucket{job="statushive", instance="a", le="1"}', values: '0+98x40'}
      - {series: 'statushive_schedule_lag_seconds_bucket{job="statushive", instance="a", le="10"}', values: '0+100x40'}
      - {series: 'statushive_schedule_lag_seconds_bucket{job="statushive", instance="a", le="+Inf"}', values: '0+100x40'}
      - {series: 'statushive_schedule_lag_seconds_bucket{job="statushive", instance="b", le="0.25"}', values: '0+1000x40'}
      - {series: 'statushive_schedule_lag_seconds_bucket{job="statushive", instance="b", le="1"}', values: '0+1000x40'}
      - {series: 'statushive_schedule_lag_seconds_bucket{job="statushive", instance="b", le="10"}', values: '0+1001x40'}
      - {series: 'statushive_schedule_lag_seconds_bucket{job="statushive", instance="b", le="+Inf"}', values: '0+1001x40'}
    alert_rule_test:
      - alertname: StatusHiveScheduleLag
        eval_time: 20m
        exp_alerts:
          - exp_labels: {instance: a, severity: warning}
            exp_annotations:
              summary: "a starts checks late"
              description: "One check in a hundred starts more than 5.5s after it was due. The node has more monitors than its CPU or its network can serve."
  - name: StatusHiveSlotsMissed
    interval: 1m
    input_series:
      - {series: 'statushive_slots_missed_total{job="statushive", instance="a"}', values: '0+2x20'}
      - {series: 'statushive_slots_missed_total{job="statushive", instance="b"}', values: '0+1x20'}
    alert_rule_test:
      - alertname: StatusHiveSlotsMissed
        eval_time: 10m
        exp_alerts:
          - exp_labels: {instance: a, job: statushive, severity: warning}
            exp_annotations:
              summary: "a missed 20 checks"
              description: "Checks that were due did not start in time within the last 10 minutes: the machine slept or was overloaded, or its clock jumped."
  - name: StatusHiveHeartbeatsShed
    interval: 1m
    input_series:
      - {series: 'statushive_heartbeats_shed_total{job="statushive", instance="a"}', values: '0x8 16x5'}
      - {series: 'statushive_heartbeats_shed_total{job="statushive", instance="b"}', values: '16x20'}
    alert_rule_test:
      - alertname: StatusHiveHeartbeatsShed
        eval_time: 10m
        exp_alerts:
          - exp_labels: {instance: a, job: statushive, severity: critical}
            exp_annotations:
              summary: "a lost 16 heartbeats"
              description: "Results of checks were not recorded, because the disk is full or too slow."
  - name: StatusHiveOwnTrouble
    interval: 1m
    input_series:
      - {series: 'statushive_checks_total{job="statushive", instance="a", type="http", result="up"}', values: '0+90x40'}
      - {series: 'statushive_checks_total{job="statushive", instance="a", type="http", result="down"}', values: '0+0x40'}
      - {series: 'statushive_checks_total{job="statushive", instance="a", type="http", result="no_data"}', values: '0+10x40'}
      - {series: 'statushive_checks_total{job="statushive", instance="b", type="http", result="up"}', values: '0+96x40'}
      - {series: 'statushive_checks_total{job="statushive", instance="b", type="http", result="down"}', values: '0+0x40'}
      - {series: 'statushive_checks_total{job="statushive", instance="b", type="http", result="no_data"}', values: '0+4x40'}
    alert_rule_test:
      - alertname: StatusHiveOwnTrouble
        eval_time: 25m
        exp_alerts:
          - exp_labels: {instance: a, severity: warning}
            exp_annotations:
              summary: "a: 10% of the checks have no data"
              description: "The node itself could not check: it is overloaded or has no network. statushive_check_failures_total says why."
  - name: StatusHiveMostChecksFail
    interval: 1m
    input_series:
      - {series: 'statushive_checks_total{job="statushive", instance="a", type="http", result="up"}', values: '0+40x40'}
      - {series: 'statushive_checks_total{job="statushive", instance="a", type="http", result="down"}', values: '0+60x40'}
      - {series: 'statushive_checks_total{job="statushive", instance="a", type="http", result="no_data"}', values: '0+0x40'}
      - {series: 'statushive_checks_total{job="statushive", instance="b", type="http", result="up"}', values: '0+50x40'}
      - {series: 'statushive_checks_total{job="statushive", instance="b", type="http", result="down"}', values: '0+50x40'}
      - {series: 'statushive_checks_total{job="statushive", instance="b", type="http", result="no_data"}', values: '0+0x40'}
    alert_rule_test:
      - alertname: StatusHiveMostChecksFail
        eval_time: 15m
        exp_alerts:
          - exp_labels: {instance: a, severity: warning}
            exp_annotations:
              summary: "a: 60% of the checks find their target down"
              description: "When most targets fail at once, the cause is often near: this node's network or its name servers."
  - name: StatusHiveClockSteps
    interval: 1m
    input_series:
      - {series: 'statushive_clock_steps_total{job="statushive", instance="a"}', values: '0x20 6x40'}
      - {series: 'statushive_clock_steps_total{job="statushive", instance="b"}', values: '0x20 5x40'}
    alert_rule_test:
      - alertname: StatusHiveClockSteps
        eval_time: 60m
        exp_alerts:
          - exp_labels: {instance: a, job: statushive, severity: warning}
            exp_annotations:
              summary: "The clock of a jumps"
              description: "The wall clock was set several times within an hour. Let one time service keep it."
  - name: StatusHiveQueueNearBound
    interval: 1m
    input_series:
      - {series: 'statushive_queue_items{job="statushive", instance="a", queue="journal"}', values: '90x10'}
      - {series: 'statushive_queue_items_max{job="statushive", instance="a", queue="journal"}', values: '100x10'}
      - {series: 'statushive_queue_items{job="statushive", instance="a", queue="commands"}', values: '80x10'}
      - {series: 'statushive_queue_items_max{job="statushive", instance="a", queue="commands"}', values: '100x10'}
      - {series: 'statushive_queue_items{job="statushive", instance="b", queue="passwords"}', values: '5x10'}
      - {series: 'statushive_queue_items_max{job="statushive", instance="b", queue="passwords"}', values: '0x10'}
    alert_rule_test:
      - alertname: StatusHiveQueueNearBound
        eval_time: 6m
        exp_alerts:
          - exp_labels: {instance: a, job: statushive, queue: journal, severity: warning}
            exp_annotations:
              summary: "a: the queue journal is 90% full"
              description: "What comes when it is full is refused. The HELP text of statushive_queue_items says what waits there."
  - name: StatusHiveQueueRefuses
    interval: 1m
    input_series:
      - {series: 'statushive_queue_refusals_total{job="statushive", instance="a", queue="proposals"}', values: '0+60x20'}
      - {series: 'statushive_queue_refusals_total{job="statushive", instance="b", queue="proposals"}', values: '0x5 7x15'}
    alert_rule_test:
      - alertname: StatusHiveQueueRefuses
        eval_time: 12m
        exp_alerts:
          - exp_labels: {instance: a, job: statushive, queue: proposals, severity: warning}
            exp_annotations:
              summary: "a: the queue proposals refuses 1 items a second"
              description: "The node has had more to do than it can for five minutes."
  - name: StatusHiveConnectionsNearBound
    interval: 1m
    input_series:
      - {series: 'statushive_http_connections{job="statushive", instance="a"}', values: '900x10'}
      - {series: 'statushive_http_connections_max{job="statushive", instance="a"}', values: '1000x10'}
      - {series: 'statushive_http_connections{job="statushive", instance="b"}', values: '800x10'}
      - {series: 'statushive_http_connections_max{job="statushive", instance="b"}', values: '1000x10'}
    alert_rule_test:
      - alertname: StatusHiveConnectionsNearBound
        eval_time: 6m
        exp_alerts:
          - exp_labels: {instance: a, job: statushive, severity: warning}
            exp_annotations:
              summary: "a has 90% of the HTTP connections that it takes"
              description: "Beyond the bound new connections are closed unanswered. The bound follows the process's limit of file descriptors."
  - name: StatusHiveDescriptorsNearBound
    interval: 1m
    input_series:
      - {series: 'process_open_fds{job="statushive", instance="a"}', values: '900x10'}
      - {series: 'process_max_fds{job="statushive", instance="a"}', values: '1000x10'}
      - {series: 'process_open_fds{job="statushive", instance="b"}', values: '800x10'}
      - {series: 'process_max_fds{job="statushive", instance="b"}', values: '1000x10'}
      - {series: 'process_open_fds{job="other", instance="c"}', values: '900x10'}
      - {series: 'process_max_fds{job="other", instance="c"}', values: '1000x10'}
    alert_rule_test:
      - alertname: StatusHiveDescriptorsNearBound
        eval_time: 6m
        exp_alerts:
          - exp_labels: {instance: a, job: statushive, severity: warning}
            exp_annotations:
              summary: "a has 90% of its file descriptors open"
              description: "Without descriptors checks have no data and connections are refused. Raise LimitNOFILE."
  - name: StatusHiveApiErrors
    interval: 1m
    input_series:
      - {series: 'statushive_http_requests_total{job="statushive", instance="a", method="GET", route="/api/monitors", status="200"}', values: '0+90x20'}
      - {series: 'statushive_http_requests_total{job="statushive", instance="a", method="GET", route="/api/monitors", status="500"}', values: '0+10x20'}
      - {series: 'statushive_http_requests_total{job="statushive", instance="b", method="GET", route="/api/monitors", status="200"}', values: '0+95x20'}
      - {series: 'statushive_http_requests_total{job="statushive", instance="b", method="GET", route="/api/monitors", status="503"}', values: '0+5x20'}
      - {series: 'statushive_http_requests_total{job="statushive", instance="b", method="GET", route="/readyz", status="503"}', values: '0+50x20'}
      - {series: 'statushive_http_requests_total{job="statushive", instance="b", method="GET", route="/api/monitors", status="404"}', values: '0+50x20'}
    alert_rule_test:
      - alertname: StatusHiveApiErrors
        eval_time: 12m
        exp_alerts:
          - exp_labels: {instance: a, severity: critical}
            exp_annotations:
              summary: "a answers 10% of the requests with a 5xx status"
              description: "503 means no leader, a full queue or a full disk; the node's log has the details of each 500."
  - name: StatusHiveApiSlow
    interval: 1m
    input_series:
      - {series: 'statushive_http_request_duration_seconds_bucket{job="statushive", instance="a", method="GET", route="/api/monitors", le="0.25"}', values: '0+98x40'}
      - {series: 'statushive_http_request_duration_seconds_bucket{job="statushive", instance="a", method="GET", route="/api/monitors", le="1"}', values: '0+98x40'}
      - {series: 'statushive_http_request_duration_seconds_bucket{job="statushive", instance="a", method="GET", route="/api/monitors", le="10"}', values: '0+100x40'}
      - {series: 'statushive_http_request_duration_seconds_bucket{job="statushive", instance="a", method="GET", route="/api/monitors", le="+Inf"}', values: '0+100x40'}
      - {series: 'statushive_http_request_duration_seconds_bucket{job="statushive", instance="b", method="GET", route="/api/monitors", le="0.25"}', values: '0+1000x40'}
      - {series: 'statushive_http_request_duration_seconds_bucket{job="statushive", instance="b", method="GET", route="/api/monitors", le="1"}', values: '0+1000x40'}
      - {series: 'statushive_http_request_duration_seconds_bucket{job="statushive", instance="b", method="GET", route="/api/monitors", le="10"}', values: '0+1001x40'}
      - {series: 'statushive_http_request_duration_seconds_bucket{job="statushive", instance="b", method="GET", route="/api/monitors", le="+Inf"}', values: '0+1001x40'}
    alert_rule_test:
      - alertname: StatusHiveApiSlow
        eval_time: 20m
        exp_alerts:
          - exp_labels: {instance: a, severity: warning}
            exp_annotations:
              summary: "a takes 5.5s for one request in a hundred"
              description: "statushive_http_request_duration_seconds says which routes are slow."
  - name: StatusHiveFailedLogins
    interval: 1m
    input_series:
      - {series: 'statushive_login_failures_total{job="statushive", instance="a"}', values: '0+15x20'}
      - {series: 'statushive_login_failures_total{job="statushive", instance="b"}', values: '0+10x20'}
    alert_rule_test:
      - alertname: StatusHiveFailedLogins
        eval_time: 10m
        exp_alerts:
          - exp_labels: {instance: a, job: statushive, severity: warning}
            exp_annotations:
              summary: "150 failed logins at a within 10 minutes"
              description: "Somebody may be guessing passwords. Attempts are limited for each e-mail address and each source address."
  - name: StatusHiveDiskLow
    interval: 1m
    input_series:
      - {series: 'statushive_disk_free_bytes{job="statushive", instance="a"}', values: '536870912x10'}
      - {series: 'statushive_disk_reserve_bytes{job="statushive", instance="a"}', values: '268435456x10'}
      - {series: 'statushive_disk_free_bytes{job="statushive", instance="b"}', values: '1073741824x10'}
      - {series: 'statushive_disk_reserve_bytes{job="statushive", instance="b"}', values: '268435456x10'}
    alert_rule_test:
      - alertname: StatusHiveDiskLow
        eval_time: 6m
        exp_alerts:
          - exp_labels: {instance: a, job: statushive, severity: warning}
            exp_annotations:
              summary: "a has 512MiB of disk left"
              description: "Below the reserve (statushive_disk_reserve_bytes) heartbeats and changes are refused; below half of it the node ends."
  - name: StatusHiveDiskReserved
    interval: 1m
    input_series:
      - {series: 'statushive_disk_free_bytes{job="statushive", instance="a"}', values: '267386880x10'}
      - {series: 'statushive_disk_reserve_bytes{job="statushive", instance="a"}', values: '268435456x10'}
      - {series: 'statushive_disk_free_bytes{job="statushive", instance="b"}', values: '268435456x10'}
      - {series: 'statushive_disk_reserve_bytes{job="statushive", instance="b"}', values: '268435456x10'}
    alert_rule_test:
      - alertname: StatusHiveDiskReserved
        eval_time: 1m
        exp_alerts:
          - exp_labels: {instance: a, job: statushive, severity: critical}
            exp_annotations:
              summary: "The disk of a is full: heartbeats are lost"
              description: "255MiB are left, less than the reserve. Free some space; the node goes on by itself."
  - name: StatusHiveDiskFillsUp
    interval: 1m
    input_series:
      - {series: 'statushive_disk_free_bytes{job="statushive", instance="a"}', values: '21474836480-12582912x480'}
      - {series: 'statushive_disk_reserve_bytes{job="statushive", instance="a"}', values: '268435456x480'}
      - {series: 'statushive_disk_free_bytes{job="statushive", instance="b"}', values: '21474836480-1048576x480'}
      - {series: 'statushive_disk_reserve_bytes{job="statushive", instance="b"}', values: '268435456x480'}
    alert_rule_test:
      - alertname: StatusHiveDiskFillsUp
        eval_time: 8h
        exp_alerts:
          - exp_labels: {instance: a, job: statushive, severity: warning}
            exp_annotations:
              summary: "The disk of a will be full within a day"
              description: "As the last six hours went, less than the reserve will be left in 24 hours."
  - name: StatusHiveJournalWriteFailure
    interval: 1m
    input_series:
      - {series: 'statushive_journal_write_failures_total{job="statushive", instance="a"}', values: '0x8 1x5'}
      - {series: 'statushive_journal_write_failures_total{job="statushive", instance="b"}', values: '0x20'}
      - {series: 'statushive_database_background_errors_total{job="statushive", instance="b", database="control"}', values: '2x20'}
      - {series: 'statushive_database_background_errors_total{job="statushive", instance="c", database="control"}', values: '2x5 3x15'}
    alert_rule_test:
      - alertname: StatusHiveJournalWriteFailure
        eval_time: 10m
        exp_alerts:
          - exp_labels: {database: control, instance: c, job: statushive, severity: critical}
            exp_annotations:
              summary: "c cannot write to its disk"
              description: "A write failed for good. The node ends, and starts again when the disk is well; its log names the error."
          - exp_labels: {instance: a, job: statushive, severity: critical}
            exp_annotations:
              summary: "a cannot write to its disk"
              description: "A write failed for good. The node ends, and starts again when the disk is well; its log names the error."
  - name: StatusHiveSealBehind
    interval: 1m
    input_series:
      - {series: 'statushive_heartbeats_sealed_until_timestamp_seconds{job="statushive", instance="a"}', values: '3600x300'}
      - {series: 'statushive_heartbeats_sealed_until_timestamp_seconds{job="statushive", instance="b"}', values: '10800x300'}
    alert_rule_test:
      - alertname: StatusHiveSealBehind
        eval_time: 4h5m
        exp_alerts: []
      - alertname: StatusHiveSealBehind
        eval_time: 4h15m
        exp_alerts:
          - exp_labels: {instance: a, job: statushive, severity: warning}
            exp_annotations:
              summary: "a has not sealed its heartbeats for 3h 15m 0s"
              description: "Each hour is sealed two minutes after it is over. Until then it takes memory and journal, and a start takes longer."
  - name: StatusHiveHeartbeatsDamaged
    interval: 1m
    input_series:
      - {series: 'statushive_heartbeats_damaged_total{job="statushive", instance="a"}', values: '0x8 1x5'}
      - {series: 'statushive_heartbeats_damaged_total{job="statushive", instance="b"}', values: '4x20'}
      - {series: 'statushive_verification_damaged{job="statushive", instance="b"}', values: '0x20'}
      - {series: 'statushive_verification_damaged{job="statushive", instance="c"}', values: '2x20'}
    alert_rule_test:
      - alertname: StatusHiveHeartbeatsDamaged
        eval_time: 10m
        exp_alerts:
          - exp_labels: {instance: a, job: statushive, severity: warning}
            exp_annotations:
              summary: "a found damaged heartbeats on its disk"
              description: "They are passed over, and show as no data. The node's log names them; statushivectl doctor, on a stopped node, says what to do."
          - exp_labels: {instance: c, job: statushive, severity: warning}
            exp_annotations:
              summary: "c found damaged heartbeats on its disk"
              description: "They are passed over, and show as no data. The node's log names them; statushivectl doctor, on a stopped node, says what to do."
  - name: StatusHiveBackupFailed
    interval: 1m
    input_series:
      - {series: 'statushive_backups_total{job="statushive", instance="a", result="failed"}', values: '0x8 1x5'}
      - {series: 'statushive_backups_total{job="statushive", instance="b", result="failed"}', values: '3x20'}
      - {series: 'statushive_backups_total{job="statushive", instance="c", result="abandoned"}', values: '0x8 1x5'}
    alert_rule_test:
      - alertname: StatusHiveBackupFailed
        eval_time: 10m
        exp_alerts:
          - exp_labels: {instance: a, job: statushive, result: failed, severity: warning}
            exp_annotations:
              summary: "A backup of a failed"
              description: "What the client has of it is no backup. The node's log says why: mostly a damaged file, which statushivectl doctor, on a stopped node, examines."
  - name: StatusHiveDatabaseStalls
    interval: 1m
    input_series:
      - {series: 'statushive_database_write_stall_seconds_total{job="statushive", instance="a", database="control"}', values: '0+12x20'}
      - {series: 'statushive_database_write_stall_seconds_total{job="statushive", instance="b", database="control"}', values: '0+6x20'}
      - {series: 'statushive_database_write_stopped{job="statushive", instance="c", database="heartbeats"}', values: '1x20'}
      - {series: 'statushive_database_write_stopped{job="statushive", instance="d", database="heartbeats"}', values: '0x20'}
    alert_rule_test:
      - alertname: StatusHiveDatabaseStalls
        eval_time: 10m
        exp_alerts:
          - exp_labels: {database: control, instance: a, job: statushive, severity: warning}
            exp_annotations:
              summary: "a: writes to the database control wait"
              description: "Flushes or compactions do not keep up with what is written: the disk is too slow."
          - exp_labels: {database: heartbeats, instance: c, job: statushive, severity: warning}
            exp_annotations:
              summary: "c: writes to the database heartbeats wait"
              description: "Flushes or compactions do not keep up with what is written: the disk is too slow."
  - name: StatusHiveDiskSlow
    interval: 1m
    input_series:
      - {series: 'statushive_database_sync_duration_seconds_bucket{job="statushive", instance="a", database="control", le="0.1"}', values: '0+98x40'}
      - {series: 'statushive_database_sync_duration_seconds_bucket{job="statushive", instance="a", database="control", le="0.25"}', values: '0+98x40'}
      - {series: 'statushive_database_sync_duration_seconds_bucket{job="statushive", instance="a", database="control", le="0.5"}', values: '0+100x40'}
      - {series: 'statushive_database_sync_duration_seconds_bucket{job="statushive", instance="a", database="control", le="+Inf"}', values: '0+100x40'}
      - {series: 'statushive_database_sync_duration_seconds_bucket{job="statushive", instance="b", database="control", le="0.1"}', values: '0+1000x40'}
      - {series: 'statushive_database_sync_duration_seconds_bucket{job="statushive", instance="b", database="control", le="0.25"}', values: '0+1000x40'}
      - {series: 'statushive_database_sync_duration_seconds_bucket{job="statushive", instance="b", database="control", le="0.5"}', values: '0+1001x40'}
      - {series: 'statushive_database_sync_duration_seconds_bucket{job="statushive", instance="b", database="control", le="+Inf"}', values: '0+1001x40'}
    alert_rule_test:
      - alertname: StatusHiveDiskSlow
        eval_time: 20m
        exp_alerts:
          - exp_labels: {database: control, instance: a, severity: warning}
            exp_annotations:
              summary: "a: one sync in a hundred of the database control takes 375ms"
              description: "Every change waits for a sync of the disk (fsync)."
  - name: StatusHiveCommitSlow
    interval: 1m
    input_series:
      - {series: 'statushive_consensus_commit_duration_seconds_bucket{job="statushive", instance="a", le="0.25"}', values: '0+98x40'}
      - {series: 'statushive_consensus_commit_duration_seconds_bucket{job="statushive", instance="a", le="1"}', values: '0+98x40'}
      - {series: 'statushive_consensus_commit_duration_seconds_bucket{job="statushive", instance="a", le="10"}', values: '0+100x40'}
      - {series: 'statushive_consensus_commit_duration_seconds_bucket{job="statushive", instance="a", le="+Inf"}', values: '0+100x40'}
      - {series: 'statushive_consensus_commit_duration_seconds_bucket{job="statushive", instance="b", le="0.25"}', values: '0+1000x40'}
      - {series: 'statushive_consensus_commit_duration_seconds_bucket{job="statushive", instance="b", le="1"}', values: '0+1000x40'}
      - {series: 'statushive_consensus_commit_duration_seconds_bucket{job="statushive", instance="b", le="10"}', values: '0+1001x40'}
      - {series: 'statushive_consensus_commit_duration_seconds_bucket{job="statushive", instance="b", le="+Inf"}', values: '0+1001x40'}
    alert_rule_test:
      - alertname: StatusHiveCommitSlow
        eval_time: 20m
        exp_alerts:
          - exp_labels: {instance: a, severity: warning}
            exp_annotations:
              summary: "a: one change in a hundred takes 5.5s to commit"
              description: "The disks of the nodes or the network between them are slow."
  - name: StatusHiveStateBehind
    interval: 1m
    input_series:
      - {series: 'statushive_consensus_commit_index{job="statushive", instance="a"}', values: '5000x10'}
      - {series: 'statushive_consensus_applied_index{job="statushive", instance="a"}', values: '3000x10'}
      - {series: 'statushive_consensus_commit_index{job="statushive", instance="b"}', values: '5000x10'}
      - {series: 'statushive_consensus_applied_index{job="statushive", instance="b"}', values: '4000x10'}
    alert_rule_test:
      - alertname: StatusHiveStateBehind
        eval_time: 6m
        exp_alerts:
          - exp_labels: {instance: a, job: statushive, severity: warning}
            exp_annotations:
              summary: "The state of a is 2k log entries behind"
              description: "The node does not apply changes as fast as they are committed, and shows old values."
  - name: StatusHiveShardsWithoutOwner
    interval: 1m
    input_series:
      - {series: 'statushive_shards_without_owner{job="statushive", instance="a"}', values: '0x5'}
      - {series: 'statushive_shards_without_owner{job="statushive", instance="b"}', values: '0 3x4'}
      - {series: 'statushive_shards_without_owner{job="second", instance="c"}', values: '0 3 0 0 3'}
    alert_rule_test:
      - alertname: StatusHiveShardsWithoutOwner
        eval_time: 4m
        exp_alerts:
          - exp_labels: {job: statushive, severity: critical}
            exp_annotations:
              summary: "Nobody checks the monitors of 3 shards"
              description: "Their owner is gone, and no other node could take them. statushivectl cluster health says what to do."
  - name: StatusHiveNodeStalled
    interval: 1m
    input_series:
      - {series: 'statushive_stalled{job="statushive", instance="a", part="journal"}', values: '0 1x4'}
      - {series: 'statushive_stalled{job="statushive", instance="b", part="log"}', values: '0 1 0 0 1'}
    alert_rule_test:
      - alertname: StatusHiveNodeStalled
        eval_time: 4m
        exp_alerts:
          - exp_labels: {instance: a, job: statushive, part: journal, severity: critical}
            exp_annotations:
              summary: "a makes no progress: journal"
              description: "A part of the node stands still, most often because its disk hangs. Other nodes take its shards, if there are any."
  - name: StatusHiveNodeRunsTwice
    interval: 1m
    input_series:
      - {series: 'statushive_peer_duplicated{job="statushive", instance="a", peer="6f2a91c0"}', values: '0 1x4'}
      - {series: 'statushive_peer_duplicated{job="statushive", instance="a", peer="e40c55aa"}', values: '0 0 0 1 1'}
    alert_rule_test:
      - alertname: StatusHiveNodeRunsTwice
        eval_time: 4m
        exp_alerts:
          - exp_labels: {job: statushive, peer: 6f2a91c0, severity: warning}
            exp_annotations:
              summary: "The node 6f2a91c0 runs twice"
              description: "A copy of its data directory was started, and is refused. statushivectl cluster health says where it runs: stop it."
  - name: StatusHiveNodeRolledBack
    interval: 1m
    input_series:
      - {series: 'statushive_consensus_rollbacks_total{job="statushive", instance="a"}', values: '0 0 1x3'}
      - {series: 'statushive_consensus_rollbacks_total{job="second", instance="b"}', values: '1x5'}
    alert_rule_test:
      - alertname: StatusHiveNodeRolledBack
        eval_time: 4m
        exp_alerts:
          - exp_labels: {job: statushive, severity: warning}
            exp_annotations:
              summary: "A node lost data that it had confirmed"
              description: "The other nodes refill it, and the log of the former leader names it. Unless it was restored from a snapshot, its disk loses synced writes."
  - name: StatusHivePeerLost
    interval: 1m
    input_series:
      - {series: 'statushive_peer_up{job="statushive", instance="a", peer="6f2a91c0"}', values: '1 0x5'}
      - {series: 'statushive_peer_up{job="statushive", instance="a", peer="e40c55aa"}', values: '1 0 0 1 0 0'}
    alert_rule_test:
      - alertname: StatusHivePeerLost
        eval_time: 4m
        exp_alerts:
          - exp_labels: {instance: a, job: statushive, peer: 6f2a91c0, severity: warning}
            exp_annotations:
              summary: "a does not reach the node 6f2a91c0"
              description: "If only some nodes say so, look at the network between them; if all do, start the node again or remove it: statushivectl member list."
  - name: StatusHiveLeaseMissing
    interval: 1m
    input_series:
      - {series: 'statushive_lease_held{job="statushive", instance="a"}', values: '1 0x5'}
      - {series: 'statushive_lease_held{job="statushive", instance="b"}', values: '1 0 1 0 0'}
    alert_rule_test:
      - alertname: StatusHiveLeaseMissing
        eval_time: 4m
        exp_alerts:
          - exp_labels: {instance: a, job: statushive, severity: warning}
            exp_annotations:
              summary: "a changes no monitor's state"
              description: "The leader has not agreed for two minutes that this node owns its shards. It goes on checking; what it found takes effect when it reaches the leader."
  - name: StatusHiveCopiesIncomplete
    interval: 1m
    input_series:
      - {series: 'statushive_shards_out_of_sync{job="statushive", instance="a"}', values: '0 2x40'}
      - {series: 'statushive_shards_out_of_sync{job="statushive", instance="b"}', values: '2x20 0 2x20'}
    alert_rule_test:
      - alertname: StatusHiveCopiesIncomplete
        eval_time: 35m
        exp_alerts:
          - exp_labels: {instance: a, job: statushive, severity: warning}
            exp_annotations:
              summary: "2 shards of a have too few complete copies"
              description: "Another node lacks some of their heartbeats and does not catch up. Until it does, the loss of this node loses them."
  - name: StatusHiveReplicationLag
    interval: 1m
    input_series:
      - {series: 'statushive_replication_lag_seconds{job="statushive", instance="a"}', values: '45x10'}
      - {series: 'statushive_replication_lag_seconds{job="statushive", instance="b"}', values: '30x10'}
    alert_rule_test:
      - alertname: StatusHiveReplicationLag
        eval_time: 6m
        exp_alerts:
          - exp_labels: {instance: a, job: statushive, severity: warning}
            exp_annotations:
              summary: "Copies of a's heartbeats are 45s behind"
              description: "A node that keeps copies is slow, or the network to it is. If this node is lost now, so are these heartbeats."
  - name: StatusHiveIncompleteTakeover
    interval: 1m
    input_series:
      - {series: 'statushive_shard_takeovers_total{job="statushive", instance="a", outcome="incomplete"}', values: '0x5 15x15'}
      - {series: 'statushive_shard_takeovers_total{job="statushive", instance="a", outcome="complete"}', values: '0x5 15x15'}
      - {series: 'statushive_shard_takeovers_total{job="statushive", instance="b", outcome="incomplete"}', values: '3x20'}
    alert_rule_test:
      - alertname: StatusHiveIncompleteTakeover
        eval_time: 15m
        exp_alerts:
          - exp_labels: {instance: a, job: statushive, outcome: incomplete, severity: warning}
            exp_annotations:
              summary: "15 shards went to nodes that lack some of their heartbeats"
              description: "Their owner was lost together with the complete copies. The missing heartbeats come back with one of these nodes, if it comes back with its disk."
  - name: StatusHiveFencedForLong
    interval: 1m
    input_series:
      - {series: 'statushive_transitions_total{job="statushive", instance="a", outcome="fenced"}', values: '0+12x20'}
      - {series: 'statushive_transitions_total{job="statushive", instance="b", outcome="fenced"}', values: '0+5x20'}
      - {series: 'statushive_transitions_total{job="statushive", instance="b", outcome="committed"}', values: '0+500x20'}
      - {series: 'statushive_replication_received_entries_total{job="statushive", instance="c", outcome="fenced"}', values: '0+60x20'}
      - {series: 'statushive_replication_received_entries_total{job="statushive", instance="d", outcome="fenced"}', values: '0 600x20'}
    alert_rule_test:
      - alertname: StatusHiveFencedForLong
        eval_time: 18m
        exp_alerts:
          - exp_labels: {instance: a, job: statushive, outcome: fenced, severity: warning}
            exp_annotations:
              summary: "a refuses or is refused work for shards that changed their owner"
              description: "That is ordinary for seconds after a change of owner. For longer, a node does not hear that it lost a shard: look at its log."
          - exp_labels: {instance: c, job: statushive, outcome: fenced, severity: warning}
            exp_annotations:
              summary: "c refuses or is refused work for shards that changed their owner"
              description: "That is ordinary for seconds after a change of owner. For longer, a node does not hear that it lost a shard: look at its log."
  - name: StatusHiveCertificateExpires
    interval: 1m
    input_series:
      - {series: 'statushive_certificate_expiry_timestamp_seconds{job="statushive", instance="a"}', values: '1000000x20'}
      - {series: 'statushive_certificate_expiry_timestamp_seconds{job="statushive", instance="b"}', values: '1300000x20'}
    alert_rule_test:
      - alertname: StatusHiveCertificateExpires
        eval_time: 20m
        exp_alerts:
          - exp_labels: {instance: a, job: statushive, severity: warning}
            exp_annotations:
              summary: "The certificate of a expires in 11d 13h 26m 40s"
              description: "Nodes renew theirs by themselves a month before; this one fails to. Afterwards no other node talks to it. Its log says why."
  - name: StatusHiveNotificationsSlow
    interval: 1m
    input_series:
      - {series: 'statushive_notifications_delivery_seconds_bucket{job="a", le="60"}', values: '0+8x10'}
      - {series: 'statushive_notifications_delivery_seconds_bucket{job="a", le="300"}', values: '0+10x10'}
      - {series: 'statushive_notifications_delivery_seconds_bucket{job="a", le="+Inf"}', values: '0+10x10'}
      - {series: 'statushive_notifications_delivery_seconds_bucket{job="b", le="60"}', values: '0+10x10'}
      - {series: 'statushive_notifications_delivery_seconds_bucket{job="b", le="300"}', values: '0+10x10'}
      - {series: 'statushive_notifications_delivery_seconds_bucket{job="b", le="+Inf"}', values: '0+10x10'}
    alert_rule_test:
      - alertname: StatusHiveNotificationsSlow
        eval_time: 10m
        exp_alerts:
          - exp_labels: {job: a, severity: warning}
            exp_annotations:
              summary: "One notification in ten takes over a minute"
              description: "`statushivectl notification list` shows which provider was slow."
  - name: StatusHiveNotificationsWait
    interval: 1m
    input_series:
      - {series: 'statushive_notifications_oldest_waiting_seconds{job="a"}', values: '301x10'}
      - {series: 'statushive_notifications_oldest_waiting_seconds{job="b"}', values: '300x10'}
    alert_rule_test:
      - alertname: StatusHiveNotificationsWait
        eval_time: 10m
        exp_alerts:
          - exp_labels: {job: a, severity: critical}
            exp_annotations:
              summary: "A notification has waited for over five minutes"
              description: "`statushivectl notification list --state waiting` shows why."
  - name: StatusHiveChannelBroken
    interval: 1m
    input_series:
      - {series: 'statushive_notifications_channels_broken{job="a"}', values: '1x10'}
      - {series: 'statushive_notifications_channels_broken{job="b"}', values: '0x10'}
    alert_rule_test:
      - alertname: StatusHiveChannelBroken
        eval_time: 10m
        exp_alerts:
          - exp_labels: {job: a, severity: critical}
            exp_annotations:
              summary: "A channel is broken, and its messages are held"
              description: "`statushivectl channel list` shows why. A change or a successful test ends it."
