# Gives each node a name, such as covey-0.covey. Nodes find each other by these names before they are ready.
apiVersion: v1
kind: Service
metadata:
  name: covey
  labels:
    app.kubernetes.io/name: covey
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: covey
    app.kubernetes.io/component: node
  ports:
    - { name: grpc, port: 7000, targetPort: grpc, appProtocol: tls }
    - { name: http, port: 8000, targetPort: http, appProtocol: https }
    - { name: admin, port: 8080, targetPort: admin, appProtocol: https }
    - { name: gossip, port: 7946, targetPort: gossip }
    - { name: gossip-udp, port: 7946, targetPort: gossip-udp, protocol: UDP }
---
# The endpoint for clients. It routes to any ready node.
apiVersion: v1
kind: Service
metadata:
  name: covey-client
  labels:
    app.kubernetes.io/name: covey
spec:
  selector:
    app.kubernetes.io/name: covey
    app.kubernetes.io/component: node
  ports:
    - { name: http, port: 8000, targetPort: http, appProtocol: https }
    - { name: grpc, port: 7000, targetPort: grpc, appProtocol: tls }
