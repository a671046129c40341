# Rendered from deploy/helm/jofka; do not edit.
# Evictions take one node at a time, and only while the others are ready.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: jofka
  labels: {app.kubernetes.io/name: "jofka"}
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: IfHealthyBudget
  selector:
    matchLabels: {app.kubernetes.io/name: "jofka"}
