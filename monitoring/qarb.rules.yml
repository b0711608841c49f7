# SPDX-License-Identifier: GPL-2.0-or-later
#
# Alert rules for Prometheus, based on 'qarbctl status --output-as=prometheus'. monitoring.md shows how the
# metrics get there. A failover takes seconds, so every rule waits for at least a minute.
groups:
  - name: qarb
    rules:
      - alert: QarbDown
        expr: qarb_up == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: qarbd is not running on {{ $labels.instance }}
          description: The node has no vote from the quorum device. Start qarbd and check its log.

      - alert: QarbNoStatus
        expr: qarb_up == 1 unless qarb_vote
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: qarbd on {{ $labels.instance }} has no status
          description: Corosync is not running there, or the configuration was refused. 'qarbctl status' shows the reason.

      - alert: QarbStale
        expr: qarb_stale == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: The deciding process of qarbd hangs on {{ $labels.instance }}
          description: The metrics show the last known state. Check the log of qarbd.

      # qarb_health is the verdict of 'qarbctl health'. Its value 3 is QarbNotQuorate.
      - alert: QarbUnprotected
        expr: qarb_health == 2
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: One more failure can stop the cluster of {{ $labels.instance }}
          description: "'qarbctl health' on that node shows the problem and what to do."

      - alert: QarbAtRisk
        expr: qarb_health == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: The cluster of {{ $labels.instance }} is at risk
          description: "'qarbctl health' on that node shows the problem and what to do."

      - alert: QarbNotQuorate
        expr: qarb_quorate == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.instance }} has no quorum'
          description: Pacemaker runs no resources there. 'qarbctl health' shows the reason.

      - alert: QarbNoVote
        expr: qarb_vote == 0 and qarb_quorate == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} does not hold the vote of the quorum device'
          description: The node is quorate without it, and may lose quorum when another node fails.

      - alert: QarbArbiterUnusable
        expr: qarb_arbiter_usable == 0 unless qarb_arbiter_idle == 1
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} cannot use the arbiter {{ $labels.arbiter }}'
          description: Check the path from this node to the disk or witness.

      - alert: QarbError
        expr: qarb_attention{level="error"} > 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: qarb reports {{ $value }} errors on {{ $labels.instance }}
          description: "'qarbctl status' shows them on lines that begin with 'error'."

      - alert: QarbWarning
        expr: qarb_attention{level="warning"} > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: qarb reports {{ $value }} warnings on {{ $labels.instance }}
          description: "'qarbctl status' shows them on lines that begin with 'warning'."

      # The metrics come from a file. Without this rule, a timer that stopped looks like a healthy node.
      - alert: QarbMetricsOld
        expr: time() - node_textfile_mtime_seconds{file=~".*qarb[.]prom"} > 300
        labels:
          severity: warning
        annotations:
          summary: The metrics of qarb on {{ $labels.instance }} are old
          description: The timer that writes them is not running, or cannot write the file.
