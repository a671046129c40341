{{- if .Values.certManager.enabled }}
{{- $name := .Release.Name }}
{{- $selector := include "jofka.selector" . }}
{{- $service := printf "%s.%s" $name .Release.Namespace }}
{{- $names := list $name $service (print $service ".svc") (print $service ".svc.cluster.local") (printf "*.%s-nodes.%s.svc" $name .Release.Namespace) }}
{{- range $node := until (int .Values.replicas) }}
  {{- $names = append $names (replace "{node}" (toString $node) $.Values.outside.kafkaHost) }}
{{- end }}
{{- $names = concat $names (list .Values.outside.restHost) .Values.certManager.dnsNames | compact | uniq -}}
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: {{ $name }}-self-signed
  labels: {{ $selector }}
spec:
  selfSigned: {}
---
# Whoever has the key in this secret can join the cluster. A renewal keeps the key, so older certificates stay valid.
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {{ $name }}-ca
  labels: {{ $selector }}
spec:
  isCA: true
  commonName: Jofka CA of {{ $name }}
  secretName: {{ $name }}-ca
  duration: 87600h
  privateKey: {algorithm: ECDSA, size: 256, encoding: PKCS8, rotationPolicy: Never}
  issuerRef: {kind: Issuer, name: {{ $name }}-self-signed}
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: {{ $name }}-ca
  labels: {{ $selector }}
spec:
  ca: {secretName: {{ $name }}-ca}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {{ $name }}-tls
  labels: {{ $selector }}
spec:
  commonName: {{ $name }}
  dnsNames: {{ toJson $names }}
  secretName: {{ include "jofka.tlsSecret" . | quote }}
  usages: [digital signature, server auth]
  privateKey: {algorithm: ECDSA, size: 256, encoding: PKCS8}
  issuerRef: {{ .Values.certManager.issuerRef | default (dict "kind" "Issuer" "name" (print $name "-ca")) | toJson }}
{{- if .Values.security.enabled }}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {{ $name }}-peer-tls
  labels: {{ $selector }}
spec:
  commonName: {{ $name }}-nodes
  uris: ["jofka://{{ include "jofka.clusterId" . }}/node/all"]
  secretName: {{ include "jofka.peerSecret" . | quote }}
  usages: [digital signature, server auth, client auth]
  privateKey: {algorithm: ECDSA, size: 256, encoding: PKCS8}
  issuerRef: {kind: Issuer, name: {{ $name }}-ca}
{{- end }}
{{- end }}
