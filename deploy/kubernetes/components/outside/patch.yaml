# Rendered from deploy/helm/jofka; do not edit.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: jofka
spec:
  ingress:
    - ports:
        - port: rest
        - port: kafka
        - port: kafka-outside
      from:
        - podSelector: {}
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: jofka
      ports:
        - port: peer
        - port: peer-bulk
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: jofka
spec:
  template:
    spec:
      containers:
        - name: node
          ports:
            - name: kafka-outside
              containerPort: 9094
          env:
            - name: JOFKA_KAFKA_OUTSIDE
              value: "kafka-{node}.example.org:9094"
