{{- $name := include "covey.name" . }}
{{- $labels := include "covey.labels" (list . "node") -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  {{- include "covey.metadata" (list . "node" "") | nindent 2 }}
  # The controller reads these.
  annotations:
    covey/pods: "{{ .Values.pods }}"
    covey/expect: "{{ min .Values.pods 3 }}"
    covey/bootstrap-config-map: {{ $name }}-bootstrap
    {{- with .Values.controller.replaceAfter }}
    {{- if eq (get ($.Values.settings | default dict) "replacePolicy") "manual" }}
    {{- fail "controller.replaceAfter needs settings.replacePolicy=automatic, or the new pod would wait for an operator." }}
    {{- end }}
    covey/replace-after: {{ quote . }}
    {{- end }}
    {{- with .Values.autoscaling }}
    covey/target-disk: "{{ .targetDisk }}"
    {{- if .enabled }}
    {{- if lt (int .maxPods) (int $.Values.pods) }}
    {{- fail (printf "autoscaling.maxPods (%v) must be at least pods (%v)." .maxPods $.Values.pods) }}
    {{- end }}
    covey/max-pods: "{{ .maxPods }}"
    covey/target-cpu: "{{ .targetCpu }}"
    covey/up-after: {{ quote .upAfter }}
    covey/down-after: {{ quote .downAfter }}
    {{- end }}
    {{- end }}
spec:
  # There is no `replicas`, and Kubernetes restarts no pod by itself: the controller does both when it is safe.
  updateStrategy: { type: OnDelete }
  serviceName: {{ $name }}
  # Nodes wait for each other at bootstrap and after a full shutdown.
  podManagementPolicy: Parallel
  minReadySeconds: 10
  revisionHistoryLimit: 5
  persistentVolumeClaimRetentionPolicy: { whenDeleted: Retain, whenScaled: Retain }
  selector:
    matchLabels:
      {{- $labels | nindent 6 }}
  template:
    metadata:
      labels:
        {{- merge (fromYaml $labels) .Values.podLabels | toYaml | nindent 8 }}
      annotations:
        {{- merge (dict "kubectl.kubernetes.io/default-container" "covey") .Values.podAnnotations | toYaml | nindent 8 }}
    spec:
      {{- include "covey.pod" . | nindent 6 }}
      serviceAccountName: {{ $name }}
      automountServiceAccountToken: false
      # 60 s for `covey drain`, 40 s for the rest of the stop, and some to spare.
      terminationGracePeriodSeconds: 120
      {{- range $key := list "priorityClassName" "nodeSelector" "tolerations" }}
      {{- with get $.Values $key }}
      {{- dict $key . | toYaml | nindent 6 }}
      {{- end }}
      {{- end }}
      affinity:
        podAntiAffinity:
          {{- if .Values.onePodPerMachine }}
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  {{- $labels | nindent 18 }}
          {{- end }}
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    {{- $labels | nindent 20 }}
      {{- if .Values.zones.spread }}
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          # A volume stays in the zone where its pod is first scheduled, so a wrong placement would be permanent.
          whenUnsatisfiable: DoNotSchedule
          labelSelector:
            matchLabels:
              {{- $labels | nindent 14 }}
      {{- end }}
      {{- if .Values.zones.fromNode }}
      initContainers:
        {{- include "covey.zoneContainer" . | nindent 8 }}
      {{- end }}
      containers:
        - name: covey
          {{- include "covey.container" . | nindent 10 }}
          args: [start]
          env:
            {{- include "covey.environment" . | nindent 12 }}
          {{- with .Values.backups.s3.existingSecret }}
          envFrom:
            - secretRef: { name: {{ quote . }} }
          {{- end }}
          resources:
            {{- toYaml .Values.resources | nindent 12 }}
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
            {{- if .Values.tls.existingSecret }}
            - { name: tls, mountPath: /etc/covey/tls, readOnly: true }
            {{- end }}
            {{- if .Values.backups.folder.existingClaim }}
            - { name: buckets, mountPath: /buckets }
            {{- end }}
            {{- if .Values.zones.fromNode }}
            - { name: zone, mountPath: /etc/covey/zone, readOnly: true }
            {{- end }}
            {{- if .Values.trustServiceAccounts }}
            - { name: kubernetes, mountPath: /etc/covey/kubernetes, readOnly: true }
            {{- end }}
            {{- with .Values.extraVolumeMounts }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
      volumes:
        - name: tmp
          emptyDir: { sizeLimit: 64Mi }
        - name: secret
          secret: { secretName: {{ include "covey.clusterSecret" . | quote }}, defaultMode: 288 } # r--r-----
        {{- with .Values.tls.existingSecret }}
        - name: tls
          secret: { secretName: {{ quote . }}, defaultMode: 288 }
        {{- end }}
        {{- with .Values.backups.folder.existingClaim }}
        - name: buckets
          persistentVolumeClaim: { claimName: {{ quote . }} }
        {{- end }}
        {{- if .Values.zones.fromNode }}
        {{- include "covey.zoneVolumes" . | nindent 8 }}
        {{- end }}
        {{- if .Values.trustServiceAccounts }}
        # The API server gives the keys of its tokens to any service account, so this needs no role.
        - name: kubernetes
          projected:
            sources:
              - serviceAccountToken: { path: token }
              - configMap: { name: kube-root-ca.crt }
        {{- end }}
        {{- with .Values.extraVolumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
  volumeClaimTemplates:
    # Kubernetes adds `apiVersion` and `kind`. Without them, Argo CD would always see a difference.
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.storage.className }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests: { storage: {{ quote .Values.storage.size }} }
