# Selects the headless service: the only one with a port named admin, and with every pod, ready or not.
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: covey
spec:
  selector:
    matchLabels:
      app.kubernetes.io/part-of: covey
  endpoints:
    - port: admin
      interval: 15s
      scheme: https
      tlsConfig:
        ca:
          configMap: { name: covey-ca, key: ca.pem }
        # Every node's certificate has this name, but not its pod's address.
        serverName: node.covey.invalid
      relabelings:
        - targetLabel: job
          replacement: covey
        - sourceLabels: [__meta_kubernetes_pod_name]
          targetLabel: instance
