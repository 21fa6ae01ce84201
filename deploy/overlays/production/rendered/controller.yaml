# Rendered from deploy/chart by test/deploy/generated.test.ts. Do not edit.
# Adds, removes, restarts and replaces the nodes' pods. It is ready when the cluster is as the StatefulSet describes it.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: covey-controller
  namespace: "covey"
  labels:
    app.kubernetes.io/name: covey
    app.kubernetes.io/instance: "covey"
    app.kubernetes.io/component: controller
spec:
  # The old pod works until the new one is ready, so a bad image does not stop the controller.
  strategy:
    rollingUpdate: { maxUnavailable: 0, maxSurge: 1 }
  # Moving data can take hours.
  progressDeadlineSeconds: 86400
  revisionHistoryLimit: 5
  selector:
    matchLabels:
      app.kubernetes.io/name: covey
      app.kubernetes.io/instance: "covey"
      app.kubernetes.io/component: controller
  template:
    metadata:
      labels:
        app.kubernetes.io/name: covey
        app.kubernetes.io/instance: "covey"
        app.kubernetes.io/component: controller
      annotations:
        kubectl.kubernetes.io/default-container: controller
        # Every change of the StatefulSet starts a new pod, so `helm --wait` waits until the change is done.
        checksum/stateful-set: "71d3535c43ee6eb3d7f8479ee0df99f01b32f567cdc08ea1ce6d1699e4ef6ac8"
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
      serviceAccountName: covey-controller
      # Leave a dead machine soon, because a node on it may need replacing.
      tolerations:
        - { key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 30 }
        - { key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute, tolerationSeconds: 30 }
      containers:
        - name: controller
          image: "covey:0.3.0"
          imagePullPolicy: IfNotPresent
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          args:
            - controller
            - --statefulset=covey
            - --admin=covey:8080
            - --key-file=/run/covey/key
            - --health-port=8081
          env:
            - { name: COVEY_CA_FILE, value: /etc/covey/ca/ca.pem }
          readinessProbe:
            httpGet: { path: /readyz, port: 8081 }
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 1
          resources:
            limits:
              memory: 256Mi
            requests:
              cpu: 50m
              memory: 128Mi
          volumeMounts:
            - { name: ca, mountPath: /etc/covey/ca, readOnly: true }
            - { name: key, mountPath: /run/covey, readOnly: true }
        # Keeps an access key in a file, so that the controller itself needs no cluster secret. It cannot be an init
        # container: it needs the cluster, which the controller starts.
        - name: key
          image: "covey:0.3.0"
          imagePullPolicy: IfNotPresent
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          args:
            - provision
            - controller-key
            - --cluster-secret-file=/etc/covey/secret/cluster-secret
            - --endpoint=covey-client:8000
            - --key-file=/run/covey/key
          resources:
            limits:
              memory: 256Mi
            requests:
              cpu: 50m
              memory: 128Mi
          volumeMounts:
            - { name: secret, mountPath: /etc/covey/secret, readOnly: true }
            - { name: key, mountPath: /run/covey }
      volumes:
        - name: key
          emptyDir: { medium: Memory, sizeLimit: 1Mi }
        - name: secret
          secret: { secretName: "covey-cluster-secret", defaultMode: 288 } # r--r-----
        - name: ca
          configMap: { name: covey-ca }
