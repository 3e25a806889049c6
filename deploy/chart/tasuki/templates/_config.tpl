{{/* tasuki.yml: what the values say, and what only the chart knows. */}}
{{- define "tasuki.config" -}}
{{- $own := dict
      "starter" (dict "host" "0.0.0.0" "port" 8080 "management-port" 9090)
      "worker" (dict "host" "0.0.0.0" "management-port" 9091)
      "evidence" (dict "folder" "/var/lib/tasuki/payloads") -}}
{{- if .Values.runbooks.bundle -}}
{{- $_ := set $own "runbooks" (dict "bundle" (printf "runbooks/%s" .Values.runbooks.bundle)) -}}
{{- else if .Values.runbooks.configMap -}}
{{- $_ := set $own "runbooks" (list "runbooks") -}}
{{- end -}}
{{- if (.Values.journal).claim -}}
{{- $_ := set $own "journal" (dict "folder" "/var/lib/tasuki/journal") -}}
{{- end -}}
{{- mustMergeOverwrite (deepCopy .Values.config) $own | toYaml -}}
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
