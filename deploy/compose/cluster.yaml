# Three nodes: docker compose -f cluster.yaml up
# REST API and web console on http://localhost:8080, 8081 and 8082, Kafka on 127.0.0.1:19091,127.0.0.1:19092,127.0.0.1:19093
# and on node1:9092,node2:9092,node3:9092 for other containers. Published on this machine only: callers are not
# authenticated.
x-node: &node
  image: ${JOFKA_IMAGE:-jofka}
  restart: unless-stopped
  stop_grace_period: 100s
  read_only: true
  tmpfs: ["/tmp:noexec"]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  mem_limit: 1g
x-settings: &settings
  JOFKA_CLUSTER_ID: ${JOFKA_CLUSTER_ID:-compose}
  SERVER_CLUSTER_PEERS: 1@node1:9190,2@node2:9190,3@node3:9190
  JOFKA_SECURITY_ALLOW_ANONYMOUS: "true"
services:
  node1:
    <<: *node
    hostname: node1
    environment:
      <<: *settings
      SERVER_NODE_ID: "1"
      JOFKA_KAFKA_OUTSIDE: 127.0.0.1:19091
    ports: ["127.0.0.1:8080:8080", "127.0.0.1:19091:19091"]
    volumes: ["${FIRST_VOLUME:-node1}:/var/lib/jofka"]
  node2:
    <<: *node
    hostname: node2
    environment:
      <<: *settings
      SERVER_NODE_ID: "2"
      JOFKA_KAFKA_OUTSIDE: 127.0.0.1:19092
    ports: ["127.0.0.1:8081:8080", "127.0.0.1:19092:19092"]
    volumes: ["node2:/var/lib/jofka"]
  node3:
    <<: *node
    hostname: node3
    environment:
      <<: *settings
      SERVER_NODE_ID: "3"
      JOFKA_KAFKA_OUTSIDE: 127.0.0.1:19093
    ports: ["127.0.0.1:8082:8080", "127.0.0.1:19093:19093"]
    volumes: ["node3:/var/lib/jofka"]
volumes:
  # that of compose.yaml, for a single node that has grown
  data: {}
  node1: {}
  node2: {}
  node3: {}
