{{- if not (include "tasuki.trial" .) }}
{{- range $worker := .Values.workers }}
{{- $component := printf "worker-%s" $worker.name }}
{{- $name := printf "%s-%s" (include "tasuki.name" $) $component }}
{{- $cluster := default "none" $worker.thisCluster }}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $name }}
  labels:
    {{- include "tasuki.labels" (list $ $component) | nindent 4 }}
  {{- with $worker.serviceAccountAnnotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
automountServiceAccountToken: false
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}
  labels:
    {{- include "tasuki.labels" (list $ $component) | nindent 4 }}
spec:
  replicas: {{ default 1 $worker.replicas }}
  selector:
    matchLabels:
      {{- include "tasuki.selector" (list $ $component) | nindent 6 }}
  # Pods of two releases must not run together.
  strategy: { type: Recreate }
  template:
    {{- include "tasuki.pod" (dict "root" $ "component" $component "kind" "worker" "own" $worker "account" $name "port" 9091 "token" (ne $cluster "none")) | nindent 4 }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ $name }}
  labels:
    {{- include "tasuki.labels" (list $ $component) | nindent 4 }}
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      {{- include "tasuki.selector" (list $ $component) | nindent 6 }}
{{- end }}
{{- end }}
