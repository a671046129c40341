# Clients use TLS. Needs a secret jofka-tls with tls.crt, tls.key and ca.crt, such as cert-manager creates. One certificate serves
# all nodes: it must be valid for jofka, jofka.NAMESPACE.svc and *.jofka-nodes.NAMESPACE.svc, and with the component outside also
# for the name of each load balancer.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - path: patch.yaml
