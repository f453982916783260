# Adds TLS and tokens to compose.yaml. SECRETS is an absolute path; docs/tls.md says how to fill that folder.
#   SECRETS=$PWD/certs docker compose -f share/compose.yaml -f share/compose-secure.yaml up --build
x-environment: &environment
  - TLS_DIR=/etc/folkmoot/tls
  - ACCESS_FILE=/etc/folkmoot/tokens/access
  - INSECURE=false
  - MOOT_URL=https://node1:4000,https://node2:4000,https://node3:4000
  - MOOT_CA=/etc/folkmoot/tls/ca.crt

# Folders are mounted, because a container does not see that a single file was replaced.
services:
  node1:
    environment: *environment
    volumes:
      - ${SECRETS:?}/node1:/etc/folkmoot/tls:ro
      - ${SECRETS:?}/tokens:/etc/folkmoot/tokens:ro

  node2:
    environment: *environment
    volumes:
      - ${SECRETS:?}/node2:/etc/folkmoot/tls:ro
      - ${SECRETS:?}/tokens:/etc/folkmoot/tokens:ro

  node3:
    environment: *environment
    volumes:
      - ${SECRETS:?}/node3:/etc/folkmoot/tls:ro
      - ${SECRETS:?}/tokens:/etc/folkmoot/tokens:ro
