{{- $name := .Release.Name }}
{{- $selector := include "jofka.selector" . }}
{{- $scheme := empty (include "jofka.tls" .) | ternary "" ", scheme: HTTPS" }}
{{- $delay := int .Values.maxStopDelaySeconds }}
{{- /* the mounted secrets, by their directories in /etc/jofka */}}
{{- $secrets := dict }}
{{- if include "jofka.tls" . }}{{ $_ := set $secrets "tls" (include "jofka.tlsSecret" .) }}{{ end }}
{{- if .Values.security.enabled }}
  {{- $_ := set $secrets "peer-tls" (include "jofka.peerSecret" .) }}
  {{- $_ := set $secrets "users" (include "jofka.usersSecret" .) }}
{{- end }}
{{- with .Values.objectStore.secret }}{{ $_ := set $secrets "store" . }}{{ end }}
{{- with .Values.links.secret }}{{ $_ := set $secrets "links" . }}{{ end }}
{{- range .Values.secrets }}{{ $_ := set $secrets (print "secrets/" .) . }}{{ end }}
{{- $annotations := deepCopy .Values.podAnnotations }}
{{- with .Values.settings }}{{ $_ := set $annotations "checksum/settings" (toJson . | sha256sum) }}{{ end -}}
# Each node is a broker, and the first ones are controllers too.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  labels: {{ $selector }}
spec:
  replicas: {{ int .Values.replicas }}
  serviceName: {{ $name }}-nodes
  # The first node alone never becomes ready: the controllers need a majority.
  podManagementPolicy: Parallel
  minReadySeconds: 10
  persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Retain}
  selector:
    matchLabels: {{ $selector }}
  template:
    metadata:
      labels: {{ include "jofka.exposed" . }}
      {{- with $annotations }}
      annotations: {{ toJson . }}
      {{- end }}
    spec:
      automountServiceAccountToken: false
      # Otherwise a service named jofka-kafka would set JOFKA_KAFKA_PORT.
      enableServiceLinks: false
      # The wait before a stop, and two minutes for the stop.
      terminationGracePeriodSeconds: {{ add $delay 120 }}
      {{- range $key, $value := pick .Values "serviceAccountName" "nodeSelector" "tolerations" "affinity" }}
      {{- if $value }}
      {{ $key }}: {{ toJson $value }}
      {{- end }}
      {{- end }}
      {{- with .Values.image.pullSecrets }}
      imagePullSecrets:
        {{- range . }}
        - name: {{ quote . }}
        {{- end }}
      {{- end }}
      securityContext:
        runAsNonRoot: true
        {{- if not .Values.openshift }}
        runAsUser: 10001
        runAsGroup: 0
        fsGroup: 0
        {{- end }}
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      topologySpreadConstraints:
        {{- range list "topology.kubernetes.io/zone" "kubernetes.io/hostname" }}
        - maxSkew: 1
          topologyKey: {{ . }}
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {{ $selector }}
        {{- end }}
      containers:
        - name: node
          image: "{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}"
          ports:
            - {name: rest, containerPort: 8080}
            - {name: kafka, containerPort: 9092}
            - {name: peer, containerPort: 9190}
            - {name: peer-bulk, containerPort: 9191}
            {{- if .Values.outside.kafkaHost }}
            - {name: kafka-outside, containerPort: {{ int .Values.outside.kafkaPort }}}
            {{- end }}
          env:
            {{- include "jofka.env" . | nindent 12 }}
          {{- if $delay }}
          # A rollout does not look at the pods that it has not reached yet, so a node waits by itself while others are down.
          lifecycle:
            preStop:
              exec: {command: [timeout, {{ quote $delay }}, await-stoppable, {{ $name }}-ready]}
          {{- end }}
          startupProbe:
            httpGet: {path: /health/started, port: rest{{ $scheme }}}
            periodSeconds: 2
            timeoutSeconds: 5
            # 30 minutes: waiting for other controllers, or checking logs after a crash, is no reason for a restart.
            failureThreshold: 900
            terminationGracePeriodSeconds: 120
          livenessProbe:
            httpGet: {path: /health/live, port: rest{{ $scheme }}}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
            terminationGracePeriodSeconds: 120
          readinessProbe:
            httpGet: {path: /health/ready, port: rest{{ $scheme }}}
            periodSeconds: 5
            timeoutSeconds: 5
          resources:
            {{- toYaml .Values.resources | nindent 12 }}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /var/lib/jofka}
            - {name: tmp, mountPath: /tmp}
            {{- if .Values.settings }}
            - {name: settings, mountPath: /etc/jofka/settings, readOnly: true}
            {{- end }}
            {{- range $directory, $_ := $secrets }}
            - {name: {{ regexReplaceAll "[/.]" $directory "-" }}, mountPath: /etc/jofka/{{ $directory }}, readOnly: true}
            {{- end }}
      volumes:
        - name: tmp
          emptyDir: {}
        {{- if .Values.settings }}
        - name: settings
          configMap: {name: {{ $name }}-settings}
        {{- end }}
        {{- range $directory, $secret := $secrets }}
        - name: {{ regexReplaceAll "[/.]" $directory "-" }}
          secret: {secretName: {{ quote $secret }}}
        {{- end }}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.storage.className }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests: {storage: {{ .Values.storage.size }}}
