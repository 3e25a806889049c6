{{/*
As JSON, the rules that the runners of the trial's cluster need: under "read" and "change", by namespace.
They are those of "tasuki permissions", with which a test compares them.
*/}}
{{- define "tasuki.trialRunnerRights" -}}
{{- /* Each is [identity, namespace, API group, resource, verbs], and may end with an object's name. */ -}}
{{- $needs := list -}}
{{- range $runner := .Values.config.runners -}}
{{- if has $.Values.trial.cluster (toStrings (default dict $runner).targets) -}}
{{- $places := default list (.pod).workloads -}}
{{- with .job -}}
{{- $places = list (dict "namespace" .namespace "workload" .template) -}}
{{- $needs = concat $needs (list
      (list "read" .namespace "batch" "jobs" "get,list")
      (list "change" .namespace "batch" "jobs" "create,delete")
      (list "read" .namespace "" "events" "list")
      (list "read" .namespace "" "services" "list")) -}}
{{- end -}}
{{- range $places -}}
{{- $needs = concat $needs (list (list "read" .namespace "" "pods" "get,list") (list "change" .namespace "" "pods/exec" "create,get")) -}}
{{- if .workload -}}
{{- $kind := splitList "/" .workload | first | lower -}}
{{- $needs = append $needs (list "read" .namespace "apps" (print $kind "s") "get") -}}
{{- if $runner.pod -}}
{{- $needs = append $needs (list "read" .namespace "apps" (eq $kind "deployment" | ternary "replicasets" "controllerrevisions") "list") -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- range .secrets -}}
{{- if regexMatch "^kubernetes:[^/]+/[^/]+/" . -}}
{{- $path := trimPrefix "kubernetes:" . | splitList "/" -}}
{{- $needs = append $needs (list "read" (first $path) "" "secrets" "get" (index $path 1)) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- $rights := dict "read" dict "change" dict -}}
{{- range $needs -}}
{{- $namespace := required "a Job or workload under config.runners has no namespace; add one" (index . 1) -}}
{{- $rule := dict "apiGroups" (slice . 2 3) "resources" (slice . 3 4) "verbs" (index . 4 | splitList ",") -}}
{{- with slice . 5 }}{{ $_ := set $rule "resourceNames" . }}{{ end -}}
{{- include "tasuki.extend" (list (get $rights (first .)) (dict $namespace (list $rule))) -}}
{{- end -}}
{{- toJson $rights -}}
{{- end -}}
