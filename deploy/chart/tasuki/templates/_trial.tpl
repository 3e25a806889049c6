{{/* Whether this is the trial. No other installation can run without keys. */}}
{{- define "tasuki.trial" -}}
{{- if not (or .Values.config.temporal .Values.config.keys) }}yes{{ end -}}
{{- end -}}

{{/* The token in the Secret that release 0.4 made, in base64; empty if there is none. */}}
{{- define "tasuki.earlierAlertToken" -}}
{{- $secret := lookup "v1" "Secret" .Release.Namespace (printf "%s-alerts" (include "tasuki.name" .)) -}}
{{- if eq (dig "metadata" "annotations" "meta.helm.sh/release-name" "" $secret) .Release.Name -}}
{{- dig "data" "token" "" $secret -}}
{{- end -}}
{{- end -}}

{{/*
The Secret with the token for alerts. Without one, "tasuki init" makes a token on the volume.
The chart makes none, because Argo CD renders it without "lookup" and would get a new one each time.
*/}}
{{- define "tasuki.alertSecret" -}}
{{- if .Values.trial.alertSecret -}}
{{- .Values.trial.alertSecret -}}
{{- else if include "tasuki.earlierAlertToken" . -}}
{{- include "tasuki.name" . }}-alerts
{{- end -}}
{{- end -}}

{{/* As JSON, the ids of the runbooks that trial.allow names, directly or by their set. */}}
{{- define "tasuki.trialRunbooks" -}}
{{- $sets := (.Files.Get "files/trial-rights.json" | fromJson).sets -}}
{{- $ids := list -}}
{{- range .Values.trial.allow -}}
{{- $ids = concat $ids (get $sets . | default (list .)) -}}
{{- end -}}
{{- uniq $ids | toJson -}}
{{- end -}}

{{/* Whether the trial has an account for changes. It also starts the scripts of Jobs and pods. */}}
{{- define "tasuki.trialChanges" -}}
{{- if or .Values.trial.allow (include "tasuki.trialRunnerRights" . | fromJson).change }}yes{{ end -}}
{{- end -}}

{{/* Takes [a mapping, additions]. Unlike Helm's merge, it extends lists, and an empty value removes nothing. */}}
{{- define "tasuki.extend" -}}
{{- $into := first . -}}
{{- range $key, $added := last . -}}
{{- $present := get $into $key -}}
{{- if kindIs "invalid" $added -}}
{{- else if and (kindIs "map" $present) (kindIs "map" $added) -}}
{{- include "tasuki.extend" (list $present $added) -}}
{{- else if and (kindIs "slice" $present) (not (kindIs "map" $added)) -}}
{{- $_ := set $into $key (concat $present (kindIs "slice" $added | ternary $added (list $added)) | uniq) -}}
{{- else -}}
{{- $_ := set $into $key $added -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/* What "tasuki init" adds its keys to: the trial's own settings, extended by "config". */}}
{{- define "tasuki.trialConfig" -}}
{{- $trial := .Values.trial -}}
{{- $cluster := dict "in-cluster" true "environment" "production" "owner" "@team" -}}
{{- $may := list (dict "verbs" (list "command") "who" (list "@team")) -}}
{{- if include "tasuki.trialChanges" . -}}
{{- $_ := set $cluster "change" (dict "token-file" "/run/secrets/changes/token") -}}
{{- end -}}
{{- if $trial.allow -}}
{{- $may = append $may (dict "verbs" (list "execute") "runbooks" (include "tasuki.trialRunbooks" . | fromJsonArray) "targets" (list $trial.cluster) "who" (list "@team")) -}}
{{- end -}}
{{- $poll := dict "cluster" $trial.cluster "starter" "http://127.0.0.1:8080" -}}
{{- with $trial.alertmanager -}}
{{- $_ := set $poll (contains "://" . | ternary "url" "service") . -}}
{{- end -}}
{{- $token := empty (include "tasuki.alertSecret" .) | ternary "/var/lib/tasuki/secrets/alerts.main.token" "/run/secrets/alerts/token" -}}
{{- $alerts := dict "source" "alertmanager" "targets" (list $trial.cluster) "tokens" (list (print "file:" $token)) "poll" $poll -}}
{{- $team := list $trial.user -}}
{{- if kindIs "map" (get (default dict (.Values.config.people).groups) "@team") -}}
{{- $team = dict "members" $team -}}
{{- end -}}
{{- $usual := dict
      "temporal" (default (dict "address" "127.0.0.1:7233" "namespace" "default" "database" "data/temporal.db") $trial.temporal)
      "console" (dict "enabled" true)
      "clusters" (dict $trial.cluster $cluster)
      "alerts" (dict "main" $alerts)
      "people" (dict "members" (dict $trial.user dict) "groups" (dict "@team" $team))
      "policy" (dict "alert-is-requester" true "may" $may)
      "evidence" (dict "folder" "data/evidence")
      "journal" (dict "folder" "data/journal")
      "starter" (dict "host" "0.0.0.0")
      "worker" (dict "host" "0.0.0.0") -}}
{{- if and .Values.runbooks.configMap (include "tasuki.gitPort" .) -}}
{{- fail "runbooks.configMap and config.runbooks.repository are both set; runbooks come from one of them" -}}
{{- else if .Values.runbooks.configMap -}}
{{- $_ := set $usual "runbooks" (list "/etc/tasuki/runbooks") -}}
{{- end -}}
{{- if include "tasuki.pluginVolume" . -}}
{{- $_ := set $usual "plugins" (dict "folder" "/etc/tasuki/plugins") -}}
{{- end -}}
{{- with $trial.prometheus -}}
{{- $_ := set $usual "systems" (dict "prometheus" (dict "kind" "prometheus" "url" . "targets" (list $trial.cluster))) -}}
{{- end -}}
{{- if not (kindIs "invalid" .Values.config.shipped) -}}
{{- $shipped := (.Files.Get "files/trial-rights.json" | fromJson).runbooks -}}
{{- range include "tasuki.trialRunbooks" . | fromJsonArray -}}
{{- if hasKey $shipped . -}}
{{- include "tasuki.extend" (list $usual (dict "shipped" (list .))) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- include "tasuki.extend" (list $usual (deepCopy .Values.config)) -}}
{{- /* The first rule that fits a gate applies, so the trial's comes last, unless another fits every gate. */ -}}
{{- $fallback := list (dict "approvers" (list "@owner")) -}}
{{- range $usual.policy.gates -}}
{{- if not (or .risks .environments .severities) }}{{ $fallback = list }}{{ end -}}
{{- end -}}
{{- include "tasuki.extend" (list $usual.policy (dict "gates" $fallback)) -}}
{{- toYaml $usual -}}
{{- end -}}

{{/* As JSON, the rules to read and to change: what diagnoses need, and what the allowed runbooks add. */}}
{{- define "tasuki.trialRights" -}}
{{- $rights := .Files.Get "files/trial-rights.json" | fromJson -}}
{{- $read := $rights.read -}}
{{- $change := list -}}
{{- $scripted := list -}}
{{- range .Values.config.runners -}}
{{- $scripted = concat $scripted (toStrings (default dict .).runbooks) -}}
{{- end -}}
{{- range include "tasuki.trialRunbooks" . | fromJsonArray -}}
{{- if hasKey $rights.runbooks . -}}
{{- $read = concat $read (get $rights.runbooks .).read -}}
{{- $change = concat $change (get $rights.runbooks .).change -}}
{{- else if not (has . $scripted) -}}
{{- fail (printf "trial.allow names %q, which is not workload-fixes, a shipped runbook that works on a cluster, or a runbook that config.runners lists; allow any other runbook with a rule under config.policy.may" .) -}}
{{- end -}}
{{- end -}}
{{- /* The pod calls Alertmanager directly. It may use the API server's proxy only for a Service that the values name. */ -}}
{{- range (include "tasuki.trialConfig" . | fromYaml).alerts -}}
{{- if and (.poll).service (eq (toString (.poll).cluster) $.Values.trial.cluster) -}}
{{- $read = append $read (dict "apiGroups" (list "") "resources" (list "services/proxy") "verbs" (list "get")
      "resourceNames" (list (regexFind "[-a-z0-9]+:[0-9]+" .poll.service))) -}}
{{- end -}}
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
  {{- include "tasuki.ownPlace" . | nindent 2 }}
  {{- include "tasuki.noProxy" (list . .Values.pods.env) | nindent 2 }}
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
  {{- if include "tasuki.alertSecret" . }}
  - { name: alerts, mountPath: /run/secrets/alerts, readOnly: true }
  {{- end }}
  - { name: tmp, mountPath: /tmp }
  {{- if include "tasuki.trialChanges" . }}
  - { name: changes, mountPath: /run/secrets/changes, readOnly: true }
  {{- end }}
  {{- if .Values.runbooks.configMap }}
  - { name: runbooks, mountPath: /etc/tasuki/runbooks, readOnly: true }
  {{- end }}
  {{- if include "tasuki.pluginVolume" . }}
  - { name: plugins, mountPath: /etc/tasuki/plugins, readOnly: true }
  {{- end }}
  {{- range $number, $secret := .Values.pods.secrets }}
  - { name: secret-{{ $number }}, mountPath: /run/secrets/{{ $secret }}, readOnly: true }
  {{- end }}
{{- end -}}
