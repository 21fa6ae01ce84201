# Creates the Secret covey-cluster-secret unless it exists, and writes the CA certificates to the ConfigMap covey-ca.
# Neither is in the manifests, so `kubectl apply` never overwrites them. The Job has no permission to change or delete a
# Secret.
apiVersion: batch/v1
kind: Job
metadata:
  name: covey-provision-secret
  labels: &labels
    app.kubernetes.io/name: covey
    app.kubernetes.io/component: provision-secret
spec:
  # Jobs are immutable. Delete this one when it finishes, so the next `kubectl apply` can rerun it with any image.
  ttlSecondsAfterFinished: 0
  template:
    metadata:
      labels: *labels
    spec:
      serviceAccountName: covey-provision-secret
      restartPolicy: OnFailure
      enableServiceLinks: false
      terminationGracePeriodSeconds: 1
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: provision
          image: covey
          args: [provision, cluster-secret, --mounted, /etc/covey/secret/cluster-secret]
          resources:
            requests: { cpu: 50m, memory: 128Mi }
            limits: { memory: 256Mi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - { name: secret, mountPath: /etc/covey/secret, readOnly: true }
      volumes:
        - name: secret
          secret:
            secretName: covey-cluster-secret
            defaultMode: 288 # r--r-----
            optional: true
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: covey-provision-secret
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: covey-provision-secret
rules:
  # RBAC cannot restrict `create` by resource name.
  - apiGroups: [""]
    resources: [secrets, configmaps]
    verbs: [create]
  - apiGroups: [""]
    resources: [configmaps]
    resourceNames: [covey-ca]
    verbs: [update]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: covey-provision-secret
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: covey-provision-secret
subjects:
  - kind: ServiceAccount
    name: covey-provision-secret
