{{- $monitoring := .Values.monitoring }}
{{- $labels := merge (include "tasuki.labels" (list . "monitoring") | fromYaml) (default dict $monitoring.labels) }}
{{- if $monitoring.podMonitor }}
{{- if and .Values.networkPolicy.enabled (not .Values.networkPolicy.managementFrom) }}
{{- fail "monitoring.podMonitor is true, but the network policy lets nobody read metrics; name your Prometheus under networkPolicy.managementFrom" }}
{{- end }}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ include "tasuki.name" . }}
  labels:
    {{- toYaml $labels | nindent 4 }}
spec:
  selector:
    matchLabels: { app.kubernetes.io/name: tasuki, app.kubernetes.io/instance: {{ include "tasuki.instance" . }} }
  podMetricsEndpoints:
    - { port: management, path: /metrics }
    {{- if include "tasuki.trial" . }}
    - { port: worker, path: /metrics }
    {{- end }}
{{- end }}
{{- if $monitoring.rules }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ include "tasuki.name" . }}
  labels:
    {{- toYaml $labels | nindent 4 }}
spec:
  {{- /* The links in the file are placeholders. */}}
  {{- regexReplaceAll "(?m)^ *runbook_url: .*$" (.Files.Get "files/tasuki.rules.yml") "" | fromYaml | toYaml | nindent 2 }}
{{- end }}
