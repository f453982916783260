# Three nodes on this machine: docker compose -f share/compose.yaml up --build, then curl localhost:4001/status
# Their ports are published on the loopback interface only, since these nodes authenticate nobody.
# compose-secure.yaml adds TLS and tokens.
name: folkmoot

x-node: &node
  image: folkmoot
  pull_policy: never # node1 builds it for all.
  restart: unless-stopped
  stop_grace_period: 30s

services:
  node1:
    <<: *node
    build:
      context: ..
      dockerfile: share/Dockerfile
    hostname: node1 # The others use this name. Docker's default is the id of the container.
    ports:
      - "127.0.0.1:4001:4000"
    environment:
      - NODE_ID=node-1
      - PORT=4000
      - PEERS=http://node2:4000,http://node3:4000
      - WRITE_QUORUM=2
      - READ_QUORUM=1
      - INSECURE=true
      - MOOT_URL=http://node1:4000,http://node2:4000,http://node3:4000
    volumes:
      - node1:/var/lib/folkmoot

  node2:
    <<: *node
    hostname: node2
    ports:
      - "127.0.0.1:4002:4000"
    environment:
      - NODE_ID=node-2
      - PORT=4000
      - PEERS=http://node1:4000,http://node3:4000
      - WRITE_QUORUM=2
      - READ_QUORUM=1
      - INSECURE=true
      - MOOT_URL=http://node1:4000,http://node2:4000,http://node3:4000
    volumes:
      - node2:/var/lib/folkmoot

  node3:
    <<: *node
    hostname: node3
    ports:
      - "127.0.0.1:4003:4000"
    environment:
      - NODE_ID=node-3
      - PORT=4000
      - PEERS=http://node1:4000,http://node2:4000
      - WRITE_QUORUM=2
      - READ_QUORUM=1
      - INSECURE=true
      - MOOT_URL=http://node1:4000,http://node2:4000,http://node3:4000
    volumes:
      - node3:/var/lib/folkmoot

# Earlier releases made these volumes under the project name "share". With -p NAME, also set VOLUME_PREFIX=NAME.
volumes:
  node1: { name: "${VOLUME_PREFIX:-share}_node1" }
  node2: { name: "${VOLUME_PREFIX:-share}_node2" }
  node3: { name: "${VOLUME_PREFIX:-share}_node3" }
