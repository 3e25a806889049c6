{{- if not (include "tasuki.trial" .) }}
{{- /* Who reads is a worker's own account; who changes is another one, whose token the worker finds in a file. */ -}}
{{- $name := include "tasuki.name" . -}}
{{- $labels := include "tasuki.labels" (list . "this-cluster") -}}
{{- $readers := list -}}
{{- $changes := false -}}
{{- range .Values.workers -}}
{{- if has .thisCluster (list "read" "change") -}}
{{- $readers = append $readers (printf "%s-worker-%s" $name .name) -}}
{{- end -}}
{{- if eq (default "" .thisCluster) "change" -}}
{{- $changes = true -}}
{{- end -}}
{{- end -}}
{{- if $changes }}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $name }}-changes
  labels:
    {{- $labels | nindent 4 }}
automountServiceAccountToken: false
---
# Kubernetes fills it in: a pod can only project a token of its own account.
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}-changes
  labels:
    {{- $labels | nindent 4 }}
  annotations:
    kubernetes.io/service-account.name: {{ $name }}-changes
type: kubernetes.io/service-account-token
{{- end }}
{{- if .Values.thisCluster.createRoles }}
{{- $text := default (.Files.Get "files/roles.yaml") .Values.thisCluster.roles }}
{{- range $document := regexSplit "(?m)^---" $text -1 }}
{{- $role := fromYaml $document }}
{{- $kind := default "" (dig "metadata" "name" "" $role) | splitList "-" | last }}
{{- /* What runners need is a Role in their namespace. */}}
{{- $namespace := dig "metadata" "namespace" "" $role }}
{{- $type := empty $namespace | ternary "ClusterRole" "Role" }}
{{- if or (and (eq $kind "read") $readers) (and (eq $kind "change") $changes) }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ $type }}
metadata:
  name: {{ $name }}-{{ $kind }}
  {{- with $namespace }}
  namespace: {{ quote . }}
  {{- end }}
  labels:
    {{- $labels | nindent 4 }}
rules:
  {{- toYaml $role.rules | nindent 2 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ $type }}Binding
metadata:
  name: {{ $name }}-{{ $kind }}
  {{- with $namespace }}
  namespace: {{ quote . }}
  {{- end }}
  labels:
    {{- $labels | nindent 4 }}
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: {{ $type }}, name: {{ $name }}-{{ $kind }} }
subjects:
  {{- range (eq $kind "read" | ternary $readers (list (printf "%s-changes" $name))) }}
  - { kind: ServiceAccount, name: {{ . }}, namespace: {{ $.Release.Namespace }} }
  {{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
