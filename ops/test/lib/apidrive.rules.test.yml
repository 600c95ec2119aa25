# Each alert fires when it should and stays quiet when it should not: promtool test rules apidrive.rules.test.yml
# Run by ops/test/prometheus.

rule_files:
  - ../../prometheus/apidrive.rules.yml

evaluation_interval: 1m

tests:
  - name: a node that does not answer
    interval: 1m
    input_series:
      - series: up{job="apidrive", instance="a", node="a"}
        values: 1x5 0x10
      - series: up{job="other", instance="b", node="b"}
        values: 0x15
    alert_rule_test:
      - {eval_time: 5m, alertname: ApiDriveDown}
      - eval_time: 9m
        alertname: ApiDriveDown
        exp_alerts:
          - exp_labels: {job: apidrive, instance: a, node: a, severity: page}
            exp_annotations:
              runbook: /docs/operate/alerts.html#apidrivedown
              summary: a does not answer /metrics
              action: "Is the process running? GET /health/live, then the log (journalctl -u apidrive)."

  - name: a node whose database does not answer in a quiet hour
    interval: 1m
    input_series:
      - series: apidrive_ready{job="apidrive", instance="a", node="a"}
        values: 1x5 0x10
      - series: apidrive_ready{job="apidrive", instance="b", node="b"}
        values: 1x3 0x1 1x10
    alert_rule_test:
      - {eval_time: 6m, alertname: ApiDriveNotReady}
      - eval_time: 8m
        alertname: ApiDriveNotReady
        exp_alerts:
          - exp_labels: {job: apidrive, node: a, severity: page}
            exp_annotations:
              runbook: /docs/operate/alerts.html#apidrivenotready
              summary: a cannot store or serve files
              action: "GET /health/ready says what is missing. Usually PostgreSQL is down or not responding: check its service and log."

  - name: a directory without standbys
    interval: 1m
    input_series:
      - series: apidrive_directory_synchronous{job="apidrive", instance="a", node="a"}
        values: 0x20
      - series: apidrive_directory_copies{job="apidrive", instance="a", node="a"}
        values: 1x20
    alert_rule_test:
      - {eval_time: 15m, alertname: ApiDriveCommitsNotSynchronous}

  - name: standbys that no commit waits for
    interval: 1m
    input_series:
      - series: apidrive_directory_synchronous{job="apidrive", instance="a", node="a"}
        values: 0x20
      - series: apidrive_directory_copies{job="apidrive", instance="a", node="a"}
        values: 3x20
    alert_rule_test:
      - eval_time: 10m
        alertname: ApiDriveCommitsNotSynchronous
        exp_alerts:
          - exp_labels: {job: apidrive, severity: page}
            exp_annotations:
              runbook: /docs/operate/alerts.html#apidrivecommitsnotsynchronous
              summary: The directory confirms changes before a standby has them
              action: "A failover can lose confirmed changes. Set synchronous_standby_names, or synchronous_mode_strict in Patroni."

  - name: a cluster that gives up synchronous commits when its standbys fail
    interval: 1m
    input_series:
      - series: apidrive_directory_synchronous{job="apidrive", instance="a", node="a"}
        values: 1x10 0x10
      - series: apidrive_directory_copies{job="apidrive", instance="a", node="a"}
        values: 3x10 1x10
    alert_rule_test:
      - {eval_time: 10m, alertname: ApiDriveCommitsNotSynchronous}
      - eval_time: 18m
        alertname: ApiDriveCommitsNotSynchronous
        exp_alerts:
          - exp_labels: {job: apidrive, severity: page}
            exp_annotations:
              runbook: /docs/operate/alerts.html#apidrivecommitsnotsynchronous
              summary: The directory confirms changes before a standby has them
              action: "A failover can lose confirmed changes. Set synchronous_standby_names, or synchronous_mode_strict in Patroni."

  - name: a single node, which may never fail
    interval: 1m
    input_series:
      - series: apidrive_machines_may_fail{job="apidrive", instance="a", node="a"}
        values: 0x60
    alert_rule_test:
      - {eval_time: 50m, alertname: ApiDriveNoMachineMayFail}

  - name: the primary fails three times, and one of three machines stays away
    interval: 1m
    input_series:
      - series: apidrive_machines_may_fail{job="apidrive", instance="a", node="a"}
        values: 1x10 0x50
      - series: apidrive_directory_failovers{job="apidrive", instance="a", node="a"}
        values: 1x10 3x50
    alert_rule_test:
      - {eval_time: 5m, alertname: ApiDriveRepeatedFailovers}
      - {eval_time: 30m, alertname: ApiDriveNoMachineMayFail}
      - eval_time: 50m
        alertname: ApiDriveNoMachineMayFail
        exp_alerts:
          - exp_labels: {job: apidrive, severity: ticket}
            exp_annotations:
              runbook: /docs/operate/alerts.html#apidrivenomachinemayfail
              summary: The loss of one more machine can stop the drive
              action: "The overview of the admin page, or 'apidrive status', says why and what to do."
      - eval_time: 15m
        alertname: ApiDriveRepeatedFailovers
        exp_alerts:
          - exp_labels: {job: apidrive, severity: ticket}
            exp_annotations:
              runbook: /docs/operate/alerts.html#apidriverepeatedfailovers
              summary: The primary of the directory has failed 3 times in 24 hours
              action: "The view Servers of the admin page lists the failovers. Check the logs, disks and network of those servers."

  - name: a large node gets its second node, which takes hours to fill
    interval: 1m
    input_series:
      - series: apidrive_peers{job="apidrive", instance="a", node="a", observed="alive"}
        values: 2x120
      - series: apidrive_copies_chunks{job="apidrive", instance="a", node="a", wanted="3", known="1"}
        values: 2000000-3000x120
      - series: apidrive_healed_copies_total{job="apidrive", instance="a", node="a"}
        values: 0+3000x120
      - series: apidrive_store_seconds_count{job="apidrive", instance="a", node="a"}
        values: 0x120
    alert_rule_test:
      - {eval_time: 20m, alertname: ApiDriveOneCopyLeft}
      - {eval_time: 110m, alertname: ApiDriveOneCopyLeft}

  - name: the second node is lost, and chunks with one copy expire one after the other
    interval: 1m
    input_series:
      - series: apidrive_peers{job="apidrive", instance="a", node="a", observed="alive"}
        values: 1x60
      - series: apidrive_peers{job="apidrive", instance="a", node="a", observed="dead"}
        values: 1x60
      - series: apidrive_copies_chunks{job="apidrive", instance="a", node="a", wanted="3", known="1"}
        values: 5000-10x60
      - series: apidrive_healed_copies_total{job="apidrive", instance="a", node="a"}
        values: 70x60
      - series: apidrive_store_seconds_count{job="apidrive", instance="a", node="a"}
        values: 0x60
    alert_rule_test:
      - eval_time: 30m
        alertname: ApiDriveOneCopyLeft
        exp_alerts:
          - exp_labels: {job: apidrive, node: a, severity: page}
            exp_annotations:
              runbook: /docs/operate/alerts.html#apidriveonecopyleft
              summary: 4700 chunks have only one copy left, according to a
              action: "Do not stop any server listed in apidrive_risk_chunks, and restart those that are down. The others heal what they can."

  - name: a node without a name in prometheus.yml
    interval: 1m
    input_series:
      - series: up{job="apidrive", instance="a"}
        values: 1x10
    alert_rule_test:
      - eval_time: 8m
        alertname: ApiDriveNodeUnnamed
        exp_alerts:
          - exp_labels: {job: apidrive, instance: a, severity: ticket}
            exp_annotations:
              runbook: /docs/operate/alerts.html#apidrivenodeunnamed
              summary: a has no node label, so its alerts are mixed with those of other nodes
              action: "Add the label in prometheus.yml, as ops/prometheus/prometheus.yml does."

  - name: errors among successful answers
    interval: 1m
    input_series:
      - series: apidrive_http_requests_seconds_count{job="apidrive", instance="a", node="a", method="PUT", status="200"}
        values: 0+600x30
      - series: apidrive_http_requests_seconds_count{job="apidrive", instance="a", node="a", method="PUT", status="500"}
        values: 0x10 1+1x20
      - series: apidrive_http_requests_seconds_count{job="apidrive", instance="a", node="a", method="PUT", status="503"}
        values: 0x10 60+60x20
      - series: apidrive_http_requests_seconds_count{job="apidrive", instance="b", node="b", method="PUT", status="200"}
        values: 0+600x30
      - series: apidrive_http_requests_seconds_count{job="apidrive", instance="b", node="b", method="PUT", status="503"}
        values: 0+6x30
    promql_expr_test:
      - expr: apidrive:requests:rate5m
        eval_time: 10m
        exp_samples:
          - {labels: 'apidrive:requests:rate5m{job="apidrive", instance="a", node="a"}', value: 10}
          - {labels: 'apidrive:requests:rate5m{job="apidrive", instance="b", node="b"}', value: 10.1}
    alert_rule_test:
      - {eval_time: 10m, alertname: ApiDriveInternalErrors}
      - {eval_time: 10m, alertname: ApiDriveRefusing}
      - eval_time: 25m
        alertname: ApiDriveInternalErrors
        exp_alerts:
          - exp_labels: {job: apidrive, instance: a, node: a, severity: page}
            exp_annotations:
              runbook: /docs/operate/alerts.html#apidriveinternalerrors
              summary: a has answered 500 for five minutes
              action: Search the log for the instance id of an answer to find its stack trace.
      - eval_time: 25m
        alertname: ApiDriveRefusing
        exp_alerts:
          - exp_labels: {job: apidrive, instance: a, node: a, severity: page}
            exp_annotations:
              runbook: /docs/operate/alerts.html#apidriverefusing
              summary: a answers 503 to 9.077% of its requests
              action: "A queue is full or the database is down: GET /health/ready shows which. Then check PostgreSQL's log and disks."

  - name: slots that run out
    interval: 1m
    input_series:
      - series: apidrive_slots_offered{job="apidrive", instance="full", node="full"}
        values: 1000x600
      - series: apidrive_slots_used{job="apidrive", instance="full", node="full"}
        values: 1000x600
      - series: apidrive_slots_offered{job="apidrive", instance="filling", node="filling"}
        values: 100000x600
      - series: apidrive_slots_used{job="apidrive", instance="filling", node="filling"}
        values: 60000+10x600
      - series: apidrive_slots_offered{job="apidrive", instance="roomy", node="roomy"}
        values: 100000x600
      - series: apidrive_slots_used{job="apidrive", instance="roomy", node="roomy"}
        values: 60000x600
      - series: apidrive_slots_offered{job="apidrive", instance="offers-none"}
        values: 0x600
    alert_rule_test:
      - eval_time: 9h
        alertname: ApiDriveSlotsFullSoon
        exp_alerts:
          - exp_labels: {job: apidrive, node: full, severity: ticket}
            exp_annotations:
              runbook: /docs/operate/alerts.html#apidriveslotsfullsoon
              summary: full will have no free slot within four days, at the pace of the last six hours
              action: Raise APIDRIVE_SLOTS if the disk has room, or add nodes until there are more nodes than copies.
          - exp_labels: {job: apidrive, node: filling, severity: ticket}
            exp_annotations:
              runbook: /docs/operate/alerts.html#apidriveslotsfullsoon
              summary: filling will have no free slot within four days, at the pace of the last six hours
              action: Raise APIDRIVE_SLOTS if the disk has room, or add nodes until there are more nodes than copies.

  - name: damaged bytes
    interval: 1m
    input_series:
      - series: apidrive_chunks_damaged_total{job="apidrive", instance="a", node="a"}
        values: 0x10 1x100
      - series: apidrive_chunks_damaged_total{job="apidrive", instance="b", node="b"}
        values: 3x110
    alert_rule_test:
      - {eval_time: 9m, alertname: ApiDriveChunksDamaged}
      - {eval_time: 90m, alertname: ApiDriveChunksDamaged}
      - eval_time: 20m
        alertname: ApiDriveChunksDamaged
        exp_alerts:
          - exp_labels: {job: apidrive, instance: a, node: a, severity: page}
            exp_annotations:
              runbook: /docs/operate/alerts.html#apidrivechunksdamaged
              summary: a found bytes that do not match their digest
              action: Suspect the disk or memory under PostgreSQL (dmesg, SMART, data checksums). Storing a chunk again repairs it.

  - name: queues that stay long, and one that was long for a moment
    interval: 1m
    input_series:
      - series: apidrive_store_queue{job="apidrive", instance="a", node="a"}
        values: 0x5 300x20
      - series: apidrive_store_queue{job="apidrive", instance="b", node="b"}
        values: 0x5 300x2 0x18
      - series: apidrive_retrieve_queue{job="apidrive", instance="a", node="a"}
        values: 0x5 100x20
    alert_rule_test:
      - {eval_time: 7m, alertname: ApiDriveStoreQueueLong}
      - {eval_time: 7m, alertname: ApiDriveRetrieveQueueLong}
      - eval_time: 15m
        alertname: ApiDriveStoreQueueLong
        exp_alerts:
          - exp_labels: {job: apidrive, instance: a, node: a, severity: ticket}
            exp_annotations:
              runbook: /docs/operate/alerts.html#apidrivestorequeuelong
              summary: 300 or more chunks have been waiting to be stored at a for five minutes
              action: "PostgreSQL writes more slowly than clients send: check its disk. At 1,024 waiting chunks, stores are refused."
      - eval_time: 15m
        alertname: ApiDriveRetrieveQueueLong
        exp_alerts:
          - exp_labels: {job: apidrive, instance: a, node: a, severity: ticket}
            exp_annotations:
              runbook: /docs/operate/alerts.html#apidriveretrievequeuelong
              summary: 100 or more retrievals have been waiting for the database at a for five minutes
              action: "Give PostgreSQL more memory, or raise APIDRIVE_CACHE_BYTES. Beyond 256, retrievals are refused."

  - name: slow stores and retrievals, a quick node, and one that is idle
    interval: 1m
    input_series:
      - series: apidrive_store_seconds_sum{job="apidrive", instance="slow", node="slow"}
        values: 0+120x40
      - series: apidrive_store_seconds_count{job="apidrive", instance="slow", node="slow"}
        values: 0+60x40
      - series: apidrive_store_seconds_sum{job="apidrive", instance="quick", node="quick"}
        values: 0+0.6x40
      - series: apidrive_store_seconds_count{job="apidrive", instance="quick", node="quick"}
        values: 0+60x40
      - series: apidrive_store_seconds_sum{job="apidrive", instance="idle", node="idle"}
        values: 500x40
      - series: apidrive_store_seconds_count{job="apidrive", instance="idle", node="idle"}
        values: 10x40
      - series: apidrive_retrieve_seconds_sum{job="apidrive", instance="slow", node="slow"}
        values: 0+60x40
      - series: apidrive_retrieve_seconds_count{job="apidrive", instance="slow", node="slow"}
        values: 0+60x40
    alert_rule_test:
      - eval_time: 30m
        alertname: ApiDriveStoresSlow
        exp_alerts:
          - exp_labels: {job: apidrive, instance: slow, node: slow, severity: ticket}
            exp_annotations:
              runbook: /docs/operate/alerts.html#apidrivestoresslow
              summary: A store at slow takes 2s on average
              action: "Writes are waiting for flushes: check PostgreSQL's disk and checkpoints (ops/postgresql/apidrive.conf)."
      - eval_time: 30m
        alertname: ApiDriveRetrievalsSlow
        exp_alerts:
          - exp_labels: {job: apidrive, instance: slow, node: slow, severity: ticket}
            exp_annotations:
              runbook: /docs/operate/alerts.html#apidriveretrievalsslow
              summary: A retrieval at slow takes 1s on average
              action: "PostgreSQL reads from a busy disk: give it more memory, or raise APIDRIVE_CACHE_BYTES."

  - name: a job that always fails, and one that sometimes fails
    interval: 1m
    input_series:
      - series: apidrive_job_failures_total{job="apidrive", instance="a", node="a", exported_job="expiry"}
        values: 0+1x60
      - series: apidrive_job_steps_total{job="apidrive", instance="a", node="a", exported_job="expiry"}
        values: 7x60
      - series: apidrive_job_failures_total{job="apidrive", instance="a", node="a", exported_job="quota"}
        values: 0+1x60
      - series: apidrive_job_steps_total{job="apidrive", instance="a", node="a", exported_job="quota"}
        values: 0+5x60
    alert_rule_test:
      - eval_time: 50m
        alertname: ApiDriveJobFailing
        exp_alerts:
          - exp_labels: {job: apidrive, instance: a, node: a, exported_job: expiry, severity: page}
            exp_annotations:
              runbook: /docs/operate/alerts.html#apidrivejobfailing
              summary: Every step of job expiry at a has failed for half an hour
              action: The log names the cause. While the expiry job fails, expired chunks keep their slots and no new partition is made.

  - name: a heap that is nearly full, and one without a limit
    interval: 1m
    input_series:
      - series: jvm_memory_used_bytes{job="apidrive", instance="a", node="a", area="heap", id="G1 Old Gen"}
        values: 950x40
      - series: jvm_memory_max_bytes{job="apidrive", instance="a", node="a", area="heap", id="G1 Old Gen"}
        values: 1000x40
      - series: jvm_memory_used_bytes{job="apidrive", instance="b", node="b", area="heap", id="G1 Old Gen"}
        values: 950x40
      - series: jvm_memory_max_bytes{job="apidrive", instance="b", node="b", area="heap", id="G1 Old Gen"}
        values: -1x40
    alert_rule_test:
      - eval_time: 30m
        alertname: ApiDriveHeapFull
        exp_alerts:
          - exp_labels: {job: apidrive, instance: a, node: a, severity: ticket}
            exp_annotations:
              runbook: /docs/operate/alerts.html#apidriveheapfull
              summary: a uses 95% of its heap
              action: Raise -Xmx, or lower APIDRIVE_CACHE_BYTES.

  - name: chunks with only one copy, and chunks with no reachable copy
    interval: 1m
    input_series:
      - series: apidrive_peers{job="apidrive", instance="a", node="a", observed="alive"}
        values: 1x40
      - series: apidrive_peers{job="apidrive", instance="a", node="a", observed="dead"}
        values: 2x40
      - series: apidrive_copies_chunks{job="apidrive", instance="a", node="a", wanted="3", known="1"}
        values: 0x9 70x30
      - series: apidrive_copies_chunks{job="apidrive", instance="a", node="a", wanted="unknown", known="1"}
        values: 0x9 7x30
      - series: apidrive_copies_chunks{job="apidrive", instance="a", node="a", wanted="1", known="1"}
        values: 500x40
      - series: apidrive_copies_chunks{job="apidrive", instance="a", node="a", wanted="unknown", known="0"}
        values: 0x9 3x30
      - series: apidrive_store_seconds_count{job="apidrive", instance="a", node="a"}
        values: 0x40
    alert_rule_test:
      - {eval_time: 20m, alertname: ApiDriveOneCopyLeft}
      - {eval_time: 20m, alertname: ApiDriveNoCopyReachable}
      - eval_time: 30m
        alertname: ApiDriveOneCopyLeft
        exp_alerts:
          - exp_labels: {job: apidrive, node: a, severity: page}
            exp_annotations:
              runbook: /docs/operate/alerts.html#apidriveonecopyleft
              summary: 77 chunks have only one copy left, according to a
              action: "Do not stop any server listed in apidrive_risk_chunks, and restart those that are down. The others heal what they can."
      - eval_time: 30m
        alertname: ApiDriveNoCopyReachable
        exp_alerts:
          - exp_labels: {job: apidrive, node: a, severity: page}
            exp_annotations:
              runbook: /docs/operate/alerts.html#apidrivenocopyreachable
              summary: 3 chunks are on no server that a can reach
              action: "Restart the servers that are down: they have the only copies. Do not remove (forget) any of them."

  - name: stripes that lack pieces, and a node without the directory
    interval: 5m
    input_series:
      - series: apidrive_stripes_degraded{job="apidrive", instance="a", node="a"}
        values: 7x300
      - series: apidrive_stripes_unreadable{job="apidrive", instance="a", node="a"}
        values: 2x5 0x5
      - series: apidrive_stripes_unreadable{job="apidrive", instance="b", node="b"}
        values: NaN NaN NaN NaN NaN NaN NaN NaN NaN
    alert_rule_test:
      - {eval_time: 10m, alertname: ApiDriveStripesUnreadable}
      - eval_time: 20m
        alertname: ApiDriveStripesUnreadable
        exp_alerts:
          - exp_labels: {job: apidrive, severity: ticket}
            exp_annotations:
              runbook: /docs/operate/alerts.html#apidrivestripesunreadable
              summary: 2 stripes lack too many pieces to be read
              action: "Bring the failing stores back: they have the only pieces. The view apidrive_view.incomplete_stripes names the spaces."
      - {eval_time: 40m, alertname: ApiDriveStripesUnreadable}

  - name: a failover, then a directory that stays away; a storage node never has one
    interval: 1m
    input_series:
      - series: apidrive_health_check{job="apidrive", instance="a", node="a", check="directory", problem="directory unavailable"}
        values: 0x2 3x1 0x20 3x10
      - series: apidrive_health_check{job="apidrive", instance="b", node="b", check="directory", problem="directory unavailable"}
        values: 0x2 3x1 0x20 3x10
      - series: apidrive_health_check{job="apidrive", instance="c", node="c", check="directory", problem="directory unavailable"}
        values: 2x40
    alert_rule_test:
      - {eval_time: 5m, alertname: ApiDriveCritical}
      - {eval_time: 24m, alertname: ApiDriveHealthUnknown}
      - eval_time: 30m
        alertname: ApiDriveCritical
        exp_alerts:
          - exp_labels: {job: apidrive, check: directory, problem: directory unavailable, severity: page}
            exp_annotations:
              runbook: /docs/operate/alerts.html#apidrivecritical
              summary: "The drive needs you now: directory unavailable"
              action: "The overview of the admin page, or 'apidrive status', names the server and the cause, and says what to do."

  - name: a disk that is nearly full, copies that cannot be counted, no backup, and a desktop that stays off
    interval: 1m
    input_series:
      - series: apidrive_health_check{job="apidrive", instance="a", node="a", check="disk", problem="disk full or nearly full"}
        values: 1x30
      - series: apidrive_health_check{job="apidrive", instance="a", node="a", check="copies", problem="copies missing"}
        values: 2x30
      - series: apidrive_health_check{job="apidrive", instance="b", node="b", check="copies", problem="copies missing"}
        values: 0x30
      - series: apidrive_health_check{job="apidrive", instance="a", node="a", check="backup", problem="no good backup"}
        values: 1x70
      - series: apidrive_health_check{job="apidrive", instance="a", node="a", check="pieces", problem="pieces missing"}
        values: 1x1500
    alert_rule_test:
      - {eval_time: 10m, alertname: ApiDriveHealthUnknown}
      - {eval_time: 23h, alertname: ApiDrivePiecesMissing}
      - eval_time: 20m
        alertname: ApiDriveWarning
        exp_alerts:
          - exp_labels: {job: apidrive, check: disk, problem: disk full or nearly full, severity: ticket}
            exp_annotations:
              runbook: /docs/operate/alerts.html#apidrivewarning
              summary: "The drive needs attention: disk full or nearly full"
              action: "The overview of the admin page, or 'apidrive status', names the server and the cause, and says what to do."
      - eval_time: 20m
        alertname: ApiDriveHealthUnknown
        exp_alerts:
          - exp_labels: {job: apidrive, check: copies, problem: copies missing, severity: ticket}
            exp_annotations:
              runbook: /docs/operate/alerts.html#apidrivehealthunknown
              summary: "The health of the drive is unknown, because the check copies has no result"
              action: "The overview of the admin page, or 'apidrive status', names the server and the cause, and says what to do."
      - eval_time: 65m
        alertname: ApiDriveNoBackup
        exp_alerts:
          - exp_labels: {job: apidrive, check: backup, problem: no good backup, severity: ticket}
            exp_annotations:
              runbook: /docs/operate/alerts.html#apidrivenobackup
              summary: "The last backup has failed, or there has been none for two days"
              action: "Open Backups on the admin page: it shows why the last run failed, or lets you set up backups."
      - eval_time: 1450m
        alertname: ApiDrivePiecesMissing
        exp_alerts:
          - exp_labels: {job: apidrive, check: pieces, problem: pieces missing, severity: ticket}
            exp_annotations:
              runbook: /docs/operate/alerts.html#apidrivepiecesmissing
              summary: "Pieces of files have been missing for a day"
              action: "The admin page names the failing stores. Their owners must bring them back, or add other stores for the repair."
