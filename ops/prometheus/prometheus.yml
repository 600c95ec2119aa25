# Prometheus for nodes of API Drive. Checked and run by ops/test/prometheus.
#
# Copy to /etc/prometheus/prometheus.yml beside apidrive.rules.yml, name your nodes, then:
#   promtool check config /etc/prometheus/prometheus.yml && systemctl reload prometheus
# Scrape each node itself, not its public address: ops/nginx closes /metrics to others.

global:
  scrape_interval: 15s      # the alerts need at least one sample a minute
  scrape_timeout: 10s
  evaluation_interval: 15s

rule_files:
  - apidrive.rules.yml

alerting:
  alertmanagers:
    - static_configs:
        - targets: []       # host:9093 of your Alertmanager

scrape_configs:
  - job_name: apidrive      # the alerts and the dashboard select by this name
    metrics_path: /metrics
    static_configs:
      # One entry for each node, with a name that alerts show. Several WARs on one database are one node: list them in one entry.
      - targets: ["127.0.0.1:8080"]
        labels: {node: drive}
