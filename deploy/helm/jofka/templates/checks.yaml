{{- /* What values.schema.json cannot check, or not with a message that says what to do. */}}
{{- $values := .Values }}
{{- $controllers := int (include "jofka.controllers" .) }}
{{- if not (regexMatch "^[a-z][-a-z0-9]{0,39}$" .Release.Name) }}
  {{- fail "The name of the release must begin with a letter, and have at most 40 letters, digits and dashes" }}
{{- end }}
{{- if lt (int $values.replicas) $controllers }}
  {{- fail (printf "%d controllers need as many replicas" $controllers) }}
{{- end }}
{{- /* what runs now; nothing if the chart is rendered without a cluster */}}
{{- $set := lookup "apps/v1" "StatefulSet" .Release.Namespace .Release.Name }}
{{- $running := dig "spec" "replicas" 0 $set | int }}
{{- if and $values.security.enabled (eq $values.security.peerTls "required") (gt $running 1) (not (toJson $set.spec | contains "JOFKA_PEER_TLS_DIR")) }}
  {{- fail "The running nodes have no TLS between them, so a node that requires it could not join. First upgrade with security.peerTls=optional (docs/operate/kubernetes.md)" }}
{{- end }}
{{- range $name := ternary (list (include "jofka.tlsSecret" .) (include "jofka.peerSecret" .)) list $values.certManager.enabled }}
  {{- if lookup "v1" "Secret" $.Release.Namespace $name | dig "data" "tls.p12" "" }}
    {{- fail (printf "The secret %s has a certificate of your own authority, which clients and nodes trust. cert-manager would replace it with one of another" $name) }}
  {{- end }}
{{- end }}
{{- if and (ge $running 3) (lt (int $values.replicas) 3) (not $values.controllers) }}
  {{- fail "With fewer than three nodes, the controllers would lose their majority. First remove the others as docs/operate/controllers.md shows, and then set controllers=1" }}
{{- end }}
{{- $decommissioned := list }}
{{- range $values.decommissioned }}
  {{- if lt (int .) (int $values.replicas) }}
    {{- fail (printf "Node %d would run, so remove it from decommissioned" (int .)) }}
  {{- end }}
  {{- $decommissioned = append $decommissioned (int .) }}
{{- end }}
{{- range untilStep (int $values.replicas) $running 1 }}
  {{- if not (has . $decommissioned) }}
    {{- fail (printf "%d nodes run, and replicas=%d would stop node %d with its partitions. Keep the number, or decommission that node and add its id to decommissioned" $running (int $values.replicas) .) }}
  {{- end }}
{{- end }}
{{- if and (or $values.outside.kafkaHost $values.outside.restHost) (not (include "jofka.logins" .)) (not $values.exposeWithoutLogins) }}
  {{- fail "Without logins, everybody who reaches a load balancer may read and delete everything. Set security.enabled=true, or exposeWithoutLogins=true" }}
{{- end }}
{{- if and $values.outside.kafkaHost (gt (int $values.replicas) 1) (not (contains "{node}" $values.outside.kafkaHost)) }}
  {{- fail "outside.kafkaHost needs {node}, since Kafka clients connect to each node" }}
{{- end }}
{{- if and $values.certManager.enabled (not (include "jofka.tls" .)) }}
  {{- fail "certManager.enabled has no effect without security.enabled or tls.enabled" }}
{{- end }}
{{- if and $values.certManager.enabled $values.security.enabled (eq (include "jofka.tlsSecret" .) (include "jofka.peerSecret" .)) }}
  {{- fail "cert-manager creates two certificates, so tls.secret and security.peerSecret must differ" }}
{{- end }}
{{- $store := $values.objectStore }}
{{- if and (or $store.endpoint $store.region $store.secret) (not $store.url) }}
  {{- fail "objectStore needs its url" }}
{{- end }}
{{- /* the variables of the pods override the file with the settings */}}
{{- $variables := list }}
{{- range include "jofka.env" . | fromYamlArray }}
  {{- $variables = append $variables (trimSuffix "_FILE" .name) }}
{{- end }}
{{- range $key, $_ := $values.settings }}
  {{- $variable := regexReplaceAll "[.-]" $key "_" | upper }}
  {{- if regexMatch "(ACCESS_KEY|SECRET_KEY|SECRET|TOKEN|PASSWORD|JAAS_CONFIG)$" $variable }}
    {{- fail (printf "The setting %s is a secret, which does not belong in a ConfigMap. Put it into a Secret, and set %s in env with a secretKeyRef" $key $variable) }}
  {{- end }}
  {{- if or (has $variable $variables) (regexMatch "^(SERVER_(PORT|ADDRESS)|JOFKA_(DATA_DIR|KAFKA_PORT|PEER_PORT|SECURITY_MODE|TLS_DIR|PEER_TLS))$" $variable) }}
    {{- fail (printf "The chart decides the setting %s. Remove it from settings; values.yaml shows what you can change" $key) }}
  {{- end }}
{{- end }}
