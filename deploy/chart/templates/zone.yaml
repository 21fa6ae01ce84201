{{- /* Before Kubernetes 1.35, pods are not labeled with their machine's zone, so an init container asks the API for it. */}}
{{- define "covey.zoneContainer" -}}
- name: zone
  {{- include "covey.container" . | nindent 2 }}
  command: [node, /script/zone.mjs, /zone/covey.json]
  env:
    - name: NODE_NAME
      valueFrom: { fieldRef: { fieldPath: spec.nodeName } }
    - { name: NODE_EXTRA_CA_CERTS, value: /account/ca.crt }
    - { name: TOKEN_FILE, value: /account/token }
  # The same as the node's, so that the pod keeps its quality of service.
  resources:
    {{- toYaml .Values.resources | nindent 4 }}
  volumeMounts:
    - { name: zone, mountPath: /zone }
    - { name: zone-script, mountPath: /script }
    - { name: zone-account, mountPath: /account }
{{- end }}

{{- define "covey.zoneVolumes" -}}
- name: zone
  emptyDir: { sizeLimit: 1Mi }
- name: zone-script
  configMap: { name: {{ include "covey.name" . }}-zone }
# Only the init container gets a token.
- name: zone-account
  projected:
    sources:
      - serviceAccountToken: { path: token, expirationSeconds: 600 }
      - configMap: { name: kube-root-ca.crt }
{{- end }}

{{- if .Values.zones.fromNode }}
{{- $name := include "covey.name" . }}
{{- $role := printf "%s.%s-zone" .Release.Namespace $name -}}
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "covey.metadata" (list . "node" "-zone") | nindent 2 }}
data:
  {{- (.Files.Glob "zone.mjs").AsConfig | nindent 2 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $role }}
rules:
  - { apiGroups: [""], resources: [nodes], verbs: [get] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ $role }}
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: {{ $role }} }
subjects:
  - { kind: ServiceAccount, name: {{ $name }}, namespace: {{ quote .Release.Namespace }} }
{{- end }}
