# One node for development.
replicas: 1
resources:
  requests: {cpu: 100m, memory: 512Mi}
  limits: {memory: 512Mi}
storage: {size: 2Gi}
