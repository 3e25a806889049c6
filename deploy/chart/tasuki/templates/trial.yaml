{{- if include "tasuki.trial" . }}
{{- $name := include "tasuki.name" . }}
{{- $labels := include "tasuki.labels" (list . "trial") }}
{{- $selector := include "tasuki.selector" (list . "trial") }}
{{- $pods := .Values.pods }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}
  labels:
    {{- $labels | nindent 4 }}
data:
  tasuki.yml: |
    {{- include "tasuki.trialConfig" . | nindent 4 }}
{{- with include "tasuki.earlierAlertToken" . }}
---
# An earlier release made this token, and senders of alerts may have it.
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}-alerts
  labels:
    {{- $labels | nindent 4 }}
data:
  token: {{ . }}
{{- end }}
{{- if not .Values.payloads.claim }}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: {{ $name }}-trial
  labels:
    {{- $labels | nindent 4 }}
  annotations:
    # It has the runs, the keys and the journal.
    helm.sh/resource-policy: keep
spec:
  accessModes: [ReadWriteOnce]
  {{- with .Values.payloads.storageClass }}
  storageClassName: {{ . }}
  {{- end }}
  resources:
    requests: { storage: {{ .Values.payloads.size }} }
{{- end }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}
  labels:
    {{- $labels | nindent 4 }}
spec:
  replicas: 1
  # The database has room for one server.
  strategy: { type: Recreate }
  selector:
    matchLabels:
      {{- $selector | nindent 6 }}
  template:
    metadata:
      labels:
        {{- $labels | nindent 8 }}
        {{- with $pods.labels }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      annotations:
        checksum/config: {{ omit (include "tasuki.trialConfig" . | fromYaml) "alerts" "fixes" "runbook-settings" "shipped" | toYaml | sha256sum | trunc 16 | quote }}
        {{- with $pods.annotations }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    spec:
      serviceAccountName: {{ $name }}
      enableServiceLinks: false
      terminationGracePeriodSeconds: 45
      securityContext:
        {{- include "tasuki.securityContext" . | nindent 8 }}
      {{- with .Values.image.pullSecrets }}
      imagePullSecrets:
        {{- range . }}
        - name: {{ . }}
        {{- end }}
      {{- end }}
      {{- with $pods.priorityClassName }}
      priorityClassName: {{ . }}
      {{- end }}
      nodeSelector: {{ toJson $pods.nodeSelector }}
      tolerations: {{ toJson $pods.tolerations }}
      initContainers:
        - name: keys
          args: ["@tasuki", init, --from=/etc/tasuki/chart/tasuki.yml, --user={{ .Values.trial.user }}]
          {{- include "tasuki.trialContainer" . | nindent 10 }}
      containers:
        - name: tasuki
          args: [-Xms8m, -Xmn2m, "-XX:TrimNativeHeapInterval=30000", "@tasuki", server, --from=/etc/tasuki/chart/tasuki.yml, --user={{ .Values.trial.user }}]
          {{- include "tasuki.trialContainer" . | nindent 10 }}
          ports:
            - { name: http, containerPort: 8080 }
            - { name: management, containerPort: 9090 }
            - { name: worker, containerPort: 9091 }
          # No liveness probe: the server itself restarts a part that ends.
          readinessProbe:
            httpGet: { path: /health/ready, port: management }
            periodSeconds: 5
            timeoutSeconds: 5
      volumes:
        - { name: data, persistentVolumeClaim: { claimName: {{ default (printf "%s-trial" $name) .Values.payloads.claim }} } }
        - { name: config, configMap: { name: {{ $name }} } }
        {{- with include "tasuki.alertSecret" . }}
        - { name: alerts, secret: { secretName: {{ . }}, defaultMode: 0440 } }
        {{- end }}
        - { name: tmp, emptyDir: { sizeLimit: 256Mi } }
        {{- if include "tasuki.trialChanges" . }}
        - { name: changes, secret: { secretName: {{ $name }}-changes, defaultMode: 0440 } }
        {{- end }}
        {{- with .Values.runbooks.configMap }}
        - { name: runbooks, configMap: { name: {{ . }} } }
        {{- end }}
        {{- with include "tasuki.pluginVolume" . }}
        - {{ . }}
        {{- end }}
        {{- range $number, $secret := $pods.secrets }}
        - { name: secret-{{ $number }}, secret: { secretName: {{ $secret }}, defaultMode: 0440 } }
        {{- end }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  labels:
    {{- $labels | nindent 4 }}
spec:
  selector:
    {{- $selector | nindent 4 }}
  ports: [{ name: http, port: 8080, targetPort: http }]
{{- with .Values.networkPolicy }}
{{- if .enabled }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $name }}
  labels:
    {{- $labels | nindent 4 }}
spec:
  podSelector:
    matchLabels:
      {{- $selector | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - ports: [{ port: http }]
      from: {{ toJson .starterFrom }}
    {{- with .managementFrom }}
    - ports: [{ port: management }, { port: worker }]
      from: {{ toJson . }}
    {{- end }}
{{- end }}
{{- end }}
{{- end }}
