# Scales the cluster with its load. Unlike a HorizontalPodAutoscaler, the autoscaler decommissions a node before
# removing its pod. Read docs/autoscaling.md before adding this to a running cluster.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
namespace: covey
resources:
  - deployment.yaml
  - provision-key.yaml
  - role.yaml
patches:
  # The autoscaler owns the replica count. With a count here, each `kubectl apply` would stop the nodes it has added.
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
