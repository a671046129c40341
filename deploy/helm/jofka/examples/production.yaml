# Five secure nodes with cert-manager, outside access, an object store, a link and the Prometheus operator.
# Choose another clusterId for each installation.
clusterId: orders-main
image: {repository: registry.example.com/jofka, pullSecrets: [registry]}
replicas: 5
controllers: 3
resources:
  requests: {cpu: 2, memory: 8Gi}
  limits: {memory: 8Gi}
storage: {size: 500Gi, className: fast}
settings:
  log.retention.ms: 2592000000
  jofka.registry.protect-typed-topics: true
  jofka.tier.ca: /etc/jofka/secrets/store-ca/ca.crt
secrets: [store-ca]
security: {enabled: true}
certManager: {enabled: true}
outside:
  kafkaHost: kafka-{node}.example.org
  restHost: jofka.example.org
objectStore:
  url: s3://records/orders-main
  endpoint: https://store.example.org
  secret: store-keys
links: {secret: links}
monitoring:
  enabled: true
  labels: {release: prometheus}
nodeSelector: {kubernetes.io/os: linux}
