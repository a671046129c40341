# Lets Kafka clients outside the Kubernetes cluster connect: each of three nodes gets a load balancer of its own. Replace
# example.org, and point kafka-0 to kafka-2 there to the addresses of the load balancers. Add a service for each further node.
# Needs the components tls and users: the load balancers lead only to nodes that require a login.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
  - services.yaml
patches:
  - path: patch.yaml
  # Without the component users, the nodes then say at their start that they need logins.
  - patch: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: jofka}
      spec:
        template:
          spec:
            containers:
              - name: node
                env:
                  - {name: JOFKA_SECURITY_ALLOW_ANONYMOUS, value: "false"}
