# Rendered from deploy/chart by test/deploy/generated.test.ts. Do not edit.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: covey-provision-secret
  namespace: "covey"
  labels:
    app.kubernetes.io/name: covey
    app.kubernetes.io/instance: "covey"
    app.kubernetes.io/component: provision
  annotations:
    helm.sh/hook: pre-install,pre-upgrade,pre-rollback
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: covey-provision-secret
  namespace: "covey"
  labels:
    app.kubernetes.io/name: covey
    app.kubernetes.io/instance: "covey"
    app.kubernetes.io/component: provision
  annotations:
    helm.sh/hook: pre-install,pre-upgrade,pre-rollback
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
rules:
  # RBAC cannot restrict `create` by name.
  - { apiGroups: [""], resources: [configmaps, secrets], verbs: [create] }
  - { apiGroups: [""], resources: [configmaps], resourceNames: [covey-ca], verbs: [update] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: covey-provision-secret
  namespace: "covey"
  labels:
    app.kubernetes.io/name: covey
    app.kubernetes.io/instance: "covey"
    app.kubernetes.io/component: provision
  annotations:
    helm.sh/hook: pre-install,pre-upgrade,pre-rollback
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: covey-provision-secret }
subjects:
  - { kind: ServiceAccount, name: covey-provision-secret, namespace: "covey" }
---
# Creates the cluster's Secret unless it exists, and writes the CA certificates to a ConfigMap. Neither belongs to the
# release, so Helm neither replaces nor deletes them. The Job may not change or delete a Secret.
apiVersion: batch/v1
kind: Job
metadata:
  name: covey-provision-secret
  namespace: "covey"
  labels:
    app.kubernetes.io/name: covey
    app.kubernetes.io/instance: "covey"
    app.kubernetes.io/component: provision
  annotations:
    helm.sh/hook: pre-install,pre-upgrade,pre-rollback
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
    helm.sh/hook-weight: "1"
spec:
  template:
    metadata:
      labels:
        app.kubernetes.io/name: covey
        app.kubernetes.io/instance: "covey"
        app.kubernetes.io/component: provision
    spec:
      # Otherwise a Service called covey-http would set COVEY_HTTP_PORT.
      enableServiceLinks: false
      securityContext:
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: covey-provision-secret
      restartPolicy: OnFailure
      terminationGracePeriodSeconds: 1
      containers:
        - name: provision
          image: "covey:0.3.0"
          imagePullPolicy: IfNotPresent
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          args:
            - provision
            - cluster-secret
            - --mounted=/etc/covey/secret/cluster-secret
            - --secret=covey-cluster-secret
            - --ca-config-map=covey-ca
          resources:
            limits:
              memory: 256Mi
            requests:
              cpu: 50m
              memory: 128Mi
          volumeMounts:
            - { name: secret, mountPath: /etc/covey/secret, readOnly: true }
      volumes:
        - name: secret
          secret:
            secretName: "covey-cluster-secret"
            defaultMode: 288 # r--r-----
            optional: true
