apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: jofka
  labels: {app.kubernetes.io/name: jofka}
spec:
  selector:
    matchLabels: {app.kubernetes.io/name: jofka, app.kubernetes.io/component: nodes}
  endpoints:
    - port: rest
      path: /metrics
      # One job for each cluster: alerts and dashboards add up the nodes of a job.
      relabelings:
        - {sourceLabels: [__meta_kubernetes_namespace], targetLabel: job, replacement: jofka-$1}
      # With the components tls and users:
      # scheme: https
      # tlsConfig: {serverName: jofka, ca: {secret: {name: jofka-tls, key: ca.crt}}}
      # basicAuth:
      #   username: {name: jofka-monitor, key: username}
      #   password: {name: jofka-monitor, key: password}
