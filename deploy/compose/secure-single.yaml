# Adds TLS and users to compose.yaml: docker compose -f compose.yaml -f secure-single.yaml up
# The node creates the directory security in its volume, with the certificates and the password of the user admin.
services:
  node:
    command: [up, --secure]
    environment:
      JOFKA_SECURITY_ALLOW_ANONYMOUS: "false"
