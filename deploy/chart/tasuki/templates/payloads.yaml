{{- if not (include "tasuki.trial" .) }}
{{- if and (include "tasuki.payloadVolume" .) (not .Values.payloads.claim) }}
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: {{ include "tasuki.claim" . }}
  labels:
    {{- include "tasuki.labels" (list . "payloads") | nindent 4 }}
  annotations:
    # Histories in Temporal name what is in it.
    helm.sh/resource-policy: keep
spec:
  accessModes: [{{ .Values.payloads.accessMode }}]
  {{- with .Values.payloads.storageClass }}
  storageClassName: {{ . }}
  {{- end }}
  resources:
    requests: { storage: {{ .Values.payloads.size }} }
{{- end }}
{{- end }}
