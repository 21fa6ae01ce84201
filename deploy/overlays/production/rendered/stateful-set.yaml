# Rendered from deploy/chart by test/deploy/generated.test.ts. Do not edit.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: covey
  namespace: "covey"
  labels:
    app.kubernetes.io/name: covey
    app.kubernetes.io/instance: "covey"
    app.kubernetes.io/component: node
  # The controller reads these.
  annotations:
    covey/pods: "3"
    covey/expect: "3"
    covey/bootstrap-config-map: covey-bootstrap
    covey/target-disk: "70"
spec:
  # There is no `replicas`, and Kubernetes restarts no pod by itself: the controller does both when it is safe.
  updateStrategy: { type: OnDelete }
  serviceName: covey
  # Nodes wait for each other at bootstrap and after a full shutdown.
  podManagementPolicy: Parallel
  minReadySeconds: 10
  revisionHistoryLimit: 5
  persistentVolumeClaimRetentionPolicy: { whenDeleted: Retain, whenScaled: Retain }
  selector:
    matchLabels:
      app.kubernetes.io/name: covey
      app.kubernetes.io/instance: "covey"
      app.kubernetes.io/component: node
  template:
    metadata:
      labels:
        app.kubernetes.io/component: node
        app.kubernetes.io/instance: covey
        app.kubernetes.io/name: covey
      annotations:
        kubectl.kubernetes.io/default-container: covey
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
      serviceAccountName: covey
      automountServiceAccountToken: false
      # 60 s for `covey drain`, 40 s for the rest of the stop, and some to spare.
      terminationGracePeriodSeconds: 120
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: covey
                  app.kubernetes.io/instance: "covey"
                  app.kubernetes.io/component: node
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/name: covey
                    app.kubernetes.io/instance: "covey"
                    app.kubernetes.io/component: node
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          # A volume stays in the zone where its pod is first scheduled, so a wrong placement would be permanent.
          whenUnsatisfiable: DoNotSchedule
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: covey
              app.kubernetes.io/instance: "covey"
              app.kubernetes.io/component: node
      containers:
        - name: covey
          image: "covey:0.3.0"
          imagePullPolicy: IfNotPresent
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          args: [start]
          env:
            - name: POD_NAMESPACE
              valueFrom: { fieldRef: { fieldPath: metadata.namespace } }
            - name: COVEY_NAME
              valueFrom: { fieldRef: { fieldPath: metadata.name } }
            # A node joins only a cluster of this name, even if another one has the same secret and gets in touch with it.
            - name: COVEY_CLUSTER_NAME
              value: covey.$(POD_NAMESPACE)
            # This many pods form a new cluster, and the others join it. So scaling from three pods upwards restarts none.
            - name: COVEY_EXPECT
              value: "3"
            # Once a cluster has formed, pods with empty volumes must not form another. Kubernetes reads this at each container start,
            # and starts none until the controller has looked for the volumes of an earlier installation and written the key.
            - name: COVEY_JOIN_ONLY
              valueFrom: { configMapKeyRef: { name: covey-bootstrap, key: formed } }
            - name: COVEY_SEEDS
              value: covey-0.covey:7946,covey-1.covey:7946,covey-2.covey:7946
            - name: COVEY_HOST
              value: "::"
            # A pod's IP changes on restart, and gossip announces it to the other nodes. Clients get the stable DNS name.
            - name: COVEY_GOSSIP_HOST
              valueFrom: { fieldRef: { fieldPath: status.podIP } }
            - name: COVEY_ADVERTISE_HOST
              value: $(COVEY_NAME).covey.$(POD_NAMESPACE).svc.cluster.local
            - name: COVEY_ALLOWED_HOSTS
              value: "covey-client,covey-client.$(POD_NAMESPACE),covey-client.$(POD_NAMESPACE).svc,covey-client.$(POD_NAMESPACE).svc.cluster.local"
            # Kubernetes 1.35 and newer label pods with the zone of their machine.
            - name: COVEY_ZONE
              valueFrom: { fieldRef: { fieldPath: "metadata.labels['topology.kubernetes.io/zone']" } }
            # Commands in the container, such as `covey drain`, read this file too.
            - name: COVEY_CLUSTER_SECRET_FILE
              value: /etc/covey/secret/cluster-secret
            # A decommissioned node waits until its pod is removed. If it exited, Kubernetes would start it again.
            - name: COVEY_WHEN_REMOVED
              value: wait
            - name: COVEY_CONSOLE_DATA
              value: "local"
            - name: COVEY_CORES
              value: "auto"
            - name: COVEY_SHUTDOWN_GRACE
              value: "20s"
            - name: NODE_OPTIONS
              value: --max-old-space-size=1024
          resources:
            limits:
              cpu: "2"
              ephemeral-storage: 1Gi
              memory: 4Gi
            requests:
              cpu: "2"
              ephemeral-storage: 1Gi
              memory: 4Gi
          # The ports of the pod's first node. Its admin port reports on all nodes of the pod, and drains them all.
          ports:
            - { name: http, containerPort: 8000 }
            - { name: grpc, containerPort: 7000 }
            - { name: admin, containerPort: 8080 }
          # These paths need no signature, and the kubelet does not verify certificates.
          startupProbe:
            httpGet: { path: /livez, port: admin, scheme: HTTPS }
            periodSeconds: 2
            failureThreshold: 150
          # Fails when the disk hangs, and never because other nodes are missing: a restart would not help.
          livenessProbe:
            httpGet: { path: /livez, port: admin, scheme: HTTPS }
            periodSeconds: 30
            timeoutSeconds: 10
            failureThreshold: 6
          readinessProbe:
            httpGet: { path: /readyz, port: admin, scheme: HTTPS }
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 3
          lifecycle:
            preStop:
              exec:
                # Services need a moment to stop sending clients here. The pod stops whether or not that is safe.
                command: [covey, drain, --force, --timeout, 60s, --linger, 3s]
          volumeMounts:
            - { name: data, mountPath: /data }
            - { name: tmp, mountPath: /tmp }
            # Mounted as a directory, because a mount of one file would not receive a rotated secret.
            - { name: secret, mountPath: /etc/covey/secret, readOnly: true }
      volumes:
        - name: tmp
          emptyDir: { sizeLimit: 64Mi }
        - name: secret
          secret: { secretName: "covey-cluster-secret", defaultMode: 288 } # r--r-----
  volumeClaimTemplates:
    # Kubernetes adds `apiVersion` and `kind`. Without them, Argo CD would always see a difference.
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: { storage: "200Gi" }
