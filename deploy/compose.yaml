# Three containers of two nodes each, with Prometheus and Grafana: docker compose -f deploy/compose.yaml up --build --wait
#
# It is for trials: all three copies of the data are on this computer, and are lost with it.
# DynamoDB: https://localhost:8000, 8001 and 8002 · Grafana: http://localhost:3000 · Prometheus: http://localhost:9090
# docs/operations.md says how clients get the certificate and credentials.
name: covey

x-container: &container
  image: covey:0.3.0
  read_only: true
  tmpfs: [/tmp]
  cap_drop: [ALL]
  security_opt: [no-new-privileges:true]

x-node: &node
  <<: *container
  pull_policy: never
  restart: unless-stopped
  # The node finishes its clients' requests before it exits.
  stop_grace_period: 1m
  healthcheck:
    test: [CMD, covey, admin, /readyz]
    interval: 10s
    start_period: 2m
  depends_on: &provisioned
    provision: { condition: service_completed_successfully }

x-settings: &settings
  COVEY_CORES: "2" # The containers share this computer, so "auto" would start three times too many nodes.
  COVEY_EXPECT: "3"
  COVEY_SEEDS: node-1:7946,node-2:7946,node-3:7946
  COVEY_CLUSTER_SECRET_FILE: &secret /etc/covey/secret/cluster-secret
  COVEY_HOST: 0.0.0.0
  # For backups that outlive this machine, use the URL of an S3 service instead.
  COVEY_OBJECT_STORE: /buckets

services:
  # Creates the cluster secret once. It is in a volume, so it lasts as long as the data: until `down --volumes`.
  provision:
    <<: *container
    # Only one service builds the image. Concurrent builds would conflict, and all but the first would fail.
    build: { context: .., dockerfile: deploy/Dockerfile }
    network_mode: none
    environment: { COVEY_CLUSTER_SECRET_FILE: *secret }
    entrypoint: [sh, -ec]
    command:
      - |
        cd /etc/covey/secret
        if [ ! -e cluster-secret ]; then
          (umask 077; head -c 32 /dev/urandom | base64 > new)
          sync new; mv new cluster-secret; sync .
        fi
        covey ca > /etc/covey/ca/ca.pem
    volumes: ["secret:/etc/covey/secret", "ca:/etc/covey/ca"]

  node-1:
    <<: *node
    environment: { <<: *settings, COVEY_NAME: node-1, COVEY_ADVERTISE_HOST: node-1 }
    ports: ["127.0.0.1:8000:8000", "127.0.0.1:8080:8080"]
    volumes: ["node-1:/data", "buckets:/buckets", "secret:/etc/covey/secret:ro"]
  node-2:
    <<: *node
    environment: { <<: *settings, COVEY_NAME: node-2, COVEY_ADVERTISE_HOST: node-2 }
    ports: ["127.0.0.1:8001:8000", "127.0.0.1:8081:8080"]
    volumes: ["node-2:/data", "buckets:/buckets", "secret:/etc/covey/secret:ro"]
  node-3:
    <<: *node
    environment: { <<: *settings, COVEY_NAME: node-3, COVEY_ADVERTISE_HOST: node-3 }
    ports: ["127.0.0.1:8002:8000", "127.0.0.1:8082:8080"]
    volumes: ["node-3:/data", "buckets:/buckets", "secret:/etc/covey/secret:ro"]

  prometheus:
    image: prom/prometheus:v3.5.0
    command: [--config.file=/etc/prometheus/prometheus.yaml, --storage.tsdb.path=/prometheus]
    depends_on: *provisioned
    ports: ["127.0.0.1:9090:9090"]
    volumes:
      - ./chart/monitoring/prometheus.yaml:/etc/prometheus/prometheus.yaml:ro
      - ./chart/monitoring/alerts.yaml:/etc/prometheus/alerts.yaml:ro
      - ca:/etc/prometheus/ca:ro
      - prometheus:/prometheus

  grafana:
    image: grafana/grafana:12.1.0
    environment:
      GF_AUTH_ANONYMOUS_ENABLED: "true"
      GF_AUTH_ANONYMOUS_ORG_ROLE: Admin
    ports: ["127.0.0.1:3000:3000"]
    volumes:
      - ./chart/monitoring/dashboard.json:/dashboards/covey.json:ro
    configs:
      - source: datasource
        target: /etc/grafana/provisioning/datasources/prometheus.yaml
      - source: dashboards
        target: /etc/grafana/provisioning/dashboards/covey.yaml

configs:
  datasource:
    content: |
      apiVersion: 1
      datasources:
        - { name: Prometheus, type: prometheus, url: "http://prometheus:9090", isDefault: true }
  dashboards:
    content: |
      apiVersion: 1
      providers:
        - { name: Covey, options: { path: /dashboards } }

volumes:
  secret:
  ca:
  buckets:
  node-1:
  node-2:
  node-3:
  prometheus:
