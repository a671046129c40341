# Rendered from deploy/helm/jofka; do not edit.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: jofka
spec:
  template:
    metadata:
      labels:
        jofka.io/logins: required
    spec:
      containers:
        - name: node
          env:
            - name: JOFKA_SECURITY_ALLOW_ANONYMOUS
              value: "false"
            - name: JOFKA_SECURITY_MODE
              value: enforce
            - name: JOFKA_SECURITY_SUPER_USERS
              value: User:admin
            - name: JOFKA_SECURITY_BOOTSTRAP_FILE
              value: /etc/jofka/users/users
            - name: JOFKA_REGISTRY_PROTECT_TYPED_TOPICS
              valueFrom:
                secretKeyRef:
                  name: jofka-users
                  key: protect-typed-topics
                  optional: true
            - name: JOFKA_PEER_TLS
              value: "true"
            - name: JOFKA_PEER_TLS_DIR
              value: /etc/jofka/peer-tls
            - name: JOFKA_USER
              value: admin
            - name: JOFKA_PASSWORD_FILE
              value: /etc/jofka/users/admin.password
          volumeMounts:
            - name: peer-tls
              mountPath: /etc/jofka/peer-tls
              readOnly: true
            - name: users
              mountPath: /etc/jofka/users
              readOnly: true
      volumes:
        - name: peer-tls
          secret:
            secretName: jofka-peer-tls
        - name: users
          secret:
            secretName: jofka-users
