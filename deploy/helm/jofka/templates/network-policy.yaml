{{- if .Values.networkPolicy.enabled }}
{{- $selector := include "jofka.selector" . }}
{{- $clients := .Values.networkPolicy.clients | default (ternary list (list (dict "podSelector" dict)) .Values.exposeWithoutLogins) -}}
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
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ .Release.Name }}-monitoring
  labels: {{ $selector }}
spec:
  podSelector:
    matchLabels: {{ $selector }}
  policyTypes: [Ingress]
  ingress:
    - from:
        - namespaceSelector:
            matchLabels: {kubernetes.io/metadata.name: {{ quote .Values.monitoring.namespace }}}
      ports:
        - {port: rest}
{{- end }}
{{- if and (ne (include "jofka.exposed" .) $selector) (not .Values.networkPolicy.clients) }}
---
# Everybody reaches the pods that require a login.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ .Release.Name }}-logins
  labels: {{ $selector }}
spec:
  podSelector:
    matchLabels: {{ include "jofka.exposed" . }}
  policyTypes: [Ingress]
  ingress:
    - ports:
        - {port: rest}
        - {port: kafka}
        - {port: kafka-outside}
{{- end }}
{{- end }}
