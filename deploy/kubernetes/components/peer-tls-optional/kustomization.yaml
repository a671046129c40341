# For one rollout, after the component users: nodes with a certificate also talk to those without one. Then remove it.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - path: patch.yaml
