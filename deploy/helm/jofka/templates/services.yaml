{{- $name := .Release.Name }}
{{- $selector := include "jofka.selector" . -}}
# The names of the single nodes. They must resolve before the nodes are ready, because the nodes need each other to start.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-nodes
  labels: {app.kubernetes.io/name: {{ quote $name }}, app.kubernetes.io/component: nodes}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{ $selector }}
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
  name: {{ $name }}
  labels: {{ $selector }}
spec:
  selector: {{ $selector }}
  ports:
    - {name: rest, port: 8080, targetPort: rest}
    - {name: kafka, port: 9092, targetPort: kafka}
---
# This name resolves while a ready node is not being stopped. When all are, none waits for the others.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-ready
  labels: {{ $selector }}
spec:
  clusterIP: None
  selector: {{ $selector }}
  ports:
    - {name: rest, port: 8080, targetPort: rest}
