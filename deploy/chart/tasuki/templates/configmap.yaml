{{- if not (include "tasuki.trial" .) }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "tasuki.name" . }}
  labels:
    {{- include "tasuki.labels" (list . "configuration") | nindent 4 }}
data:
  tasuki.yml: |
    {{- include "tasuki.config" . | nindent 4 }}
{{- end }}
