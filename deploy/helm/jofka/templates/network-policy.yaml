{{- if .Values.networkPolicy.enabled }}
{{- $selector := include "jofka.selector" . }}
{{- $isOpen := or (include "jofka.logins" .) .Values.exposeWithoutLogins }}
{{- $clients := .Values.networkPolicy.clients | default (empty $isOpen | ternary (list (dict "podSelector" dict)) list) -}}
# A rule without "from" admits everybody. Only nodes reach the internal ports. Not every network enforces such policies.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ .Release.Name }}
  labels: {{ $selector }}
spec:
  podSelector:
    matchLabels: {{ $selector }}
  policyTypes: [Ingress]
  ingress:
    - ports:
        - {port: rest}
        - {port: kafka}
        {{- if .Values.outside.kafkaHost }}
        - {port: kafka-outside}
        {{- end }}
      {{- with $clients }}
      from: {{ toJson . }}
      {{- end }}
    - from:
        - podSelector:
            matchLabels: {{ $selector }}
      ports:
        - {port: peer}
        - {port: peer-bulk}
    {{- if and $clients .Values.monitoring.enabled }}
    - from:
        - namespaceSelector:
            matchLabels: {kubernetes.io/metadata.name: {{ quote .Values.monitoring.namespace }}}
      ports:
        - {port: rest}
    {{- end }}
{{- end }}
