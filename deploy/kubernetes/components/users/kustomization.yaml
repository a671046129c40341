# Clients log in, ACLs decide what they may do, and the nodes use TLS between them. Needs the component tls, and the secrets
# jofka-users and jofka-peer-tls (docs/operate/kustomize.md).
# For a new cluster, also give jofka-users the key "protect-typed-topics" with the value true: producers then cannot change schemas.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
  - network-policy.yaml
patches:
  - path: patch.yaml
