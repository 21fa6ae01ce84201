# Volumes and their snapshots may outlive the namespace, and cannot be read without the cluster secret. So the Secret gets a
# finalizer, and `kubectl delete -k` waits until you remove that (docs/operations.md).
- op: add
  path: /spec/template/spec/containers/0/args/-
  value: --protect
