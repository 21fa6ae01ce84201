# Three nodes for a small machine, such as kind or minikube on a laptop.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../../base
