# Three nodes for a small machine, such as kind or minikube on a laptop.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../../base
patches:
  - path: small.yaml
configMapGenerator:
  - name: covey-settings
    behavior: merge
    literals:
      - COVEY_MEMORY_BYTES_MAX=167772160
      - COVEY_CACHE_BYTES=33554432
