# Clients log in, and ACLs decide what they may do. Needs the component tls, and a secret jofka-users whose key "users" has
# lines of the form user:password, one of them for admin. The network policy protects the ports between the nodes.
# For a new cluster, also give the secret the key "protect-typed-topics" with the value true: producers then cannot change schemas.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - patch: |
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
                  - {name: JOFKA_SECURITY_ALLOW_ANONYMOUS, value: "false"}
                  - {name: JOFKA_SECURITY_MODE, value: enforce}
                  - {name: JOFKA_SECURITY_SUPER_USERS, value: "User:admin"}
                  - {name: JOFKA_SECURITY_BOOTSTRAP_FILE, value: /etc/jofka/users/users}
                  - name: JOFKA_REGISTRY_PROTECT_TYPED_TOPICS
                    valueFrom: {secretKeyRef: {name: jofka-users, key: protect-typed-topics, optional: true}}
                  - {name: JOFKA_PEER_TLS, value: "false"}
                volumeMounts:
                  - {name: users, mountPath: /etc/jofka/users, readOnly: true}
            volumes:
              - name: users
                secret: {secretName: jofka-users}
