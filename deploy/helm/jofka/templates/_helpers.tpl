{{/* The label that selects the nodes. It has the name of the release, so that a namespace can have several. */}}
{{- define "jofka.selector" -}}
{app.kubernetes.io/name: {{ .Release.Name | quote }}}
{{- end }}

{{/* Not empty if clients use TLS. */}}
{{- define "jofka.tls" -}}
{{ if or .Values.tls.enabled .Values.security.enabled }}yes{{ end }}
{{- end }}

{{/* Not empty if clients must log in. */}}
{{- define "jofka.logins" -}}
{{ if and .Values.security.enabled (ne .Values.security.mode "observe") }}yes{{ end }}
{{- end }}

{{/*
The labels of the pods that everybody may reach. During a rollout that turns on logins, the old pods still serve
everybody, so only the new ones have the second label.
*/}}
{{- define "jofka.exposed" -}}
{{- if and (include "jofka.logins" .) (not .Values.exposeWithoutLogins) -}}
{app.kubernetes.io/name: {{ .Release.Name | quote }}, jofka.io/logins: required}
{{- else -}}
{{ include "jofka.selector" . }}
{{- end }}
{{- end }}

{{- define "jofka.tlsSecret" -}}
{{ .Values.tls.secret | default (print .Release.Name "-tls") }}
{{- end }}

{{- define "jofka.peerSecret" -}}
{{ .Values.security.peerSecret | default (print .Release.Name "-peer-tls") }}
{{- end }}

{{- define "jofka.usersSecret" -}}
{{ .Values.security.usersSecret | default (print .Release.Name "-users") }}
{{- end }}

{{- define "jofka.controllers" -}}
{{ int .Values.controllers | default (ternary 3 1 (ge (int .Values.replicas) 3)) }}
{{- end }}

{{/* The value of server.cluster.peers. */}}
{{- define "jofka.peers" -}}
{{- range $node := until (int (include "jofka.controllers" .)) -}}
{{ if $node }},{{ end }}{{ $node }}@{{ $.Release.Name }}-{{ $node }}.{{ $.Release.Name }}-nodes:9190
{{- end }}
{{- end }}

{{/* Empty if the chart is rendered without a cluster: only then does a list lack even its kind. */}}
{{- define "jofka.isConnected" -}}
{{ if lookup "v1" "ConfigMap" .Release.Namespace "" }}yes{{ end }}
{{- end }}

{{/* The id of the cluster: the stored one, the given one, or a new one. All calls of one rendering return the same. */}}
{{- define "jofka.clusterId" -}}
{{- if not (hasKey .Values "chosenClusterId") }}
  {{- $given := .Values.clusterId }}
  {{- $stored := lookup "v1" "ConfigMap" .Release.Namespace (print .Release.Name "-cluster") | dig "data" "id" "" }}
  {{- if and $given $stored (ne $given $stored) }}
    {{- fail (printf "clusterId is %s, but this installation has the id %s, which cannot change" $given $stored) }}
  {{- end }}
  {{- if not (or $given $stored) }}
    {{- if lookup "v1" "PersistentVolumeClaim" .Release.Namespace (printf "data-%s-0" .Release.Name) }}
      {{- fail "The volumes of a cluster exist. Set clusterId to its id, which is jofka if you have not chosen one, or delete the volume claims" }}
    {{- end }}
    {{- if not (include "jofka.isConnected" .) }}
      {{- fail "Set clusterId, since a chart that is rendered without a cluster cannot keep a generated id. An existing installation has its id in the ConfigMap NAME-cluster" }}
    {{- end }}
    {{- if and .Values.security.enabled (not .Values.certManager.enabled) }}
      {{- fail "Set clusterId, since the certificate for the connections between nodes must name it" }}
    {{- end }}
  {{- end }}
  {{- $_ := set .Values "chosenClusterId" ($stored | default $given | default (print .Release.Name "-" (randAlphaNum 10 | lower))) }}
{{- end }}
{{- .Values.chosenClusterId }}
{{- end }}
