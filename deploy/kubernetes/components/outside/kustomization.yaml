# Lets Kafka clients outside the Kubernetes cluster connect: each node gets a load balancer of its own. Replace
# example.org, and point kafka-0 to kafka-2 there to the addresses of the load balancers.
# Without the components tls and users, everyone who reaches a load balancer may read and delete everything.
# For more than three nodes, add a service for each to services.yaml.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
  - services.yaml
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
                ports:
                  - {name: kafka-outside, containerPort: 9094}
                env:
                  - {name: JOFKA_KAFKA_OUTSIDE, value: "kafka-{node}.example.org:9094"}
  - patch: |
      - op: add
        path: /spec/ingress/0/ports/-
        value: {port: kafka-outside}
    target: {kind: NetworkPolicy, name: jofka}
