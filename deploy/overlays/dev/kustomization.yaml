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
      - COVEY_MEMORY_SIZE_MAX=160MiB
      - COVEY_CACHE_SIZE=32MiB
