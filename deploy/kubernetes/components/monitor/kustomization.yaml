# For the Prometheus operator: scrapes the nodes. docs/operate/kustomize.md shows how to load the alert rules.
# With the components tls and users, add this to the endpoint. The user must be allowed to describe the cluster.
#   scheme: https
#   tlsConfig: {serverName: jofka, ca: {secret: {name: jofka-tls, key: ca.crt}}}
#   basicAuth:
#     username: {name: jofka-monitor, key: username}
#     password: {name: jofka-monitor, key: password}
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
  - monitor.yaml
