{{- /* The pod reads with its own account. The account for changes exists only while trial.allow or a runner needs it. */ -}}
{{- if include "tasuki.trial" . }}
{{- $name := include "tasuki.name" . }}
{{- $labels := include "tasuki.labels" (list . "trial") }}
{{- $rights := include "tasuki.trialRights" . | fromJson }}
{{- $accounts := dict "read" $name }}
{{- if include "tasuki.trialChanges" . }}
{{- $_ := set $accounts "change" (printf "%s-changes" $name) }}
---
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
{{- range $kind, $account := $accounts }}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $account }}
  labels:
    {{- $labels | nindent 4 }}
{{- if $.Values.thisCluster.createRoles }}
{{- /* These names differ from those that "tasuki permissions" prints, so applying its output takes no right away. */}}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $name }}-trial-{{ $kind }}
  labels:
    {{- $labels | nindent 4 }}
rules:
  {{- get $rights $kind | toYaml | nindent 2 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ $name }}-trial-{{ $kind }}
  labels:
    {{- $labels | nindent 4 }}
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: {{ $name }}-trial-{{ $kind }} }
subjects: [{ kind: ServiceAccount, name: {{ $account }}, namespace: {{ $.Release.Namespace }} }]
{{- range $namespace, $rules := get (include "tasuki.trialRunnerRights" $ | fromJson) $kind }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $name }}-runners-{{ $kind }}
  namespace: {{ quote $namespace }}
  labels:
    {{- $labels | nindent 4 }}
rules:
  {{- toYaml $rules | nindent 2 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $name }}-runners-{{ $kind }}
  namespace: {{ quote $namespace }}
  labels:
    {{- $labels | nindent 4 }}
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }}-runners-{{ $kind }} }
subjects: [{ kind: ServiceAccount, name: {{ $account }}, namespace: {{ $.Release.Namespace }} }]
{{- end }}
{{- end }}
{{- end }}
{{- end }}
