# Rendered from deploy/helm/jofka; do not edit.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: jofka-logins
  labels:
    app.kubernetes.io/name: jofka
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: jofka
      jofka.io/logins: required
  policyTypes:
    - Ingress
  ingress:
    - ports:
        - port: rest
        - port: kafka
        - port: kafka-outside
