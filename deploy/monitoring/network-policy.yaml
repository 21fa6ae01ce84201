# Lets Prometheus, in a namespace called monitoring, read the metrics. They need no signature.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: covey-metrics
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: covey
      app.kubernetes.io/component: node
  policyTypes: [Ingress]
  ingress:
    - from:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: monitoring
          podSelector:
            matchLabels:
              app.kubernetes.io/name: prometheus
      ports:
        - { port: admin, protocol: TCP }
