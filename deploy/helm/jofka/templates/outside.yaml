{{- $name := .Release.Name }}
{{- $outside := .Values.outside }}
{{- range $node := until (empty $outside.kafkaHost | ternary 0 (int .Values.replicas)) }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-outside-{{ $node }}
  labels: {{ include "jofka.selector" $ }}
  {{- with $outside.annotations }}
  annotations: {{ toJson . | replace "{node}" (toString $node) }}
  {{- end }}
spec:
  type: LoadBalancer
  externalTrafficPolicy: Local
  # A node that waits before its stop still leads partitions.
  publishNotReadyAddresses: true
  selector: {{ include "jofka.exposed" $ | fromYaml | merge (dict "statefulset.kubernetes.io/pod-name" (print $name "-" $node)) | toJson }}
  ports:
    - {name: kafka-outside, port: {{ int $outside.kafkaPort }}, targetPort: kafka-outside}
{{- end }}
{{- if $outside.restHost }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-outside-rest
  labels: {{ include "jofka.selector" . }}
  {{- with $outside.annotations }}
  annotations: {{ toJson . | replace "{node}" "rest" }}
  {{- end }}
spec:
  type: LoadBalancer
  externalTrafficPolicy: Local
  selector: {{ include "jofka.exposed" . }}
  ports:
    - {name: rest, port: {{ empty (include "jofka.tls" .) | ternary 80 443 }}, targetPort: rest}
{{- end }}
