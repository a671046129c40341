{{- if .Values.settings -}}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}-settings
  labels: {{ include "jofka.selector" . }}
data:
  jofka.yaml: |
    {{- range $key, $value := .Values.settings }}
    {{ $key }}: {{ toJson $value }}
    {{- end }}
{{- end }}
