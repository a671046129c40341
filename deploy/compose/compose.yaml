# One node: docker compose up
# REST API and web console on http://localhost:8080, Kafka on 127.0.0.1:9092, and on node:29092 for other containers.
# Callers are not authenticated, so the ports are published on this machine only.
services:
  node:
    image: ${JOFKA_IMAGE:-jofka}
    hostname: node
    environment:
      JOFKA_SECURITY_ALLOW_ANONYMOUS: "true"
      JOFKA_KAFKA_PORT: "29092"
      JOFKA_KAFKA_OUTSIDE: 127.0.0.1:9092
    ports: ["127.0.0.1:8080:8080", "127.0.0.1:9092:9092"]
    volumes: ["data:/var/lib/jofka"]
    restart: unless-stopped
    stop_grace_period: 100s
    read_only: true
    tmpfs: ["/tmp:noexec"]
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    mem_limit: 1g
volumes:
  data: {}
