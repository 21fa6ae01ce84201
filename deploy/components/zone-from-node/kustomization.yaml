# Sets each node's zone before Kubernetes 1.35, where pods are not labeled with their machine's zone. An init container
# reads it from the API.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
namespace: covey
resources:
  - network-policy.yaml
  - role.yaml
configMapGenerator:
  - name: covey-zone
    files: [zone.mjs]
patches:
  - path: init-container.yaml
replacements:
  - source:
      kind: StatefulSet
      name: covey
      fieldPath: spec.template.spec.containers.[name=covey].image
    targets:
      - select: { kind: StatefulSet, name: covey }
        fieldPaths: ["spec.template.spec.initContainers.[name=zone].image"]
