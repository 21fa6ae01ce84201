# The defaults give three small pods on three machines. For real data, start from values-production.yaml.
#
# values.schema.json and docs/helm-values.md are generated from this file; deploy/README.md says how. A line that starts
# with @schema adds JSON Schema to the type of the default.

# Number of pods. You can change it at any time: the controller moves a pod's data before it removes the pod, and never
# goes below the replication factor. With autoscaling, this is the minimum.
# @schema { minimum: 1, maximum: 999 }
pods: 3

image:
  # The image built from deploy/Dockerfile, with its registry.
  # @schema { minLength: 1 }
  repository: covey
  # The chart's `appVersion` if empty.
  tag: ""
  # When Kubernetes pulls the image.
  # @schema { enum: [Always, IfNotPresent, Never] }
  pullPolicy: IfNotPresent
  # Names of Secrets with credentials for the registry.
  # @schema { items: { type: string } }
  pullSecrets: []

# Resources of each pod. It runs one node for each CPU of its limit, but only as many as fit into its memory limit, at
# 1.3 GiB each. So raise both together, with 2 GiB for each CPU.
# @schema { $ref: "#/definitions/resources" }
resources:
  requests: { cpu: 100m, memory: 384Mi }
  limits: { memory: 2Gi }

storage:
  # Size of each pod's volume. Changing it later takes extra steps, which the guide describes.
  size: 10Gi
  # Storage class, or the default class if empty. It should bind volumes with `WaitForFirstConsumer`, and cannot be
  # changed later.
  className: ""

# Covey's settings, by their names in docs/configuration.md, such as `partitions: 256` or `backupInterval: 1d`. A change
# restarts the pods one by one. The chart itself sets names, addresses, ports, TLS and the object store. `consoleData` is
# `local` because more pods may reach the admin port than the client ports.
# @schema { $ref: "#/definitions/settings" }
settings:
  cores: auto
  consoleData: local
  shutdownGrace: 20s

clusterSecret:
  # A Secret of yours with the key `cluster-secret`. If empty, a Job creates the Secret NAME-cluster-secret once, and
  # `helm uninstall` leaves it in place. Without the secret, neither volumes nor backups can be read.
  existingSecret: ""
  # Give the created Secret a finalizer, so that it survives the deletion of the namespace until you remove the finalizer.
  protect: false

tls:
  # A Secret of type `kubernetes.io/tls`, such as one from cert-manager, with the certificate that clients get. Nodes pick
  # up a renewed one without a restart. If empty, they issue their own, which clients verify with the ConfigMap NAME-ca.
  existingSecret: ""

# Let pods assume roles with the tokens of their service accounts, so that they need no access key (docs/kubernetes.md). A
# token's audience must be NAME.NAMESPACE, or one of `settings.kubernetesAudiences`.
trustServiceAccounts: false

service:
  # Type of the Service NAME-client. With `LoadBalancer` or `NodePort`, the network policy opens the client ports to all.
  # @schema { enum: [ClusterIP, LoadBalancer, NodePort] }
  type: ClusterIP
  # `PreferDualStack` gives it an address of each family in a dual-stack cluster. If empty, it has one, of the cluster's
  # primary family.
  # @schema { enum: ["", SingleStack, PreferDualStack, RequireDualStack] }
  ipFamilyPolicy: ""
  # Other host names and IP addresses by which clients reach the Service. Nodes accept them, and name them in their
  # certificates.
  # @schema { items: { type: string } }
  hosts: []
  # Annotations of the Service, for example to make a load balancer internal.
  # @schema { additionalProperties: { type: string } }
  annotations: {}
  # Address ranges that a load balancer lets in; all if empty.
  # @schema { items: { type: string } }
  loadBalancerSourceRanges: []
  # Connect clients to pods in their own zone while one is ready there. Needs Kubernetes 1.31.
  preferSameZone: false

backups:
  # The bucket for backups. Create it yourself in S3. Several clusters can share it.
  # @schema { minLength: 1 }
  bucket: covey-backups
  s3:
    # URL of S3 or a compatible service, without a bucket, such as `https://s3.eu-west-1.amazonaws.com`.
    # @schema { pattern: "^(https?://.+)?$" }
    endpoint: ""
    # Region to sign requests for, if the URL does not name it.
    region: ""
    # A Secret with `AWS_ACCESS_KEY_ID` and `AWS_SECRET_ACCESS_KEY`. If empty, nodes use the role of their service account.
    existingSecret: ""
  folder:
    # Instead of S3: a PersistentVolumeClaim that all pods can write to (`ReadWriteMany`), such as an NFS share.
    existingClaim: ""

controller:
  # Replace a pod whose machine has been dead for this long, such as `30m`; never if empty. If its volume is tied to that
  # machine, the volume is deleted, and the new pod copies its data from the others.
  # @schema { pattern: "^([1-9][0-9]*[smhd])?$" }
  replaceAfter: ""
  # Resources of each of the controller's two containers, and of the Job that creates the Secret.
  # @schema { $ref: "#/definitions/resources" }
  resources:
    requests: { cpu: 50m, memory: 128Mi }
    limits: { memory: 256Mi }

autoscaling:
  # Let the controller choose the number of pods, from `pods` to `maxPods` (docs/autoscaling.md).
  enabled: false
  # Highest number of pods.
  # @schema { minimum: 1, maximum: 999 }
  maxPods: 9
  # Add a pod when CPU use is above this percentage.
  # @schema { minimum: 1, maximum: 100 }
  targetCpu: 60
  # Add a pod when a disk is fuller than this percentage. Use 100 where volumes share a disk, as in kind: the controller
  # then ignores disks, also when you lower `pods`.
  # @schema { minimum: 1, maximum: 100 }
  targetDisk: 70
  # How long load must be high before a pod is added.
  # @schema { $ref: "#/definitions/duration" }
  upAfter: 1m
  # How long load must be low before a pod is removed.
  # @schema { $ref: "#/definitions/duration" }
  downAfter: 15m

# Sinks by name, each a Deployment of `covey sink` (docs/sinks.md). Each needs `kind` (`webhook`, `search`, `files` or `kafka`),
# `target` (a URL, `s3://bucket/prefix`, or brokers), `table`, and either `role`, which must trust its service account NAME-sink-KEY,
# or `COVEY_ACCESS_KEY_ID` and `COVEY_SECRET_ACCESS_KEY` in `existingSecret`, whose keys become environment variables. It may
# have `args`, `replicas`, `resources`, another `serviceAccountName`, and `existingClaim`, which is mounted at `/files`.
# @schema { propertyNames: { pattern: "^[a-z0-9]([-a-z0-9]{0,38}[a-z0-9])?$" }, additionalProperties: { $ref: "#/definitions/sink" } }
sinks: {}

# Lambda functions by name, each a Deployment of its own image beside a worker (docs/kubernetes.md). Needs Kubernetes 1.30.
# Each needs `image`, and `role` or `existingSecret`, as for a sink. Its service account is NAME-function-KEY.
# It may have `functionName` (if that differs from its name here),
# `handler` (in place of the image's `CMD`), `timeout` (`3s` by default), `env` (a map), `replicas`, `resources`,
# `serviceAccountName`, and the worker's `args` and `workerResources`.
# @schema { propertyNames: { pattern: "^[a-z0-9]([-a-z0-9]{0,38}[a-z0-9])?$" }, additionalProperties: { $ref: "#/definitions/function" } }
functions: {}

monitoring:
  # Create a ServiceMonitor and a PrometheusRule for the Prometheus operator. Metrics get the label `job="NAMESPACE/NAME"`.
  enabled: false
  # Labels by which Prometheus selects them. kube-prometheus-stack needs `release`, with its own release name.
  # @schema { additionalProperties: { type: string } }
  labels: {}
  # The namespace of Prometheus, whose pods the network policy lets reach the admin port.
  # @schema { minLength: 1 }
  namespace: monitoring
  # Create a ConfigMap for Grafana's dashboard sidecar. The dashboard shows any cluster, so one release is enough.
  dashboard: false

networkPolicy:
  # Let only clients, Covey's own pods and Prometheus reach the nodes, and let nodes reach only each other, DNS, the
  # object store and linked regions.
  enabled: true
  # Who may reach the client ports, as peers of a NetworkPolicy. By default: this namespace, and those with the label
  # `covey-client=true`.
  # @schema { items: { type: object } }
  clients:
    - podSelector: {}
    - namespaceSelector: { matchLabels: { covey-client: "true" } }
  # The clusters that this one is linked to for global tables, as peers of a NetworkPolicy, such as
  # `ipBlock: { cidr: 10.2.0.0/16 }`. Nodes may connect to them, and they may reach the DynamoDB port.
  # @schema { items: { type: object } }
  regions: []
  # The ports of those clusters' DynamoDB endpoints.
  # @schema { minItems: 1, items: { type: integer, minimum: 1, maximum: 65535 } }
  regionPorts: [8000]
  # More egress rules for the nodes, for example to a collector of traces.
  # @schema { items: { type: object } }
  extraEgress: []

zones:
  # Spread the pods evenly over zones. They stay `Pending` unless machines have the label `topology.kubernetes.io/zone`.
  spread: false
  # Read each pod's zone from its machine, which takes a ClusterRole. From Kubernetes 1.35 on, pods know it without this.
  fromNode: false

# Never run two pods on one machine, so each pod needs its own. Turn it off only for a trial, as in kind or minikube:
# losing a machine with two pods stops partitions, and with local volumes it loses acknowledged writes.
onePodPerMachine: true
# Labels of the machines that nodes may run on.
# @schema { additionalProperties: { type: string } }
nodeSelector: {}
# Taints that the nodes' pods tolerate.
# @schema { items: { type: object } }
tolerations: []
# PriorityClass of the nodes' pods. Choose a high one, so that other pods do not displace them.
priorityClassName: ""
# More labels for the nodes' pods.
# @schema { additionalProperties: { type: string } }
podLabels: {}
# Annotations of the nodes' pods. Change one to restart the pods one by one.
# @schema { additionalProperties: { type: string } }
podAnnotations: {}
# Security context of all pods. It meets the restricted Pod Security Standard. On OpenShift, set the three ids to `null`.
# @schema { type: object }
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: { type: RuntimeDefault }

serviceAccount:
  # Annotations of the nodes' service account NAME, such as `eks.amazonaws.com/role-arn`.
  # @schema { additionalProperties: { type: string } }
  annotations: {}

# More environment variables for the nodes.
# @schema { items: { type: object, required: [name] } }
extraEnv: []
# More volumes for the nodes' pods.
# @schema { items: { type: object, required: [name] } }
extraVolumes: []
# Where the nodes mount them.
# @schema { items: { type: object, required: [name, mountPath] } }
extraVolumeMounts: []

# Listen on IPv6 as well as IPv4. Turn it off only if the machines' kernel has no IPv6, as with `ipv6.disable=1`.
ipv6: true
# The DNS domain of the Kubernetes cluster.
# @schema { minLength: 1 }
clusterDomain: cluster.local
