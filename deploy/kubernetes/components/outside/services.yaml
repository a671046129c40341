# Rendered from deploy/helm/jofka; do not edit.
apiVersion: v1
kind: Service
metadata:
  name: jofka-outside-0
  labels:
    app.kubernetes.io/name: jofka
spec:
  type: LoadBalancer
  externalTrafficPolicy: Local
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: jofka
    jofka.io/logins: required
    statefulset.kubernetes.io/pod-name: jofka-0
  ports:
    - name: kafka-outside
      port: 9094
      targetPort: kafka-outside
---
apiVersion: v1
kind: Service
metadata:
  name: jofka-outside-1
  labels:
    app.kubernetes.io/name: jofka
spec:
  type: LoadBalancer
  externalTrafficPolicy: Local
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: jofka
    jofka.io/logins: required
    statefulset.kubernetes.io/pod-name: jofka-1
  ports:
    - name: kafka-outside
      port: 9094
      targetPort: kafka-outside
---
apiVersion: v1
kind: Service
metadata:
  name: jofka-outside-2
  labels:
    app.kubernetes.io/name: jofka
spec:
  type: LoadBalancer
  externalTrafficPolicy: Local
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: jofka
    jofka.io/logins: required
    statefulset.kubernetes.io/pod-name: jofka-2
  ports:
    - name: kafka-outside
      port: 9094
      targetPort: kafka-outside
