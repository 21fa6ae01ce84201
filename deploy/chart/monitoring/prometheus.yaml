# Prometheus for the nodes of a local cluster. In Kubernetes, the chart's ServiceMonitor takes its place.
global:
  scrape_interval: 15s
  evaluation_interval: 15s
rule_files:
  - alerts.yaml
scrape_configs:
  - job_name: covey
    scheme: https # http for nodes without TLS, and then no tls_config
    tls_config:
      ca_file: ca/ca.pem # the output of `covey ca`, relative to this file
      server_name: node.covey.invalid # every node's certificate has this name
    static_configs:
      - targets: [node-1:8080, node-2:8080, node-3:8080]
