# The values of the chart. docs/operate/kubernetes.md shows the tasks; the folder examples has two complete files.

# The id of the cluster, which never changes. Empty: the first installation generates one and keeps it in the ConfigMap
# NAME-cluster. It is required if you render the chart without a cluster, as Argo CD does, or create the certificates yourself.
clusterId: ""

image:
  repository: jofka
  # Empty: the version of the chart.
  tag: ""
  pullSecrets: []

# The number of nodes. All are brokers.
replicas: 3
# To lower replicas, decommission the nodes with the highest ids, and list their ids here.
decommissioned: []
# How many of the first nodes are controllers too: 1, 3 or 5. 0: three, or one if there are fewer nodes.
controllers: 0

# The heap is 40 % of the memory limit. The page cache uses the rest.
resources:
  requests: {cpu: 500m, memory: 2Gi}
  limits: {memory: 2Gi}

# The volume of each node. Kubernetes does not allow a change of these values.
storage:
  size: 20Gi
  # Empty: the default class.
  className: ""

# Settings of all nodes by their full keys, such as "log.retention.ms: 30d" (docs/reference/config.md).
# They go into a ConfigMap, so keys and passwords are rejected: give those in env, with a secretKeyRef.
settings: {}
# Further variables of the nodes, as in a container.
env: []
# Further secrets. Each is mounted at /etc/jofka/secrets/NAME, for settings that name files.
secrets: []

# TLS for clients. security.enabled includes it.
tls:
  enabled: false
  # A secret with ca.crt, and with tls.crt and tls.key or tls.p12 and tls.password. Empty: NAME-tls.
  # One certificate serves all nodes. It needs the names NAME, NAME.NAMESPACE.svc, *.NAME-nodes.NAMESPACE.svc, and those of "outside".
  secret: ""

# Logins, ACLs, and TLS for clients and between nodes.
security:
  enabled: false
  # enforce, authenticated or observe (docs/operate/security.md).
  mode: enforce
  superUsers: ["User:admin"]
  # A secret whose key "users" has the first users, as lines of the form user:password. Its key "admin.password" lets the
  # command line log in inside the pods. Empty: NAME-users.
  usersSecret: ""
  # A secret like tls.secret, whose certificate names the cluster (docs/operate/tls.md). Empty: NAME-peer-tls.
  peerSecret: ""
  # "optional" also admits nodes without a certificate. Use it for one rollout, to add TLS to a running cluster.
  peerTls: required

# Lets cert-manager create and renew tls.secret and security.peerSecret, from an authority that belongs to this installation.
certManager:
  enabled: false
  # Another issuer for the certificate that clients see, such as {kind: ClusterIssuer, name: company}. It must put ca.crt into the secret.
  issuerRef: {}
  # Further names for that certificate.
  dnsNames: []

# Load balancers for clients outside Kubernetes. Point these names to their addresses.
outside:
  # One for each node, for Kafka clients, such as kafka-{node}.example.org. {node} stands for the number of the pod.
  kafkaHost: ""
  kafkaPort: 9094
  # One for REST and the console, such as jofka.example.org.
  restHost: ""
  annotations: {}

# Without security, only pods of the same namespace may connect, and "outside" is rejected. This admits everybody.
exposeWithoutLogins: false

networkPolicy:
  enabled: true
  # Who may connect to the ports for clients, as in the "from" of a NetworkPolicy. Empty: see exposeWithoutLogins.
  clients: []

# The bucket for tiered topics and backups (docs/operate/tiering.md).
objectStore:
  # s3://BUCKET/PREFIX
  url: ""
  # Empty: AWS.
  endpoint: ""
  region: ""
  # A secret with the keys "access-key" and "secret-key".
  secret: ""

links:
  # A secret with a key LINK.properties for each link, and the files that these name. It is mounted at /etc/jofka/links.
  secret: ""

# A ServiceMonitor and the alerts, for the Prometheus operator.
monitoring:
  enabled: false
  alerts: true
  # The labels by which your Prometheus selects both.
  labels: {}
  # The namespace of Prometheus, which the network policy admits.
  namespace: monitoring
  # With security: a secret with the keys "username" and "password" of a user who may describe the cluster. Empty: NAME-monitor.
  secret: ""

# How long a pod that is to stop keeps serving while other nodes are down or catching up. 0: it does not wait.
# With Karpenter, keep it well below the terminationGracePeriod of the node pool, or the disruption budget is ignored.
maxStopDelaySeconds: 3600

# Lets OpenShift choose the user and the group of the pods.
openshift: false
serviceAccountName: ""
podAnnotations: {}
nodeSelector: {}
tolerations: []
affinity: {}
