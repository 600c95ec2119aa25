# Alerts for API Drive, each with the action to take. Severity page wakes an operator; ticket can wait until tomorrow.
# The annotation runbook is the path of the alert's help on any node.
# Alerts about a database are grouped by the label node (set in prometheus.yml), so that several WARs on one database
# alert once. ops/test/prometheus runs unit tests of these rules, and loads them with a real node.

groups:
  - name: apidrive
    rules:
      - record: apidrive:slots_free:ratio
        expr: 1 - apidrive_slots_used{job="apidrive"} / (apidrive_slots_offered{job="apidrive"} > 0)

      - record: apidrive:requests:rate5m
        expr: sum by (job, node, instance) (rate(apidrive_http_requests_seconds_count{job="apidrive"}[5m]))

      # Includes dead and departed servers until they are forgotten, because their copies count as missing until then.
      - record: apidrive:servers:sum
        expr: sum by (job, node, instance) (apidrive_peers{job="apidrive"})

      # Excludes chunks that are meant to have one copy, and nodes without peers.
      - record: apidrive:chunks_with_one_copy:sum
        expr: >-
          sum by (job, node, instance) (apidrive_copies_chunks{job="apidrive", known="1", wanted!="1"})
          and on (job, node, instance) apidrive:servers:sum > 1

      - alert: ApiDriveDown
        expr: up{job="apidrive"} == 0
        for: 2m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} does not answer /metrics"
          action: "Is the process running? GET /health/live, then the log (journalctl -u apidrive)."
          runbook: /docs/operate/alerts.html#apidrivedown

      - alert: ApiDriveNodeUnnamed
        expr: up{job="apidrive", node=""}
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} has no node label, so its alerts are mixed with those of other nodes"
          action: "Add the label in prometheus.yml, as ops/prometheus/prometheus.yml does."
          runbook: /docs/operate/alerts.html#apidrivenodeunnamed

      - alert: ApiDriveNotReady
        expr: max by (job, node) (apidrive_ready{job="apidrive"} == 0)
        for: 2m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.node }} cannot store or serve files"
          action: "GET /health/ready says what is missing. Usually PostgreSQL is down or not responding: check its service and log."
          runbook: /docs/operate/alerts.html#apidrivenotready

      # The drive's own health checks: 0 ok, 1 warning, 2 unknown, 3 critical. All full nodes report the same checks, so
      # each alerts once. A storage node knows nothing of the directory.
      - record: apidrive:health_check:max
        expr: >-
          max by (job, check, problem) (
            apidrive_health_check{job="apidrive", check!="directory"} >= 0
            or apidrive_health_check{job="apidrive", check="directory"} != 2
          )

      # A failover takes less than a minute.
      - alert: ApiDriveCritical
        expr: apidrive:health_check:max == 3
        for: 2m
        labels: {severity: page}
        annotations:
          summary: "The drive needs you now: {{ $labels.problem }}"
          action: "The overview of the admin page, or 'apidrive status', names the server and the cause, and says what to do."
          runbook: /docs/operate/alerts.html#apidrivecritical

      - alert: ApiDriveHealthUnknown
        expr: apidrive:health_check:max == 2
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: "The health of the drive is unknown, because the check {{ $labels.check }} has no result"
          action: "The overview of the admin page, or 'apidrive status', names the server and the cause, and says what to do."
          runbook: /docs/operate/alerts.html#apidrivehealthunknown

      - alert: ApiDriveWarning
        expr: apidrive:health_check:max{check!~"backup|pieces|stores"} == 1
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: "The drive needs attention: {{ $labels.problem }}"
          action: "The overview of the admin page, or 'apidrive status', names the server and the cause, and says what to do."
          runbook: /docs/operate/alerts.html#apidrivewarning

      - alert: ApiDriveNoBackup
        expr: apidrive:health_check:max{check="backup"} == 1
        for: 1h
        labels: {severity: ticket}
        annotations:
          summary: "The last backup has failed, or there has been none for two days"
          action: "Open Backups on the admin page: it shows why the last run failed, or lets you set up backups."
          runbook: /docs/operate/alerts.html#apidrivenobackup

      # A desktop member may sleep overnight, and repair waits 12 hours for it.
      - alert: ApiDrivePiecesMissing
        expr: apidrive:health_check:max{check="pieces"} == 1
        for: 1d
        labels: {severity: ticket}
        annotations:
          summary: "Pieces of files have been missing for a day"
          action: "The admin page names the failing stores. Their owners must bring them back, or add other stores for the repair."
          runbook: /docs/operate/alerts.html#apidrivepiecesmissing

      # Fires for a directory that has standbys, or had synchronous ones within the last day.
      - alert: ApiDriveCommitsNotSynchronous
        expr: >-
          max by (job) (
            apidrive_directory_synchronous{job="apidrive"} == 0 and on (job, node, instance) (
              apidrive_directory_copies{job="apidrive"} > 1
              or max_over_time(apidrive_directory_synchronous{job="apidrive"}[1d]) == 1
            )
          )
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "The directory confirms changes before a standby has them"
          action: "A failover can lose confirmed changes. Set synchronous_standby_names, or synchronous_mode_strict in Patroni."
          runbook: /docs/operate/alerts.html#apidrivecommitsnotsynchronous

      # Fires only for a drive that could lose a machine within the last week. A restart of a node takes less time.
      - alert: ApiDriveNoMachineMayFail
        expr: >-
          max by (job) (apidrive_machines_may_fail{job="apidrive"}) == 0
          and max by (job) (max_over_time(apidrive_machines_may_fail{job="apidrive"}[7d])) > 0
        for: 30m
        labels: {severity: ticket}
        annotations:
          summary: "The loss of one more machine can stop the drive"
          action: "The overview of the admin page, or 'apidrive status', says why and what to do."
          runbook: /docs/operate/alerts.html#apidrivenomachinemayfail

      # One failover needs no operator.
      - alert: ApiDriveRepeatedFailovers
        expr: max by (job) (apidrive_directory_failovers{job="apidrive"}) >= 3
        labels: {severity: ticket}
        annotations:
          summary: "The primary of the directory has failed {{ $value }} times in 24 hours"
          action: "The view Servers of the admin page lists the failovers. Check the logs, disks and network of those servers."
          runbook: /docs/operate/alerts.html#apidriverepeatedfailovers

      - alert: ApiDriveInternalErrors
        expr: sum by (job, node, instance) (rate(apidrive_http_requests_seconds_count{job="apidrive", status="500"}[5m])) > 0
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} has answered 500 for five minutes"
          action: "Search the log for the instance id of an answer to find its stack trace."
          runbook: /docs/operate/alerts.html#apidriveinternalerrors

      - alert: ApiDriveRefusing
        expr: >-
          sum by (job, node, instance) (rate(apidrive_http_requests_seconds_count{job="apidrive", status="503"}[5m]))
          / (apidrive:requests:rate5m > 0) > 0.05
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} answers 503 to {{ $value | humanizePercentage }} of its requests"
          action: "A queue is full or the database is down: GET /health/ready shows which. Then check PostgreSQL's log and disks."
          runbook: /docs/operate/alerts.html#apidriverefusing

      - alert: ApiDriveSlotsFullSoon
        expr: >-
          max by (job, node) (
            predict_linear((apidrive_slots_used{job="apidrive"} >= 0)[6h:1m], 4 * 86400)
            >= on (job, node, instance) apidrive_slots_offered{job="apidrive"}
            and on (job, node, instance) apidrive:slots_free:ratio < 0.5
          )
        for: 1h
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.node }} will have no free slot within four days, at the pace of the last six hours"
          action: "Raise APIDRIVE_SLOTS if the disk has room, or add nodes until there are more nodes than copies."
          runbook: /docs/operate/alerts.html#apidriveslotsfullsoon

      - alert: ApiDriveChunksDamaged
        expr: increase(apidrive_chunks_damaged_total{job="apidrive"}[1h]) > 0
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} found bytes that do not match their digest"
          action: "Suspect the disk or memory under PostgreSQL (dmesg, SMART, data checksums). Storing a chunk again repairs it."
          runbook: /docs/operate/alerts.html#apidrivechunksdamaged

      - alert: ApiDriveStoreQueueLong
        expr: min_over_time(apidrive_store_queue{job="apidrive"}[5m]) > 256
        labels: {severity: ticket}
        annotations:
          summary: "{{ $value }} or more chunks have been waiting to be stored at {{ $labels.instance }} for five minutes"
          action: "PostgreSQL writes more slowly than clients send: check its disk. At 1,024 waiting chunks, stores are refused."
          runbook: /docs/operate/alerts.html#apidrivestorequeuelong

      - alert: ApiDriveRetrieveQueueLong
        expr: min_over_time(apidrive_retrieve_queue{job="apidrive"}[5m]) > 64
        labels: {severity: ticket}
        annotations:
          summary: "{{ $value }} or more retrievals have been waiting for the database at {{ $labels.instance }} for five minutes"
          action: "Give PostgreSQL more memory, or raise APIDRIVE_CACHE_BYTES. Beyond 256, retrievals are refused."
          runbook: /docs/operate/alerts.html#apidriveretrievequeuelong

      - alert: ApiDriveStoresSlow
        expr: >-
          rate(apidrive_store_seconds_sum{job="apidrive"}[10m])
          / (rate(apidrive_store_seconds_count{job="apidrive"}[10m]) > 0) > 1
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: "A store at {{ $labels.instance }} takes {{ $value | humanizeDuration }} on average"
          action: "Writes are waiting for flushes: check PostgreSQL's disk and checkpoints (ops/postgresql/apidrive.conf)."
          runbook: /docs/operate/alerts.html#apidrivestoresslow

      - alert: ApiDriveRetrievalsSlow
        expr: >-
          rate(apidrive_retrieve_seconds_sum{job="apidrive"}[10m])
          / (rate(apidrive_retrieve_seconds_count{job="apidrive"}[10m]) > 0) > 0.5
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: "A retrieval at {{ $labels.instance }} takes {{ $value | humanizeDuration }} on average"
          action: "PostgreSQL reads from a busy disk: give it more memory, or raise APIDRIVE_CACHE_BYTES."
          runbook: /docs/operate/alerts.html#apidriveretrievalsslow

      - alert: ApiDriveJobFailing
        expr: >-
          increase(apidrive_job_failures_total{job="apidrive"}[30m]) > 2
          unless increase(apidrive_job_steps_total{job="apidrive"}[30m]) > 0
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "Every step of job {{ $labels.exported_job }} at {{ $labels.instance }} has failed for half an hour"
          action: "The log names the cause. While the expiry job fails, expired chunks keep their slots and no new partition is made."
          runbook: /docs/operate/alerts.html#apidrivejobfailing

      - alert: ApiDriveHeapFull
        expr: >-
          sum by (job, node, instance) (jvm_memory_used_bytes{job="apidrive", id=~".*Old Gen|Tenured Gen"})
          / sum by (job, node, instance) (jvm_memory_max_bytes{job="apidrive", id=~".*Old Gen|Tenured Gen"} > 0) > 0.9
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} uses {{ $value | humanizePercentage }} of its heap"
          action: "Raise -Xmx, or lower APIDRIVE_CACHE_BYTES."
          runbook: /docs/operate/alerts.html#apidriveheapfull

      # Does not fire while copies are being made, for example on a second node that has just joined.
      - alert: ApiDriveOneCopyLeft
        expr: >-
          max by (job, node) (
            apidrive:chunks_with_one_copy:sum
            > on (job, node, instance) 10 * rate(apidrive_store_seconds_count{job="apidrive"}[10m])
          )
          unless on (job, node) sum by (job, node) (increase(apidrive_healed_copies_total{job="apidrive"}[10m])) > 0
        for: 15m
        labels: {severity: page}
        annotations:
          summary: "{{ $value }} chunks have only one copy left, according to {{ $labels.node }}"
          action: "Do not stop any server listed in apidrive_risk_chunks, and restart those that are down. The others heal what they can."
          runbook: /docs/operate/alerts.html#apidriveonecopyleft

      - alert: ApiDriveNoCopyReachable
        expr: max by (job, node) (sum by (job, node, instance) (apidrive_copies_chunks{job="apidrive", known="0"}) > 0)
        for: 15m
        labels: {severity: page}
        annotations:
          summary: "{{ $value }} chunks are on no server that {{ $labels.node }} can reach"
          action: "Restart the servers that are down: they have the only copies. Do not remove (forget) any of them."
          runbook: /docs/operate/alerts.html#apidrivenocopyreachable

      - alert: ApiDriveStripesUnreadable
        expr: max by (job) (apidrive_stripes_unreadable{job="apidrive"} > 0)
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $value }} stripes lack too many pieces to be read"
          action: "Bring the failing stores back: they have the only pieces. The view apidrive_view.incomplete_stripes names the spaces."
          runbook: /docs/operate/alerts.html#apidrivestripesunreadable
