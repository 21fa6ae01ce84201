{{- define "covey.controllerRules" }}
{{- $name := include "covey.name" . }}
- { apiGroups: [apps], resources: [statefulsets], resourceNames: [{{ $name }}], verbs: [get] }
- { apiGroups: [apps], resources: [statefulsets/scale], resourceNames: [{{ $name }}], verbs: [update] }
- { apiGroups: [""], resources: [pods, persistentvolumeclaims], verbs: [list, delete] }
- { apiGroups: [""], resources: [pods/eviction, events], verbs: [create] }
- { apiGroups: [""], resources: [configmaps], resourceNames: [{{ $name }}-bootstrap], verbs: [get, update] }
- { apiGroups: [coordination.k8s.io], resources: [leases], resourceNames: [{{ $name }}-controller], verbs: [get, update] }
# RBAC cannot restrict `create` by name.
- { apiGroups: [coordination.k8s.io], resources: [leases], verbs: [create] }
{{- end }}

{{- $name := include "covey.name" . }}
{{- $labels := include "covey.labels" (list . "controller") }}
{{- $metadata := include "covey.metadata" (list . "controller" "-controller") }}
{{- include "covey.account" (dict "metadata" $metadata "rules" (include "covey.controllerRules" .)) }}
---
# The controller records here whether the cluster has formed. The chart sets no data, so that no upgrade resets it.
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "covey.metadata" (list . "controller" "-bootstrap") | nindent 2 }}
---
# Adds, removes, restarts and replaces the nodes' pods. It is ready when the cluster is as the StatefulSet describes it.
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- $metadata | nindent 2 }}
spec:
  # The old pod works until the new one is ready, so a bad image does not stop the controller.
  strategy:
    rollingUpdate: { maxUnavailable: 0, maxSurge: 1 }
  # Moving data can take hours.
  progressDeadlineSeconds: 86400
  revisionHistoryLimit: 5
  selector:
    matchLabels:
      {{- $labels | nindent 6 }}
  template:
    metadata:
      labels:
        {{- $labels | nindent 8 }}
      annotations:
        kubectl.kubernetes.io/default-container: controller
        # Every change of the StatefulSet starts a new pod, so `helm --wait` waits until the change is done.
        checksum/stateful-set: {{ include (print .Template.BasePath "/stateful-set.yaml") . | sha256sum | quote }}
    spec:
      {{- include "covey.pod" . | nindent 6 }}
      serviceAccountName: {{ $name }}-controller
      # Leave a dead machine soon, because a node on it may need replacing.
      tolerations:
        - { key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 30 }
        - { key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute, tolerationSeconds: 30 }
      containers:
        - name: controller
          {{- include "covey.container" . | nindent 10 }}
          args:
            - controller
            - --statefulset={{ $name }}
            - --admin={{ $name }}:8080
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
            {{- toYaml .Values.controller.resources | nindent 12 }}
          volumeMounts:
            - { name: ca, mountPath: /etc/covey/ca, readOnly: true }
            - { name: key, mountPath: /run/covey, readOnly: true }
        # Keeps an access key in a file, so that the controller itself needs no cluster secret. It cannot be an init
        # container: it needs the cluster, which the controller starts.
        - name: key
          {{- include "covey.container" . | nindent 10 }}
          args:
            - provision
            - controller-key
            - --cluster-secret-file=/etc/covey/secret/cluster-secret
            - --endpoint={{ $name }}-client:8000
            - --key-file=/run/covey/key
          resources:
            {{- toYaml .Values.controller.resources | nindent 12 }}
          volumeMounts:
            - { name: secret, mountPath: /etc/covey/secret, readOnly: true }
            - { name: key, mountPath: /run/covey }
      volumes:
        - name: key
          emptyDir: { medium: Memory, sizeLimit: 1Mi }
        - name: secret
          secret: { secretName: {{ include "covey.clusterSecret" . | quote }}, defaultMode: 288 } # r--r-----
        - name: ca
          configMap: { name: {{ $name }}-ca }
