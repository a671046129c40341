# OpenShift chooses the user and the group of a pod, and its default policy rejects fixed ones.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - path: patch.yaml
