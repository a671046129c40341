# Rendered from deploy/helm/jofka; do not edit.
# A rule without "from" admits everybody. Only nodes reach the internal ports. Not every network enforces such policies.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: jofka
  labels: {app.kubernetes.io/name: "jofka"}
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: "jofka"}
  policyTypes: [Ingress]
  ingress:
    - ports:
        - {port: rest}
        - {port: kafka}
      from: [{"podSelector":{}}]
    - from:
        - podSelector:
            matchLabels: {app.kubernetes.io/name: "jofka"}
      ports:
        - {port: peer}
        - {port: peer-bulk}
