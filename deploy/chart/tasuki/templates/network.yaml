{{- if not (include "tasuki.trial" .) }}
{{- $name := include "tasuki.name" . -}}
{{- with .Values.networkPolicy -}}
{{- if .enabled }}
# Of all pods. Policies add up.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $name }}
  labels:
    {{- include "tasuki.labels" (list $ "network") | nindent 4 }}
spec:
  podSelector:
    matchLabels: { app.kubernetes.io/name: tasuki, app.kubernetes.io/instance: {{ include "tasuki.instance" $ }} }
  policyTypes: [Ingress, Egress]
  {{- with .managementFrom }}
  ingress:
    - ports: [{ port: management }]
      from:
        {{- toYaml . | nindent 8 }}
  {{- end }}
  egress:
    # Names.
    - ports: [{ port: 53, protocol: UDP }, { port: 53, protocol: TCP }]
    # Temporal.
    - ports: [{ port: {{ include "tasuki.temporalPort" $ }} }]
      {{- with .temporalAt }}
      to:
        {{- toYaml . | nindent 8 }}
      {{- end }}
    # AWS, Slack, PagerDuty, and API servers that listen there.
    - ports: [{ port: 443 }]
    {{- if include "tasuki.proxy" $ }}
    # The proxy.
    - ports: [{ port: {{ include "tasuki.proxyPort" $ }} }]
    {{- end }}
    {{- with dig "telemetry" "traces" "endpoint" "" $.Values.config }}
    # The collector of traces.
    - ports: [{ port: {{ include "tasuki.urlPort" . }} }]
    {{- end }}
    {{- if .podIdentity }}
    # The EKS Pod Identity Agent.
    - ports: [{ port: 80 }]
      to: [{ ipBlock: { cidr: 169.254.170.23/32 } }, { ipBlock: { cidr: "fd00:ec2::23/128" } }]
    {{- end }}
    {{- with .egress }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $name }}-starter
  labels:
    {{- include "tasuki.labels" (list $ "network") | nindent 4 }}
spec:
  podSelector:
    matchLabels:
      {{- include "tasuki.selector" (list $ "starter") | nindent 6 }}
  {{- with include "tasuki.gitPort" $ }}
  policyTypes: [Ingress, Egress]
  egress:
    # The Git server of the followed branch.
    - ports: [{ port: {{ . }} }]
  {{- else }}
  policyTypes: [Ingress]
  {{- end }}
  ingress:
    - ports: [{ port: http }]
      {{- with .starterFrom }}
      from:
        {{- toYaml . | nindent 8 }}
      {{- end }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $name }}-workers
  labels:
    {{- include "tasuki.labels" (list $ "network") | nindent 4 }}
spec:
  podSelector:
    matchLabels: { app.kubernetes.io/name: tasuki, app.kubernetes.io/instance: {{ include "tasuki.instance" $ }} }
    matchExpressions:
      - { key: app.kubernetes.io/component, operator: NotIn, values: [starter] }
  policyTypes: [Egress]
  egress:
    - ports: [{ port: {{ .apiServerPort }} }]
      {{- with .apiServerAt }}
      to:
        {{- toYaml . | nindent 8 }}
      {{- end }}
    {{- range include "tasuki.sshPorts" $ | fromJsonArray }}
    # The hosts of an SSH runner, or its jump host.
    - ports: [{ port: {{ . }} }]
    {{- end }}
    {{- range $.Values.config.workflows }}
    {{- with dig "temporal" "address" "" (default dict .) | regexFind ":[0-9]+$" }}
    # The Temporal of one of your own workflows.
    - ports: [{ port: {{ trimPrefix ":" . }} }]
    {{- end }}
    {{- end }}
    {{- range $.Values.config.alerts }}
    {{- with .poll }}
    # An Alertmanager that is polled.
    {{- if .url }}
    - ports: [{ port: {{ include "tasuki.urlPort" .url }} }]
    {{- else }}
    - ports: [{ port: 9093 }{{ with default "" .service | regexFind ":[0-9]+" | trimPrefix ":" }}{{ if ne . "9093" }}, { port: {{ . }} }{{ end }}{{ end }}]
      to: [{ namespaceSelector: { {{- with .service }} matchLabels: { kubernetes.io/metadata.name: {{ splitList "/" . | first | quote }} } {{ end -}} } }]
    {{- end }}
    {{- end }}
    {{- end }}
{{- end -}}
{{- end -}}
{{- end }}
