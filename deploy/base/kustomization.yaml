# The chart with its default values, as the release `covey` in the namespace `covey`.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: covey
resources:
  - namespace.yaml
  - rendered/cluster-secret.yaml
  - rendered/controller.yaml
  - rendered/network-policy.yaml
  - rendered/nodes.yaml
  - rendered/stateful-set.yaml
patches:
  # A Job cannot be changed. Helm deletes this one; here it deletes itself, so that the next `kubectl apply` can rerun it.
  - target: { kind: Job }
    patch: |-
      - { op: add, path: /spec/ttlSecondsAfterFinished, value: 0 }
