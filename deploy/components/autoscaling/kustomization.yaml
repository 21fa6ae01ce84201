# Adds and removes nodes with the load. The autoscaler decommissions a node before its pod goes, which a
# HorizontalPodAutoscaler does not. docs/autoscaling.md says what to do before you add this to a cluster that runs already.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
namespace: covey
resources:
  - deployment.yaml
  - provision-key.yaml
  - role.yaml
patches:
  # The number of pods belongs to the autoscaler. With a number here, each `kubectl apply` would stop the nodes that it has added.
  - target: { kind: StatefulSet, name: covey }
    patch: |-
      - op: remove
        path: /spec/replicas
replacements:
  - source:
      kind: StatefulSet
      name: covey
      fieldPath: spec.template.spec.containers.[name=covey].image
    targets:
      - select: { kind: Deployment, name: covey-autoscaler }
        fieldPaths: ["spec.template.spec.containers.[name=autoscaler].image"]
      - select: { kind: Job, name: covey-provision-key }
        fieldPaths: ["spec.template.spec.containers.[name=provision].image"]
