{{- define "tasuki.name" -}}
{{- if .Values.fullnameOverride -}}
{{- .Values.fullnameOverride -}}
{{- else if contains "tasuki" .Release.Name -}}
{{- .Release.Name | trunc 35 | trimSuffix "-" -}}
{{- else -}}
{{- printf "%s-tasuki" (.Release.Name | trunc 28 | trimSuffix "-") -}}
{{- end -}}
{{- end -}}

{{/* Tells apart the copies of this chart, also those in one release. */}}
{{- define "tasuki.instance" -}}
{{- default .Release.Name .Values.fullnameOverride | quote -}}
{{- end -}}

{{/* What a Service, a budget or a policy finds pods by. Takes [root, component]. */}}
{{- define "tasuki.selector" -}}
app.kubernetes.io/name: tasuki
app.kubernetes.io/instance: {{ include "tasuki.instance" (index . 0) }}
app.kubernetes.io/component: {{ index . 1 }}
{{- end -}}

{{/* Of every object: "part-of" makes it one that no runbook changes. Takes [root, component]. */}}
{{- define "tasuki.labels" -}}
{{ include "tasuki.selector" . }}
app.kubernetes.io/part-of: tasuki
app.kubernetes.io/managed-by: {{ (index . 0).Release.Service }}
app.kubernetes.io/version: {{ (index . 0).Chart.AppVersion | quote }}
helm.sh/chart: {{ printf "%s-%s" (index . 0).Chart.Name (index . 0).Chart.Version | replace "+" "_" }}
{{- end -}}

{{- define "tasuki.image" -}}
{{- $repository := required "image.repository is empty; write where your CI pushed the image, such as registry.example.com/ops/tasuki" .Values.image.repository -}}
{{- if .Values.image.digest -}}
{{- printf "%s@%s" $repository .Values.image.digest -}}
{{- else -}}
{{- printf "%s:%s" $repository (default .Chart.AppVersion .Values.image.tag) -}}
{{- end -}}
{{- end -}}

{{- define "tasuki.claim" -}}
{{- default (printf "%s-payloads" (include "tasuki.name" .)) .Values.payloads.claim -}}
{{- end -}}
