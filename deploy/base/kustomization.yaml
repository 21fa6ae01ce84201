apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: covey
resources:
  - namespace.yaml
  - service-account.yaml
  - provision-secret.yaml
  - services.yaml
  - stateful-set.yaml
  - pod-disruption-budget.yaml
  - network-policy.yaml
labels:
  - pairs:
      app.kubernetes.io/part-of: covey
configMapGenerator:
  # Do not name this `covey`: kustomize would also add its hash suffix where a Role refers to the StatefulSet.
  - name: covey-settings
    envs: [settings.env]
images:
  - name: covey
    newTag: 0.1.0
