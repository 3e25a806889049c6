{{- if not (include "tasuki.trial" .) }}
{{- $claims := dict }}
{{- if and (include "tasuki.payloadVolume" .) (not .Values.payloads.claim) }}
{{- $_ := set $claims "payloads" (include "tasuki.claim" .) }}
{{- end }}
{{- if and (include "tasuki.journalClaim" .) (not (.Values.journal).claim) }}
{{- $_ := set $claims "journal" (include "tasuki.journalClaim" .) }}
{{- end }}
{{- range $component, $name := $claims }}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: {{ $name }}
  labels:
    {{- include "tasuki.labels" (list $ $component) | nindent 4 }}
  annotations:
    # Histories in Temporal name the payloads, and the journal is the permanent record.
    helm.sh/resource-policy: keep
spec:
  accessModes: [{{ $.Values.payloads.accessMode }}]
  {{- with $.Values.payloads.storageClass }}
  storageClassName: {{ . }}
  {{- end }}
  resources:
    requests: { storage: {{ $.Values.payloads.size }} }
{{- end }}
{{- end }}
