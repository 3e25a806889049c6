{{/* The variables from which a worker knows that a change would interrupt Tasuki itself. */}}
{{- define "tasuki.ownPlace" -}}
- { name: TASUKI_POD_NAME, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
- { name: TASUKI_POD_NAMESPACE, valueFrom: { fieldRef: { fieldPath: metadata.namespace } } }
- { name: TASUKI_POD_UID, valueFrom: { fieldRef: { fieldPath: metadata.uid } } }
- { name: TASUKI_NODE_NAME, valueFrom: { fieldRef: { fieldPath: spec.nodeName } } }
- { name: TASUKI_NODE_IP, valueFrom: { fieldRef: { fieldPath: status.hostIP } } }
{{- end -}}

{{/*
The pod template of the starter or of a worker.
Takes root, component, kind (starter or worker), own (its values), account, port (of management), token (whether it speaks to its cluster).
*/}}
{{- define "tasuki.pod" -}}
{{- $all := .root.Values.pods -}}
{{- $own := .own -}}
{{- $secrets := concat (default list $own.secrets) (compact (list $own.tlsSecret)) (default list $all.secrets) | uniq -}}
metadata:
  labels:
    {{- include "tasuki.labels" (list .root .component) | nindent 4 }}
    {{- with $all.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
  annotations:
    # New settings make new pods, except for the sections that running pods reload.
    checksum/config: {{ omit (include "tasuki.config" .root | fromYaml) "alerts" "api" "fixes" "people" "policy" "runbook-settings" "runners" "severities" "shipped" | toYaml | sha256sum | trunc 16 | quote }}
    {{- with $all.annotations }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  serviceAccountName: {{ .account }}
  automountServiceAccountToken: {{ .token }}
  # A Service called "tasuki-starter" would set TASUKI_STARTER_PORT, which is a key of tasuki.yml.
  enableServiceLinks: false
  # A worker gives its action handlers 10 s to finish; what they had begun is settled by the next worker.
  terminationGracePeriodSeconds: 45
  securityContext:
    {{- include "tasuki.securityContext" .root | nindent 4 }}
  {{- with .root.Values.image.pullSecrets }}
  imagePullSecrets:
    {{- range . }}
    - name: {{ . }}
    {{- end }}
  {{- end }}
  {{- with default $all.priorityClassName $own.priorityClassName }}
  priorityClassName: {{ . }}
  {{- end }}
  {{- with default $all.nodeSelector $own.nodeSelector }}
  nodeSelector:
    {{- toYaml . | nindent 4 }}
  {{- end }}
  {{- with default $all.tolerations $own.tolerations }}
  tolerations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
  topologySpreadConstraints:
    {{- range list "kubernetes.io/hostname" "topology.kubernetes.io/zone" }}
    - topologyKey: {{ . }}
      maxSkew: 1
      whenUnsatisfiable: ScheduleAnyway
      matchLabelKeys: [pod-template-hash]
      labelSelector:
        matchLabels:
          {{- include "tasuki.selector" (list $.root $.component) | nindent 10 }}
    {{- end }}
  containers:
    - name: {{ .kind }}
      image: {{ include "tasuki.image" .root }}
      imagePullPolicy: {{ .root.Values.image.pullPolicy }}
      args: ["@{{ .kind }}"]
      env:
        - name: TASUKI_CONFIG
          value: /etc/tasuki/tasuki.yml
        {{- with .own.pools }}
        - name: TASUKI_WORKER_POOLS
          value: {{ join "," . | quote }}
        {{- end }}
        {{- if eq .kind "worker" }}
        {{- include "tasuki.ownPlace" . | nindent 8 }}
        {{- end }}
        {{- $env := merge (deepCopy (default dict $own.env)) $all.env }}
        {{- include "tasuki.noProxy" (list .root $env) | nindent 8 }}
        - name: JDK_JAVA_OPTIONS
          value: {{ default $all.javaOptions $own.javaOptions | quote }}
        {{- with .own.tlsSecret }}
        # Micronaut's own settings: HTTPS on the port of the API, not on that of management.
        - { name: MICRONAUT_SERVER_SSL_ENABLED, value: "true" }
        - { name: MICRONAUT_SERVER_SSL_PORT, value: "8080" }
        - { name: MICRONAUT_SERVER_SSL_KEY_NAME, value: starter }
        - { name: MICRONAUT_CERTIFICATE_FILE_STARTER_FORMAT, value: PEM }
        - { name: MICRONAUT_CERTIFICATE_FILE_STARTER_PATH, value: /run/secrets/{{ . }}/tls.key }
        - { name: MICRONAUT_CERTIFICATE_FILE_STARTER_CERTIFICATE_PATH, value: /run/secrets/{{ . }}/tls.crt }
        {{- end }}
        {{- range $name, $value := $env }}
        - name: {{ $name }}
          value: {{ $value | quote }}
        {{- end }}
      ports:
        {{- if eq .kind "starter" }}
        - name: http
          containerPort: 8080
        {{- end }}
        - name: management
          containerPort: {{ .port }}
      # Up to ten minutes: on a node with no processor to spare, a restart would only begin the same work again.
      startupProbe:
        httpGet: { path: /health/live, port: management }
        periodSeconds: 2
        failureThreshold: 300
      livenessProbe:
        httpGet: { path: /health/live, port: management }
        periodSeconds: 10
        timeoutSeconds: 5
        failureThreshold: 6
      readinessProbe:
        httpGet: { path: /health/ready, port: management }
        periodSeconds: 5
        timeoutSeconds: 5
      {{- if eq .kind "starter" }}
      lifecycle:
        # Load balancers go on sending for a moment after a pod was told to end.
        preStop: { sleep: { seconds: 5 } }
      {{- end }}
      resources:
        {{- toYaml (default $all.resources $own.resources) | nindent 8 }}
      securityContext:
        allowPrivilegeEscalation: false
        readOnlyRootFilesystem: true
        capabilities: { drop: [ALL] }
      volumeMounts:
        # The whole folder: a kubelet never updates a single file that is mounted by subPath.
        - { name: config, mountPath: /etc/tasuki, readOnly: true }
        {{- if include "tasuki.payloadVolume" .root }}
        - { name: payloads, mountPath: /var/lib/tasuki/payloads }
        {{- end }}
        {{- if include "tasuki.spoolVolume" .root }}
        - { name: spool, mountPath: /var/spool/tasuki }
        {{- end }}
        - { name: tmp, mountPath: /tmp }
        {{- if include "tasuki.journalClaim" .root }}
        - { name: journal, mountPath: /var/lib/tasuki/journal }
        {{- end }}
        {{- if .root.Values.runbooks.configMap }}
        - { name: runbooks, mountPath: /etc/tasuki/runbooks, readOnly: true }
        {{- end }}
        {{- if include "tasuki.pluginVolume" .root }}
        - { name: plugins, mountPath: /etc/tasuki/plugins, readOnly: true }
        {{- end }}
        {{- range $number, $secret := $secrets }}
        - { name: secret-{{ $number }}, mountPath: /run/secrets/{{ $secret }}, readOnly: true }
        {{- end }}
        {{- if eq (default "" .own.thisCluster) "change" }}
        - { name: changes, mountPath: /run/secrets/changes, readOnly: true }
        {{- end }}
  volumes:
    - name: config
      configMap: { name: {{ include "tasuki.name" .root }} }
    {{- if include "tasuki.payloadVolume" .root }}
    - name: payloads
      persistentVolumeClaim: { claimName: {{ include "tasuki.claim" .root }} }
    {{- end }}
    {{- if include "tasuki.spoolVolume" .root }}
    - name: spool
      emptyDir: { sizeLimit: 256Mi }
    {{- end }}
    - name: tmp
      emptyDir: { sizeLimit: 256Mi }
    {{- with include "tasuki.journalClaim" .root }}
    - name: journal
      persistentVolumeClaim: { claimName: {{ . }} }
    {{- end }}
    {{- if .root.Values.runbooks.configMap }}
    - name: runbooks
      configMap: { name: {{ .root.Values.runbooks.configMap }} }
    {{- end }}
    {{- with include "tasuki.pluginVolume" .root }}
    - {{ . }}
    {{- end }}
    {{- range $number, $secret := $secrets }}
    - name: secret-{{ $number }}
      secret: { secretName: {{ $secret }}, defaultMode: 0440 }
    {{- end }}
    {{- if eq (default "" .own.thisCluster) "change" }}
    - name: changes
      secret: { secretName: {{ include "tasuki.name" .root }}-changes, defaultMode: 0440 }
    {{- end }}
{{- end -}}

{{/* The security context of every pod. */}}
{{- define "tasuki.securityContext" -}}
{{- $pods := .Values.pods -}}
{{- $context := dict "runAsNonRoot" true "fsGroupChangePolicy" "OnRootMismatch" "seccompProfile" (dict "type" "RuntimeDefault") -}}
{{- range $key, $value := $pods.securityContext -}}
{{- $context = ternary (omit $context $key) (set $context $key $value) (kindIs "invalid" $value) -}}
{{- end -}}
{{- if $pods.assignedUser -}}
{{- $context = omit $context "runAsUser" "runAsGroup" "fsGroup" -}}
{{- end -}}
{{- toYaml $context -}}
{{- end -}}
