{{/* Whether this is the trial. No other installation can run without keys. */}}
{{- define "tasuki.trial" -}}
{{- if not (or .Values.config.temporal .Values.config.keys) }}yes{{ end -}}
{{- end -}}

{{/* What "tasuki init" adds its keys to. The values under "config" count over these. */}}
{{- define "tasuki.trialConfig" -}}
{{- $trial := .Values.trial -}}
{{- $cluster := dict "in-cluster" true "environment" "production" "owner" "@team" -}}
{{- $may := list (dict "verbs" (list "command") "who" (list "@team")) -}}
{{- if $trial.allow -}}
{{- $_ := set $cluster "change" (dict "token-file" "/run/secrets/changes/token") -}}
{{- $may = append $may (dict "verbs" (list "execute") "runbooks" $trial.allow "who" (list "@team")) -}}
{{- end -}}
{{- $alerts := dict "source" "alertmanager" "targets" (list $trial.cluster) "tokens" (list "file:/run/secrets/alerts/token")
      "poll" (dict "cluster" $trial.cluster "starter" "http://127.0.0.1:8080") -}}
{{- $usual := dict
      "temporal" (default (dict "address" "127.0.0.1:7233" "namespace" "default" "database" "data/temporal.db") $trial.temporal)
      "console" (dict "enabled" true)
      "clusters" (dict $trial.cluster $cluster)
      "alerts" (dict "main" $alerts)
      "people" (dict "members" (dict $trial.user dict) "groups" (dict "@team" (list $trial.user)))
      "policy" (dict "alert-is-requester" true "gates" (list (dict "approvers" (list "@owner"))) "may" $may)
      "evidence" (dict "folder" "data/evidence")
      "journal" (dict "folder" "data/journal")
      "starter" (dict "host" "0.0.0.0")
      "worker" (dict "host" "0.0.0.0") -}}
{{- if .Values.runbooks.configMap -}}
{{- $_ := set $usual "runbooks" (list "/etc/tasuki/runbooks") -}}
{{- end -}}
{{- mustMergeOverwrite $usual (deepCopy .Values.config) | toYaml -}}
{{- end -}}

{{/* As JSON, the rules to read and to change: what diagnoses need, and what the allowed runbooks add. */}}
{{- define "tasuki.trialRights" -}}
{{- $rights := .Files.Get "files/trial-rights.json" | fromJson -}}
{{- $read := $rights.read -}}
{{- $change := list -}}
{{- range .Values.trial.allow -}}
{{- if not (hasKey $rights.runbooks .) -}}
{{- fail (printf "trial.allow names %q, which is no shipped runbook that works on a cluster; \"tasuki runbooks\" lists them" .) -}}
{{- end -}}
{{- $read = concat $read (get $rights.runbooks .).read -}}
{{- $change = concat $change (get $rights.runbooks .).change -}}
{{- end -}}
{{- dict "read" (uniq $read) "change" (uniq $change) | toJson -}}
{{- end -}}

{{/* What both containers of the trial have. */}}
{{- define "tasuki.trialContainer" -}}
image: {{ include "tasuki.image" . }}
imagePullPolicy: {{ .Values.image.pullPolicy }}
env:
  - { name: TASUKI_CONFIG, value: /var/lib/tasuki/tasuki.yml }
  # Where commands in this pod find the user's token.
  - { name: XDG_CONFIG_HOME, value: /var/lib/tasuki/user }
  {{- range $name, $value := .Values.pods.env }}
  - { name: {{ $name }}, value: {{ $value | quote }} }
  {{- end }}
resources:
  {{- toYaml .Values.trial.resources | nindent 2 }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: { drop: [ALL] }
volumeMounts:
  - { name: data, mountPath: /var/lib/tasuki }
  - { name: config, mountPath: /etc/tasuki/chart, readOnly: true }
  - { name: alerts, mountPath: /run/secrets/alerts, readOnly: true }
  - { name: tmp, mountPath: /tmp }
  {{- if .Values.trial.allow }}
  - { name: changes, mountPath: /run/secrets/changes, readOnly: true }
  {{- end }}
  {{- if .Values.runbooks.configMap }}
  - { name: runbooks, mountPath: /etc/tasuki/runbooks, readOnly: true }
  {{- end }}
  {{- range $number, $secret := .Values.pods.secrets }}
  - { name: secret-{{ $number }}, mountPath: /run/secrets/{{ $secret }}, readOnly: true }
  {{- end }}
{{- end -}}
