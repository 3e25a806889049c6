{{/* tasuki.yml: what the values say, and what only the chart knows. */}}
{{- define "tasuki.config" -}}
{{- $own := dict
      "starter" (dict "host" "0.0.0.0" "port" 8080 "management-port" 9090)
      "worker" (dict "host" "0.0.0.0" "management-port" 9091) -}}
{{- if include "tasuki.payloadVolume" . -}}
{{- $_ := set $own "evidence" (dict "folder" "/var/lib/tasuki/payloads") -}}
{{- else if not (dig "evidence" "s3" "" .Values.config) -}}
{{- fail "payloads.volume is false and config.evidence.s3 is empty; name a bucket there" -}}
{{- end -}}
{{- if and .Values.runbooks.configMap (include "tasuki.gitPort" .) -}}
{{- fail "runbooks.configMap and config.runbooks.repository are both set; runbooks come from one of them" -}}
{{- else if .Values.runbooks.bundle -}}
{{- $_ := set $own "runbooks" (dict "bundle" (printf "runbooks/%s" .Values.runbooks.bundle)) -}}
{{- else if .Values.runbooks.configMap -}}
{{- $_ := set $own "runbooks" (list "runbooks") -}}
{{- end -}}
{{- if include "tasuki.pluginVolume" . -}}
{{- $_ := set $own "plugins" (dict "folder" "plugins") -}}
{{- end -}}
{{- if and .Release.IsInstall (include "tasuki.unprotected" .) -}}
{{- fail (printf "config lacks %s; run \"tasuki setup --values FILE\" for your values, which adds the keys" (include "tasuki.unprotected" .)) -}}
{{- end -}}
{{- if include "tasuki.journalClaim" . -}}
{{- $_ := set $own "journal" (dict "folder" "/var/lib/tasuki/journal") -}}
{{- end -}}
{{- if include "tasuki.spoolVolume" . -}}
{{- $_ := set $own "journal" (merge (dict "spool" "/var/spool/tasuki") (default dict $own.journal)) -}}
{{- end -}}
{{- mustMergeOverwrite (deepCopy .Values.config) $own | toYaml -}}
{{- end -}}

{{/* The settings without which no new run changes anything. An upgrade may lack them, so that its open runs go on. */}}
{{- define "tasuki.unprotected" -}}
{{- $missing := list -}}
{{- if not .Values.config.journal }}{{ $missing = append $missing "journal" }}{{ end -}}
{{- if not (get (default dict (.Values.config.keys).history) "required-from") }}{{ $missing = append $missing "keys.history.required-from" }}{{ end -}}
{{- join " and " $missing -}}
{{- end -}}

{{/* The claim of a journal that has no other store. The chart makes one if it knows how to make that of the payloads. */}}
{{- define "tasuki.journalClaim" -}}
{{- $journal := default dict .Values.config.journal -}}
{{- if (.Values.journal).claim -}}
{{- .Values.journal.claim -}}
{{- else if or (not $journal) $journal.s3 $journal.postgresql $journal.folder -}}
{{- else if and (include "tasuki.payloadVolume" .) (not .Values.payloads.claim) -}}
{{- include "tasuki.name" . }}-journal
{{- else -}}
{{- fail "the journal has no store; set journal.claim, config.journal.s3 or config.journal.postgresql" -}}
{{- end -}}
{{- end -}}

{{/* Empty without one. */}}
{{- define "tasuki.payloadVolume" -}}
{{- if .Values.payloads.volume }}yes{{ end -}}
{{- end -}}

{{/* As JSON, the volume with the plug-ins; empty without one. */}}
{{- define "tasuki.pluginVolume" -}}
{{- with (.Values.plugins).volume -}}
{{- if ($.Values.config.plugins).folder -}}
{{- fail "plugins.volume and config.plugins.folder are both set; keep the folder only if the jars are in your image" -}}
{{- end -}}
{{- merge (dict "name" "plugins") . | toJson -}}
{{- end -}}
{{- end -}}

{{/* Whether each pod needs a folder for the journal's spool, which is otherwise on the volume of payloads. */}}
{{- define "tasuki.spoolVolume" -}}
{{- if and .Values.config.journal (not (dig "journal" "spool" "" .Values.config)) (not (include "tasuki.payloadVolume" .)) }}yes{{ end -}}
{{- end -}}

{{- define "tasuki.temporalPort" -}}
{{- $address := dig "temporal" "address" "" .Values.config -}}
{{- required "config.temporal.address is empty; write host:port of Temporal, such as temporal.example.com:7233" $address | splitList ":" | last -}}
{{- end -}}

{{/* The proxy of tasuki.yml, else of the variables of all pods; empty if there is none. */}}
{{- define "tasuki.proxy" -}}
{{- $env := default dict .Values.pods.env -}}
{{- $proxy := coalesce (dig "outbound" "proxy" "" .Values.config) $env.HTTPS_PROXY $env.https_proxy "none" -}}
{{- if ne $proxy "none" }}{{ $proxy }}{{ end -}}
{{- end -}}

{{- define "tasuki.proxyPort" -}}
{{- include "tasuki.proxy" . | trimSuffix "/" | regexFind ":[0-9]+$" | trimPrefix ":" | default "80" -}}
{{- end -}}

{{- define "tasuki.urlPort" -}}
{{- (urlParse .).host | regexFind ":[0-9]+$" | trimPrefix ":" | default (ternary 443 80 (hasPrefix "https:" .)) -}}
{{- end -}}

{{/* The port at which the starter reaches the followed branch, or its system's proxy; empty without one. */}}
{{- define "tasuki.gitPort" -}}
{{- $runbooks := .Values.config.runbooks -}}
{{- if kindIs "map" $runbooks -}}
{{- range .Values.config.systems -}}
{{- if hasKey (default dict .repositories) (toString $runbooks.repository) -}}
{{- include "tasuki.urlPort" (coalesce .proxy (get . "site-url") .url "https://") -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/* As JSON, the ports that workers connect to for SSH runners. */}}
{{- define "tasuki.sshPorts" -}}
{{- $ports := list -}}
{{- range .Values.config.runners -}}
{{- with (default dict .).ssh -}}
{{- $usual := default 22 (default . .jump).port | toString -}}
{{- $hosts := .hosts -}}
{{- if .jump -}}
{{- $hosts = .jump.host -}}
{{- else if get . "ec2-tags" -}}
{{- $ports = append $ports $usual -}}
{{- end -}}
{{- range toStrings $hosts -}}
{{- $ports = append $ports (regexFind ":[0-9]+$" . | trimPrefix ":" | default $usual) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- uniq $ports | toJson -}}
{{- end -}}

{{/* The variable that keeps connections within the cluster away from the proxy. Takes [root, the pod's variables]. */}}
{{- define "tasuki.noProxy" -}}
{{- $config := (index . 0).Values.config -}}
{{- $env := default dict (index . 1) -}}
{{- if and (dig "outbound" "proxy" "" $config) (not (or $env.NO_PROXY $env.no_proxy $env.TASUKI_OUTBOUND_NO_PROXY)) -}}
# What is in this cluster is reached directly. The kubelet fills in the API server's address.
- name: TASUKI_OUTBOUND_NO_PROXY
  value: {{ concat (dig "outbound" "no-proxy" list $config) (list ".svc" ".cluster.local" "$(KUBERNETES_SERVICE_HOST)") | join "," | quote }}
{{- end -}}
{{- end -}}
