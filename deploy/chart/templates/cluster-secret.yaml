{{- define "covey.clusterSecretRules" }}
# RBAC cannot restrict `create` by name.
- { apiGroups: [""], resources: [configmaps{{ if not .Values.clusterSecret.existingSecret }}, secrets{{ end }}], verbs: [create] }
- { apiGroups: [""], resources: [configmaps], resourceNames: [{{ include "covey.name" . }}-ca], verbs: [update] }
{{- end }}

{{- define "covey.hook" -}}
{{ include "covey.metadata" (list . "provision" "-provision-secret") }}
annotations:
  helm.sh/hook: pre-install,pre-upgrade,pre-rollback
  helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
{{- end }}

{{- $name := include "covey.name" . }}
{{- include "covey.account" (dict "metadata" (include "covey.hook" .) "rules" (include "covey.clusterSecretRules" .)) }}
---
# Creates the cluster's Secret unless it exists, and writes the CA certificates to a ConfigMap. Neither belongs to the
# release, so Helm neither replaces nor deletes them. The Job may not change or delete a Secret.
apiVersion: batch/v1
kind: Job
metadata:
  {{- include "covey.hook" . | nindent 2 }}
    helm.sh/hook-weight: "1"
spec:
  template:
    metadata:
      labels:
        {{- include "covey.labels" (list . "provision") | nindent 8 }}
    spec:
      {{- include "covey.pod" . | nindent 6 }}
      serviceAccountName: {{ $name }}-provision-secret
      restartPolicy: OnFailure
      terminationGracePeriodSeconds: 1
      containers:
        - name: provision
          {{- include "covey.container" . | nindent 10 }}
          args:
            - provision
            - cluster-secret
            - --mounted=/etc/covey/secret/cluster-secret
            - --secret={{ include "covey.clusterSecret" . }}
            - --ca-config-map={{ $name }}-ca
            {{- if .Values.clusterSecret.protect }}
            - --protect
            {{- end }}
          resources:
            {{- toYaml .Values.controller.resources | nindent 12 }}
          volumeMounts:
            - { name: secret, mountPath: /etc/covey/secret, readOnly: true }
      volumes:
        - name: secret
          secret:
            secretName: {{ include "covey.clusterSecret" . | quote }}
            defaultMode: 288 # r--r-----
            optional: {{ empty .Values.clusterSecret.existingSecret }}
