# Nodes may reach the object store and the sources of AWS credentials. Change the port if your store uses another.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: covey-backups
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: covey
      app.kubernetes.io/component: node
  policyTypes: [Egress]
  egress:
    # S3 and STS have no fixed addresses.
    - ports:
        - { port: 443, protocol: TCP }
    # The agent of EKS Pod Identity.
    - to:
        - ipBlock: { cidr: 169.254.170.23/32 }
      ports:
        - { port: 80, protocol: TCP }
