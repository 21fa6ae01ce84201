# Values that turn on every option of the chart.
pods: 5
image: { repository: registry.example/covey, tag: 1.2.3, pullSecrets: [registry] }
storage: { className: fast }
settings:
  partitions: 256
  memorySizeMax: 1073741824
  accountId: "000000000012"
  enforceProvisioned: true
  allowedOrigins: [https://a.example, https://b.example]
clusterSecret: { existingSecret: own-secret }
tls: { existingSecret: own-certificate }
trustServiceAccounts: true
service:
  ipFamilyPolicy: PreferDualStack
  type: LoadBalancer
  hosts: [db.example, 192.0.2.1, "2001:db8::1"]
  annotations: { example/internal: "true" }
  loadBalancerSourceRanges: [192.0.2.0/24]
  preferSameZone: true
backups:
  bucket: mine
  s3: { endpoint: "http://minio.storage:9000", region: eu-west-1, existingSecret: s3-key }
controller: { replaceAfter: 30m }
autoscaling: { enabled: true }
sinks:
  hook:
    { kind: webhook, target: "https://app.example/changes", table: orders, existingSecret: key, replicas: 2 }
  feed: { kind: kafka, target: "a:9092,b:9092", table: orders, role: feed, args: [--topic, orders] }
  archive:
    kind: files
    target: /files/orders
    table: orders
    existingSecret: key
    existingClaim: archive
    args: [--wait, 5m]
    serviceAccountName: archiver
    resources: { limits: { memory: 1Gi } }
functions:
  book:
    image: registry.example/book:1
    functionName: Book_Order
    handler: app.handler
    timeout: 1m
    env: { LEDGER: ledger, AWS_REGION: eu-west-1 }
    existingSecret: key
    args: [--ca-file, /etc/covey/ca/ca.pem]
    replicas: 2
    resources: { limits: { memory: 1Gi } }
    workerResources: { limits: { memory: 300Mi } }
    serviceAccountName: booker
  keyless: { image: registry.example/book:1, role: booker }
monitoring: { enabled: true, dashboard: true, labels: { release: prometheus } }
networkPolicy:
  regions: [{ ipBlock: { cidr: 198.51.100.0/24 } }]
  regionPorts: [443, 30800]
  extraEgress: [{ ports: [{ port: 4318, protocol: TCP }] }]
zones: { spread: true, fromNode: true }
nodeSelector: { pool: databases }
tolerations: [{ key: databases, operator: Exists }]
priorityClassName: databases
podLabels: { team: shop }
podAnnotations: { restarted: today }
serviceAccount: { annotations: { eks.amazonaws.com/role-arn: "arn:aws:iam::000000000012:role/covey" } }
extraEnv: [{ name: NODE_EXTRA_CA_CERTS, value: /etc/s3/ca.pem }]
extraVolumes: [{ name: s3, configMap: { name: s3-ca } }]
extraVolumeMounts: [{ name: s3, mountPath: /etc/s3 }]
clusterDomain: k8s.example
