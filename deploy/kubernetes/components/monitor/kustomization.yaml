# For the Prometheus operator: scrapes the nodes. docs/operate/kubernetes.md shows how to load the alert rules.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
  - monitor.yaml
