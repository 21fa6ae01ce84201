# Shows clients the certificate in the Secret covey-tls, which you create: with `kubectl create secret tls`, or as the `secretName`
# of a cert-manager Certificate. Nodes use a renewed one without a restart.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
namespace: covey
patches:
  - path: mount.yaml
