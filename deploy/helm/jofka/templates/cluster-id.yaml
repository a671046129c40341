# Like the volumes, it outlives the release.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}-cluster
  labels: {{ include "jofka.selector" . }}
  annotations: {helm.sh/resource-policy: keep}
immutable: true
data:
  id: {{ include "jofka.clusterId" . | quote }}
