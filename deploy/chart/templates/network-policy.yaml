{{- if .Values.networkPolicy.enabled }}
{{- $nodes := include "covey.labels" (list . "node") -}}
# A pod runs up to 48 nodes, which have consecutive admin and gRPC ports.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- include "covey.metadata" (list . "node" "") | nindent 2 }}
spec:
  podSelector:
    matchLabels:
      {{- $nodes | nindent 6 }}
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - podSelector:
            matchLabels:
              {{- $nodes | nindent 14 }}
    - from:
        - podSelector:
            matchLabels:
              {{- include "covey.labels" (list . "controller") | nindent 14 }}
      ports:
        - { port: 8080, endPort: 8127, protocol: TCP }
    # Clients, including this release's own pods.
    - from:
        - podSelector:
            matchLabels:
              {{- omit (fromYaml $nodes) "app.kubernetes.io/component" | toYaml | nindent 14 }}
        {{- with .Values.networkPolicy.clients }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      ports:
        - { port: 8000, protocol: TCP }
        - { port: 7000, endPort: 7047, protocol: TCP }
    {{- with .Values.networkPolicy.regions }}
    # Linked regions.
    - from:
        {{- toYaml . | nindent 8 }}
      ports:
        - { port: 8000, protocol: TCP }
    {{- end }}
    {{- if ne .Values.service.type "ClusterIP" }}
    # Connections from outside can arrive with the address of a client, a load balancer or a machine.
    - ports:
        - { port: 8000, protocol: TCP }
        - { port: 7000, protocol: TCP }
    {{- end }}
    {{- if .Values.monitoring.enabled }}
    - from:
        - namespaceSelector:
            matchLabels: { kubernetes.io/metadata.name: {{ quote .Values.monitoring.namespace }} }
          podSelector:
            matchLabels: { app.kubernetes.io/name: prometheus }
      ports:
        - { port: 8080, protocol: TCP }
    {{- end }}
  egress:
    - to:
        - podSelector:
            matchLabels:
              {{- $nodes | nindent 14 }}
    # DNS servers are not always pods: many clusters run a cache on each machine.
    - ports:
        - { port: 53, protocol: UDP }
        - { port: 53, protocol: TCP }
    {{- with .Values.backups.s3.endpoint }}
    {{- $url := urlParse . }}
    {{- $port := regexFind ":[0-9]+$" $url.host | trimPrefix ":" | default (ternary "80" "443" (eq $url.scheme "http")) }}
    # The object store and STS have no fixed addresses.
    - ports:
        {{- range list $port "443" | uniq }}
        - { port: {{ . }}, protocol: TCP }
        {{- end }}
    {{- if not $.Values.backups.s3.existingSecret }}
    # The agent of EKS Pod Identity.
    - to:
        - ipBlock: { cidr: 169.254.170.23/32 }
        - ipBlock: { cidr: "fd00:ec2::23/128" }
      ports:
        - { port: 80, protocol: TCP }
    {{- end }}
    {{- end }}
    {{- if or .Values.zones.fromNode .Values.trustServiceAccounts }}
    # The API server, which no label selects. Policies see its own port, not that of the Service `kubernetes`.
    - ports:
        - { port: 443, protocol: TCP }
        - { port: 6443, protocol: TCP }
        - { port: 8443, protocol: TCP }
    {{- end }}
    {{- with .Values.networkPolicy.regions }}
    # Linked regions.
    - to:
        {{- toYaml . | nindent 8 }}
      ports:
        {{- range $.Values.networkPolicy.regionPorts }}
        - { port: {{ . }}, protocol: TCP }
        {{- end }}
    {{- end }}
    {{- with .Values.networkPolicy.extraEgress }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
{{- end }}
