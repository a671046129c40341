{{- if include "jofka.isConnected" . -}}
{{- $name := .Release.Name }}
{{- $next := printf "%s-%d" $name (int .Values.replicas) -}}
# A rollback does not render the chart, so it skips checks.yaml. This pod stops one that would remove nodes.
apiVersion: v1
kind: Pod
metadata:
  name: {{ $name }}-rollback-check
  annotations:
    helm.sh/hook: pre-rollback
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
    helm.sh/hook-output-log-policy: hook-failed
spec:
  restartPolicy: Never
  automountServiceAccountToken: false
  {{- range $key, $value := pick .Values "serviceAccountName" "nodeSelector" "tolerations" }}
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
    {{- end }}
    seccompProfile: {type: RuntimeDefault}
  containers:
    - name: check
      image: "{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}"
      command:
        - sh
        - -c
        - |
          getent hosts {{ $next }}.{{ $name }}-nodes >/dev/null || exit 0
          echo "This revision has fewer nodes, so {{ $next }} would stop with its partitions. Upgrade with the old values and the current replicas instead."
          exit 1
      resources:
        requests: {cpu: 10m, memory: 32Mi}
        limits: {memory: 32Mi}
      securityContext:
        allowPrivilegeEscalation: false
        readOnlyRootFilesystem: true
        capabilities: {drop: [ALL]}
{{- end }}
