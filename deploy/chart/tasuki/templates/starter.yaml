{{- if not (include "tasuki.trial" .) }}
{{- $name := printf "%s-starter" (include "tasuki.name" .) }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $name }}
  labels:
    {{- include "tasuki.labels" (list . "starter") | nindent 4 }}
  {{- with .Values.starter.serviceAccountAnnotations }}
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
    {{- include "tasuki.labels" (list . "starter") | nindent 4 }}
spec:
  replicas: {{ .Values.starter.replicas }}
  selector:
    matchLabels:
      {{- include "tasuki.selector" (list . "starter") | nindent 6 }}
  # Pods of two releases must not run together.
  strategy: { type: Recreate }
  template:
    {{- include "tasuki.pod" (dict "root" . "component" "starter" "kind" "starter" "own" .Values.starter "account" $name "port" 9090 "token" false) | nindent 4 }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ $name }}
  labels:
    {{- include "tasuki.labels" (list . "starter") | nindent 4 }}
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      {{- include "tasuki.selector" (list . "starter") | nindent 6 }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  labels:
    {{- include "tasuki.labels" (list . "starter") | nindent 4 }}
spec:
  selector:
    {{- include "tasuki.selector" (list . "starter") | nindent 4 }}
  ports:
    - name: http
      port: 8080
      targetPort: http
      appProtocol: {{ empty .Values.starter.tlsSecret | ternary "http" "https" }}
{{- with .Values.starter.ingress }}
{{- if .enabled }}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{ $name }}
  labels:
    {{- include "tasuki.labels" (list $ "starter") | nindent 4 }}
  {{- with .annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  {{- with .className }}
  ingressClassName: {{ . }}
  {{- end }}
  {{- with .tlsSecret }}
  tls:
    - { hosts: [{{ $.Values.starter.ingress.host }}], secretName: {{ . }} }
  {{- end }}
  rules:
    - host: {{ .host }}
      http:
        paths:
          - path: /
            pathType: Prefix
            backend: { service: { name: {{ $name }}, port: { name: http } } }
{{- end }}
{{- end }}
{{- end }}
