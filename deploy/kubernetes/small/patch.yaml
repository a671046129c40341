# Rendered from deploy/helm/jofka; do not edit.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: jofka
spec:
  replicas: 1
  template:
    spec:
      containers:
        - name: node
          env:
            - name: SERVER_CLUSTER_PEERS
              value: 0@jofka-0.jofka-nodes:9190
