# Rendered from deploy/chart by test/deploy/generated.test.ts. Do not edit.
# A pod runs up to 48 nodes, which have consecutive admin and gRPC ports.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: covey
  namespace: "covey"
  labels:
    app.kubernetes.io/name: covey
    app.kubernetes.io/instance: "covey"
    app.kubernetes.io/component: node
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: covey
      app.kubernetes.io/instance: "covey"
      app.kubernetes.io/component: node
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: covey
              app.kubernetes.io/instance: "covey"
              app.kubernetes.io/component: node
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: covey
              app.kubernetes.io/instance: "covey"
              app.kubernetes.io/component: controller
      ports:
        - { port: 8080, endPort: 8127, protocol: TCP }
    # Clients, including this release's own pods.
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/instance: covey
              app.kubernetes.io/name: covey
        - podSelector: {}
        - namespaceSelector:
            matchLabels:
              covey-client: "true"
      ports:
        - { port: 8000, protocol: TCP }
        - { port: 7000, endPort: 7047, protocol: TCP }
  egress:
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: covey
              app.kubernetes.io/instance: "covey"
              app.kubernetes.io/component: node
    # DNS servers are not always pods: many clusters run a cache on each machine.
    - ports:
        - { port: 53, protocol: UDP }
        - { port: 53, protocol: TCP }
