# Serves clients the certificate in the Secret covey-tls. Create it with `kubectl create secret tls`, or as the
# `secretName` of a cert-manager Certificate. Nodes pick up a renewed certificate without a restart.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
namespace: covey
patches:
  - path: mount.yaml
