apiVersion: v1
kind: ServiceAccount
metadata:
  name: covey-autoscaler
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: covey-autoscaler
rules:
  - apiGroups: [apps]
    resources: [statefulsets]
    resourceNames: [covey]
    verbs: [get]
  - apiGroups: [apps]
    resources: [statefulsets/scale]
    resourceNames: [covey]
    verbs: [update]
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    resourceNames: [covey-autoscaler]
    verbs: [get, update]
  # RBAC cannot restrict `create` by resource name.
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: covey-autoscaler
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: covey-autoscaler
subjects:
  - kind: ServiceAccount
    name: covey-autoscaler
