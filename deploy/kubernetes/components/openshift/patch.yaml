# Rendered from deploy/helm/jofka; do not edit.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: jofka
spec:
  template:
    spec:
      securityContext:
        runAsUser: null
        runAsGroup: null
        fsGroup: null
