# Rendered from deploy/helm/jofka; do not edit.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: jofka-monitoring
  labels:
    app.kubernetes.io/name: jofka
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: jofka
  policyTypes:
    - Ingress
  ingress:
    - from:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: monitoring
      ports:
        - port: rest
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: jofka
  labels:
    app.kubernetes.io/name: jofka
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: jofka
      app.kubernetes.io/component: nodes
  endpoints:
    - port: rest
      path: /metrics
      relabelings:
        - sourceLabels:
            - __meta_kubernetes_namespace
          targetLabel: job
          replacement: jofka-$1
