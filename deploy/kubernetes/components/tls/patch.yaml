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
            - name: JOFKA_TLS_DIR
              value: /etc/jofka/tls
            - name: JOFKA_CACERT
              value: /etc/jofka/tls/ca.crt
          startupProbe:
            httpGet:
              scheme: HTTPS
          livenessProbe:
            httpGet:
              scheme: HTTPS
          readinessProbe:
            httpGet:
              scheme: HTTPS
          volumeMounts:
            - name: tls
              mountPath: /etc/jofka/tls
              readOnly: true
      volumes:
        - name: tls
          secret:
            secretName: jofka-tls
