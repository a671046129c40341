# Rendered from deploy/helm/jofka; do not edit.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: jofka
spec:
  template:
    spec:
      containers:
        - name: node
          env:
            - name: JOFKA_PEER_TLS
              value: optional
