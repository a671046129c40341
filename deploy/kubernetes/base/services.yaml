# Rendered from deploy/helm/jofka; do not edit.
# The names of the single nodes. They must resolve before the nodes are ready, because the nodes need each other to start.
apiVersion: v1
kind: Service
metadata:
  name: jofka-nodes
  labels: {app.kubernetes.io/name: "jofka", app.kubernetes.io/component: nodes}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/name: "jofka"}
  ports:
    - {name: rest, port: 8080, targetPort: rest}
    - {name: kafka, port: 9092, targetPort: kafka}
    - {name: peer, port: 9190, targetPort: peer}
    - {name: peer-bulk, port: 9191, targetPort: peer-bulk}
---
# The address for clients: any ready node.
apiVersion: v1
kind: Service
metadata:
  name: jofka
  labels: {app.kubernetes.io/name: "jofka"}
spec:
  selector: {app.kubernetes.io/name: "jofka"}
  ports:
    - {name: rest, port: 8080, targetPort: rest}
    - {name: kafka, port: 9092, targetPort: kafka}
---
# This name resolves while a ready node is not being stopped. When all are, none waits for the others.
apiVersion: v1
kind: Service
metadata:
  name: jofka-ready
  labels: {app.kubernetes.io/name: "jofka"}
spec:
  clusterIP: None
  selector: {app.kubernetes.io/name: "jofka"}
  ports:
    - {name: rest, port: 8080, targetPort: rest}
