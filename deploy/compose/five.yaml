# Five controllers and three brokers: docker compose -f five.yaml up
# Two controllers can fail at the same time. REST API and web console on http://localhost:8080, 8081 and 8082, Kafka on
# 127.0.0.1:19091,127.0.0.1:19092,127.0.0.1:19093 and on broker1:9092,broker2:9092,broker3:9092 for other containers.
# Published on this machine only: callers are not authenticated. Needs 4 GB of memory.
x-node: &node
  image: ${JOFKA_IMAGE:-jofka}
  restart: unless-stopped
  stop_grace_period: 100s
  read_only: true
  tmpfs: ["/tmp:noexec"]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  mem_limit: 512m
x-settings: &settings
  JOFKA_CLUSTER_ID: compose-five
  SERVER_CLUSTER_PEERS: 101@controller1:9190,102@controller2:9190,103@controller3:9190,104@controller4:9190,105@controller5:9190
  JOFKA_SECURITY_ALLOW_ANONYMOUS: "true"
services:
  controller1:
    <<: *node
    hostname: controller1
    environment:
      <<: *settings
      SERVER_NODE_ID: "101"
      SERVER_ROLES: controller
    volumes: ["controller1:/var/lib/jofka"]
  controller2:
    <<: *node
    hostname: controller2
    environment:
      <<: *settings
      SERVER_NODE_ID: "102"
      SERVER_ROLES: controller
    volumes: ["controller2:/var/lib/jofka"]
  controller3:
    <<: *node
    hostname: controller3
    environment:
      <<: *settings
      SERVER_NODE_ID: "103"
      SERVER_ROLES: controller
    volumes: ["controller3:/var/lib/jofka"]
  controller4:
    <<: *node
    hostname: controller4
    environment:
      <<: *settings
      SERVER_NODE_ID: "104"
      SERVER_ROLES: controller
    volumes: ["controller4:/var/lib/jofka"]
  controller5:
    <<: *node
    hostname: controller5
    environment:
      <<: *settings
      SERVER_NODE_ID: "105"
      SERVER_ROLES: controller
    volumes: ["controller5:/var/lib/jofka"]
  broker1:
    <<: *node
    hostname: broker1
    environment:
      <<: *settings
      SERVER_NODE_ID: "1"
      SERVER_ROLES: broker
      JOFKA_KAFKA_OUTSIDE: 127.0.0.1:19091
    ports: ["127.0.0.1:8080:8080", "127.0.0.1:19091:19091"]
    volumes: ["broker1:/var/lib/jofka"]
  broker2:
    <<: *node
    hostname: broker2
    environment:
      <<: *settings
      SERVER_NODE_ID: "2"
      SERVER_ROLES: broker
      JOFKA_KAFKA_OUTSIDE: 127.0.0.1:19092
    ports: ["127.0.0.1:8081:8080", "127.0.0.1:19092:19092"]
    volumes: ["broker2:/var/lib/jofka"]
  broker3:
    <<: *node
    hostname: broker3
    environment:
      <<: *settings
      SERVER_NODE_ID: "3"
      SERVER_ROLES: broker
      JOFKA_KAFKA_OUTSIDE: 127.0.0.1:19093
    ports: ["127.0.0.1:8082:8080", "127.0.0.1:19093:19093"]
    volumes: ["broker3:/var/lib/jofka"]
volumes:
  controller1: {}
  controller2: {}
  controller3: {}
  controller4: {}
  controller5: {}
  broker1: {}
  broker2: {}
  broker3: {}
