# Creates the user covey-autoscaler and stores its access key in the Secret covey-autoscaler-key, unless that exists.
apiVersion: batch/v1
kind: Job
metadata:
  name: covey-provision-key
  labels: &labels
    app.kubernetes.io/name: covey
    app.kubernetes.io/component: provision-key
spec:
  # Jobs are immutable. Delete this one when it finishes, so the next `kubectl apply` can rerun it with any image.
  ttlSecondsAfterFinished: 0
  template:
    metadata:
      labels: *labels
    spec:
      serviceAccountName: covey-provision-key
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
          args: [provision, autoscaler-key, --cluster-secret-file, /etc/covey/secret/cluster-secret]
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
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: covey-provision-key
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: covey-provision-key
rules:
  - apiGroups: [""]
    resources: [secrets]
    verbs: [create]
  # The Job starts a new cluster's bootstrap nodes, because users cannot be created before the cluster exists.
  - apiGroups: [apps]
    resources: [statefulsets]
    resourceNames: [covey]
    verbs: [get]
  - apiGroups: [apps]
    resources: [statefulsets/scale]
    resourceNames: [covey]
    verbs: [update]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: covey-provision-key
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: covey-provision-key
subjects:
  - kind: ServiceAccount
    name: covey-provision-key
