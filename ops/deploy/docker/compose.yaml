# Three nodes, both gateways, the console, the reporter and a backup on one machine.
# docs/operating/containers.md has the steps.
name: gavel

x-gavel: &gavel
  image: gavel
  pull_policy: never
  init: true
  restart: unless-stopped
  # With less than 1 GiB free here, the buffers for messages go to the disk.
  shm_size: 2g
  stop_grace_period: 30s
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  configs: [venue]
  environment:
    GAVEL_VENUE: /venue

x-node: &node
  <<: *gavel
  command: node --config /node
  configs: [node]
  healthcheck:
    test: curl -fsS http://$$HOSTNAME:9006/health/ready
    interval: 5s
    start_period: 5m

services:
  node0:
    <<: *node
    hostname: node0
    environment:
      GAVEL_JAVA_OPTS: -Xmx1g -Dgavel.node.id=0
    volumes: ["node0:/var/lib/gavel"]
  node1:
    <<: *node
    hostname: node1
    environment:
      GAVEL_JAVA_OPTS: -Xmx1g -Dgavel.node.id=1
    volumes: ["node1:/var/lib/gavel"]
  node2:
    <<: *node
    hostname: node2
    environment:
      GAVEL_JAVA_OPTS: -Xmx1g -Dgavel.node.id=2
    volumes: ["node2:/var/lib/gavel"]
  # Event readers name themselves to the nodes after their host, so that must outlast a container.
  gateway:
    <<: *gavel
    hostname: gateway
    command: gateway --config /gateway
    configs: [gateway]
    environment: &event-reader
      GAVEL_VENUE: /venue
      GAVEL_FOLLOWER_KEY: ${GAVEL_FOLLOWER_KEY:-}
    volumes: ["gateway:/var/lib/gavel"]
  client-gateway:
    <<: *gavel
    hostname: client-gateway
    command: >-
      client-gateway serve --data data --host 0.0.0.0 --port 8091 --market-data http://gateway:8080/
      --participant door --password-file /run/secrets/door --master-key-file /run/secrets/master-key
      --reports /reports --plain-networks 10.0.0.0/8,172.16.0.0/12,192.168.0.0/16
    secrets: [door, master-key]
    ports: ["127.0.0.1:8091:8091"]
    volumes: ["client-gateway:/var/lib/gavel", "reports:/reports"]
  console:
    <<: *gavel
    command: console --data data --host 0.0.0.0 --port 8070 --tls-self-signed
    environment: *event-reader
    ports: ["127.0.0.1:8070:8070"]
    volumes: ["console:/var/lib/gavel", "reports:/reports"]
  # Its volume shares a disk with the nodes', so it pauses before they would refuse orders.
  reporter:
    <<: *gavel
    hostname: reporter
    command: reporter --data /reports --space-min 2g
    environment: *event-reader
    volumes: ["reports:/reports"]
  backup:
    <<: *gavel
    hostname: backup
    command: backup --dir data --password-file /run/secrets/operator
    secrets: [operator]
    volumes: ["backup:/var/lib/gavel"]
  # The operator's command line: docker compose run --rm cli status
  cli:
    <<: *gavel
    profiles: [cli]
    restart: "no"
    environment:
      GAVEL_VENUE: /venue
      GAVEL_PASSWORD: ${OPERATOR_PASSWORD:?see docs/operating/containers.md}
    volumes: ["reports:/reports"]

configs:
  node:
    content: |
      gavel.members=node0:9000,node1:9000,node2:9000
      gavel.data.dir=/var/lib/gavel/data
      gavel.durability=sync
      gavel.mtu=1408
      gavel.operator.verifier=${OPERATOR_VERIFIER:?see docs/operating/containers.md}
      gavel.follower.key=${GAVEL_FOLLOWER_KEY:-}
  # Only the client gateway reaches it, and that limits each client.
  gateway:
    content: |
      gavel.members=node0:9000,node1:9000,node2:9000
      gavel.gateway.http.host=0.0.0.0
      gavel.gateway.http.port=8080
      gavel.gateway.data.dir=/var/lib/gavel/data
      gavel.gateway.limit.connections=0
      gavel.gateway.limit.requests=0
  venue:
    content: |
      gavel.members=node0:9000,node1:9000,node2:9000
      gavel.gateway.url=http://gateway:8080/
      gavel.client.gateway.url=http://client-gateway:8091/
      gavel.reports=/reports

secrets:
  operator: {environment: OPERATOR_PASSWORD}
  door: {environment: DOOR_PASSWORD}
  master-key: {environment: MASTER_KEY}

volumes: {node0: {}, node1: {}, node2: {}, gateway: {}, client-gateway: {}, console: {}, reports: {}, backup: {}}
