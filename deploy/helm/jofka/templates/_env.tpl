{{/* The variables of a node. A variable can refer only to those before it. */}}
{{- define "jofka.env" -}}
{{- $name := .Release.Name -}}
- name: POD_NAME
  valueFrom: {fieldRef: {fieldPath: metadata.name}}
- name: POD_NAMESPACE
  valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
# Kubernetes copies this label of the machine to the pod from version 1.35 on.
- name: POD_ZONE
  valueFrom: {fieldRef: {fieldPath: "metadata.labels['topology.kubernetes.io/zone']"}}
- name: POD_MACHINE
  valueFrom: {fieldRef: {fieldPath: spec.nodeName}}
- name: CHOSEN_CLUSTER_ID
  valueFrom: {configMapKeyRef: {name: {{ $name }}-cluster, key: id, optional: true}}
- name: SERVER_NODE_ID
  valueFrom: {fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}}
- {name: JOFKA_RACK, value: "${POD_ZONE:${POD_MACHINE}}"}
- {name: SERVER_CLUSTER_PEERS, value: {{ include "jofka.peers" . | quote }}}
# Installations that are older than the ConfigMap have the id jofka.
- {name: JOFKA_CLUSTER_ID, value: "${CHOSEN_CLUSTER_ID:jofka}"}
- {name: JOFKA_ADVERTISED_ADDRESS, value: $(POD_NAME).{{ $name }}-nodes.$(POD_NAMESPACE).svc}
# For the command line in the pod.
- {name: JOFKA_SERVER, value: "$(POD_NAME).{{ $name }}-nodes.$(POD_NAMESPACE).svc:8080"}
- {name: JOFKA_SECURITY_ALLOW_ANONYMOUS, value: {{ empty (include "jofka.logins" .) | quote }}}
{{- if not (hasKey .Values.settings "jofka.logging.format") }}
- {name: JOFKA_LOGGING_FORMAT, value: json}
{{- end }}
{{- if .Values.settings }}
- {name: JOFKA_CONFIG, value: /etc/jofka/settings/jofka.yaml}
{{- end }}
{{- if include "jofka.tls" . }}
- {name: JOFKA_TLS_DIR, value: /etc/jofka/tls}
- {name: JOFKA_CACERT, value: /etc/jofka/tls/ca.crt}
{{- end }}
{{- with .Values.security }}
{{- if .enabled }}
- {name: JOFKA_SECURITY_MODE, value: {{ .mode }}}
- {name: JOFKA_SECURITY_SUPER_USERS, value: {{ join ";" .superUsers | quote }}}
- {name: JOFKA_SECURITY_BOOTSTRAP_FILE, value: /etc/jofka/users/users}
{{- if not (hasKey $.Values.settings "jofka.registry.protect-typed-topics") }}
- name: JOFKA_REGISTRY_PROTECT_TYPED_TOPICS
  valueFrom: {secretKeyRef: {name: {{ include "jofka.usersSecret" $ | quote }}, key: protect-typed-topics, optional: true}}
{{- end }}
- {name: JOFKA_PEER_TLS, value: {{ eq .peerTls "required" | ternary "true" "optional" | quote }}}
- {name: JOFKA_PEER_TLS_DIR, value: /etc/jofka/peer-tls}
- {name: JOFKA_USER, value: admin}
- {name: JOFKA_PASSWORD_FILE, value: /etc/jofka/users/admin.password}
{{- end }}
{{- end }}
{{- with .Values.outside }}
{{- if .kafkaHost }}
- {name: JOFKA_KAFKA_OUTSIDE, value: {{ printf "%s:%d" .kafkaHost (int .kafkaPort) | quote }}}
{{- end }}
{{- end }}
{{- if and .Values.outside.restHost (not (include "jofka.tls" .)) (not (hasKey .Values.settings "jofka.rest.allowed-hosts")) }}
- {name: JOFKA_REST_ALLOWED_HOSTS, value: {{ quote .Values.outside.restHost }}}
{{- end }}
{{- range $key, $value := pick .Values.objectStore "url" "endpoint" "region" }}
{{- if $value }}
- {name: JOFKA_TIER_{{ upper $key }}, value: {{ quote $value }}}
{{- end }}
{{- end }}
{{- if .Values.objectStore.secret }}
- {name: JOFKA_TIER_ACCESS_KEY_FILE, value: /etc/jofka/store/access-key}
- {name: JOFKA_TIER_SECRET_KEY_FILE, value: /etc/jofka/store/secret-key}
{{- end }}
{{- if .Values.links.secret }}
- {name: JOFKA_LINKS_DIR, value: /etc/jofka/links}
{{- end }}
{{- with .Values.env }}
{{ toYaml . }}
{{- end }}
{{- end }}
