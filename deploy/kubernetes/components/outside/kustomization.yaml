# Lets Kafka clients outside the Kubernetes cluster connect: each of three nodes gets a load balancer of its own. Replace
# example.org, and point kafka-0 to kafka-2 there to the addresses of the load balancers. Add a service for each further node.
# Without the components tls and users, everyone who reaches a load balancer may read and delete everything.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
  - services.yaml
patches:
  - path: patch.yaml
