# SPDX-License-Identifier: GPL-2.0-or-later
#
# Alert rules for Prometheus, based on 'qarbctl status --output-as=prometheus'. monitoring.md shows how the
# metrics get there. Only the verdict of 'qarbctl health' raises an alarm, once for each cluster. So the rules
# agree with check_qarb, and 'qarbctl set accept=CODE' ends their alarm too.
groups:
  - name: qarb-alerts
    rules:
      # A node that boots publishes its old file until cron has run, so an old verdict does not count.
      - record: qarb:problem:current
        expr: |
          qarb_problem
          unless on (instance) (time() - node_textfile_mtime_seconds{file=~"(.*/)?qarb[.]prom"} > 300)

      # The nodes that had a verdict, or have a file, but have no current verdict.
      - record: qarb:node:silent
        expr: |
          (
            group by (cluster, instance) (last_over_time(qarb_problem[1d]))
            or on (instance) group by (instance) (node_textfile_mtime_seconds{file=~"(.*/)?qarb[.]prom"})
          )
          unless on (instance) qarb:problem:current

      # UNPROTECTED or NO QUORUM on any node.
      - alert: QarbClusterCritical
        expr: max by (cluster) (qarb:problem:current) >= 2
        for: 2m
        labels:
          severity: critical
        annotations: &problem
          summary: >-
            Cluster {{ $labels.cluster }}:
            {{- range printf "group by (code) (qarb:problem:current{cluster=%q} > 0)" $labels.cluster
            | query | sortByLabel "code" }} {{ .Labels.code }}{{ end }}
            {{- range $i, $down := printf "group by (service) (qarb_service_down{cluster=%q})" $labels.cluster
            | query | sortByLabel "service" }}{{ if eq $i 0 }}; down:{{ end }} {{ $down.Labels.service }}{{ end }}
          description: "'qarbctl health' on a node shows the problem and what to do."

      # This also catches a verdict that keeps changing between AT RISK and UNPROTECTED.
      - alert: QarbClusterAtRisk
        expr: |
          max by (cluster) (qarb:problem:current) >= 1
          unless on (cluster) ALERTS{alertname="QarbClusterCritical", alertstate="firing"}
        for: 5m
        labels:
          severity: warning
        annotations: *problem

      # If another node reports a problem, such as the death of this one, that alert is enough.
      - alert: QarbMetricsMissing
        expr: |
          group by (cluster) (qarb:node:silent unless on (cluster) qarb:problem:current > 0)
          or (absent(qarb_problem) unless on () qarb:node:silent)
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: >-
            {{ with $labels.cluster }}Cluster {{ . }}: {{ end }}qarb gives no current verdict
            {{- range $i, $node := printf "qarb:node:silent{cluster=%q}" (or $labels.cluster "")
            | query | sortByLabel "instance" }}{{ if eq $i 0 }} on{{ end }} {{ $node.Labels.instance }}{{ end }}
          description: Check that the node is up, and that its cron job and its node exporter work.
