# Adds TLS and users to cluster.yaml: docker compose -f cluster.yaml -f secure.yaml up
# Clients use https and SASL_SSL, and log in. The password of the user admin is in the file security/admin.password of each
# node. The certificate authority stays in a volume that no node can read.
x-node: &node
  depends_on:
    certificates: {condition: service_completed_successfully}
x-settings: &settings
  JOFKA_PEER_TLS: "true"
  JOFKA_SECURITY_ALLOW_ANONYMOUS: "false"
  JOFKA_SECURITY_MODE: enforce
  JOFKA_SECURITY_SUPER_USERS: User:admin
  JOFKA_SECURITY_BOOTSTRAP_FILE: security/users
  JOFKA_REGISTRY_PROTECT_TYPED_TOPICS_FILE: security/protect-typed-topics
services:
  certificates:
    image: ${JOFKA_IMAGE:-jofka}
    user: "0:0"
    working_dir: /authority
    # its arguments go to "jofka certs": docker compose run --rm certificates --renew
    entrypoint:
      - bash
      - -euc
      - |
        single=/var/lib/jofka/security
        chown 10001:0 /var/lib/jofka
        if [ -f $$single/ca.crt ]; then
          [ -f security/ca.crt ] || { rm -rf taken && cp -r $$single taken && mv -T taken security; }
          if [ "$$(<security/ca.crt)" != "$$(<$$single/ca.crt)" ]; then
            echo "The volume authority has another authority than the single node had. If it is from a start without FIRST_VOLUME, delete that volume."
            echo "If clients trust it, run: docker compose run --rm --entrypoint rm certificates $$single/ca.crt"
            exit 1
          fi
          echo "The cluster keeps the authority and the password of the single node."
          [ ! -f security/ca.p12 ] || rm -f $$single/ca.p12 $$single/ca.password
          mv $$single/ca.crt $$single/ca.crt.taken
        fi
        if [ ! -f security/ca.crt ] && [ -f /node-1/ca.crt ]; then
          echo "The volume authority is empty, so the nodes keep their certificates, and these cannot be renewed."
          [ "$$*" = --admin ]
          exit
        fi
        # without the variable, existing certificates keep their cluster
        id='${JOFKA_CLUSTER_ID:-(none)}'
        if [ "$$id" = '(none)' ]; then [ -d security/node-2 ] && id='' || id=compose; fi
        jofka certs security 1=node1 2=node2 3=node3 $${id:+--cluster "$$id"} --admin "$$@"
        for node in node-1 node-2 node-3; do
          cp -r security/$$node security/ca.crt security/users security/admin.password /$$node/
          if [ -f security/protect-typed-topics ]; then echo true; else echo false; fi >/$$node/protect-typed-topics
          printf '%s\n' server=https://localhost:8080 ca=ca.crt user=admin password-file=admin.password >/$$node/profile
          chown -R 10001:0 /$$node
        done
      - certificates
    command: [--admin]
    volumes:
      - authority:/authority
      - ${FIRST_VOLUME:-node1}:/var/lib/jofka
      - security1:/node-1
      - security2:/node-2
      - security3:/node-3
  node1:
    <<: *node
    environment:
      <<: *settings
      JOFKA_TLS_DIR: security/node-1
    volumes: ["security1:/var/lib/jofka/security:ro"]
  node2:
    <<: *node
    environment:
      <<: *settings
      JOFKA_TLS_DIR: security/node-2
    volumes: ["security2:/var/lib/jofka/security:ro"]
  node3:
    <<: *node
    environment:
      <<: *settings
      JOFKA_TLS_DIR: security/node-3
    volumes: ["security3:/var/lib/jofka/security:ro"]
volumes:
  authority: {}
  security1: {}
  security2: {}
  security3: {}
