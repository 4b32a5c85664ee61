# Three nodes, a market data gateway, two client gateways, the console, the reporter and a backup.
# They run on one machine. "docker compose up --wait" starts them. docs/operating/containers.md has the rest.
name: gavel

# Compose replaces a container if a label changes, but not if a config does. So each service has its configs as labels too.
configs:
  node:
    content: &node-text |
      gavel.members=node0:9000,node1:9000,node2:9000
      gavel.data.dir=/var/lib/gavel/data
      gavel.durability=sync
      gavel.processes=gateway=gateway:9101,client-gateway=client-gateway:9102,fix-gateway=fix-gateway:9102,console=console:9103,backup=backup:9104,reporter=reporter:9106
  # Only the client gateway reaches it, and that limits each client.
  gateway:
    content: &gateway-text |
      gavel.members=node0:9000,node1:9000,node2:9000
      gavel.gateway.http.host=0.0.0.0
      gavel.gateway.http.port=8080
      gavel.gateway.metrics.host=0.0.0.0
      gavel.gateway.metrics.port=9101
      gavel.gateway.data.dir=/var/lib/gavel/data
      gavel.gateway.limit.connections=0
      gavel.gateway.limit.requests=0
      gavel.gateway.notifier=/notifier.properties
  # Webhooks work with this. docs/operating/notifier.md has the keys for e-mail and push.
  notifier.properties:
    content: &notifier-text |
      database=/notifier/notifier.db
  venue:
    content: &venue-text |
      gavel.members=node0:9000,node1:9000,node2:9000
      gavel.gateway.url=http://gateway:8080/
      gavel.client.gateway.url=http://client-gateway:8091/
      gavel.reports=/reports
  gateways.yaml:
    content: &gateways-text |
      participants: [{name: door, role: GATEWAY}]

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
  labels: {gavel.config.venue: *venue-text}
  environment:
    GAVEL_VENUE: /venue
  depends_on:
    secrets: {condition: service_completed_successfully}

x-event-reader: &event-reader
  <<: *gavel
  entrypoint: [bash, -ec, 'GAVEL_FOLLOWER_KEY=$$(</secrets/follower/key) && export GAVEL_FOLLOWER_KEY && exec gavel "$$@"', bash]
  depends_on: &nodes
    node0: {condition: service_started}
    node1: {condition: service_started}
    node2: {condition: service_started}

x-operator: &operator
  <<: *gavel
  restart: "no"
  entrypoint: [bash, -ec, 'GAVEL_PASSWORD=$$(</secrets/operator/password) && export GAVEL_PASSWORD && exec gavel "$$@"', bash]

x-node: &node
  <<: *gavel
  entrypoint: [bash, -ec, '(umask 077 && cat /node /secrets/node/keys >/tmp/node) && exec gavel "$$@"', bash]
  command: node --config /tmp/node
  configs: [node]
  labels: {gavel.config.node: *node-text}
  healthcheck:
    test: curl -fsS http://$$HOSTNAME:9006/health/ready
    interval: 5s
    start_period: 5m

services:
  # Makes the secrets that are missing. Each has a volume, which only the services that need it mount.
  # A value in .env takes the place of the stored one.
  secrets:
    <<: *gavel
    # In a checkout, after ./gavel dist. Compose builds only if there is no image yet.
    build: {context: ../../../target/dist, dockerfile: ../../ops/deploy/docker/Dockerfile}
    restart: "no"
    depends_on: {}
    network_mode: none
    environment:
      OPERATOR_PASSWORD: ${OPERATOR_PASSWORD:-}
      OPERATOR_VERIFIER: ${OPERATOR_VERIFIER:-}
      DOOR_PASSWORD: ${DOOR_PASSWORD:-}
      MASTER_KEY: ${MASTER_KEY:-}
      FOLLOWER_KEY: ${GAVEL_FOLLOWER_KEY:-}
      NODE_KEY: ${NODE_KEY:-}
    entrypoint:
      - bash
      - -ec
      - |
        set -o pipefail
        umask 077
        cd /secrets
        put() { printf '%s\n' "$$2" >"$$1.new"; sync "$$1.new"; mv "$$1.new" "$$1"; }
        keep() {
          local value=$$2
          [ -n "$$value" ] || [ ! -e "$$1" ] || return 0
          [ -n "$$value" ] || value=$$("$${@:3}")
          put "$$1" "$$value"
        }
        verifier() { gavel credential operator <operator/password | cut -d= -f2-; }
        keep operator/password "$$OPERATOR_PASSWORD" openssl rand -hex 32
        keep door/door.password "$$DOOR_PASSWORD" openssl rand -hex 32
        keep master/key "$$MASTER_KEY" openssl rand -hex 32
        keep follower/key "$$FOLLOWER_KEY" openssl rand -hex 32
        # Nodes that run without a key of their own would not know one that restarts with a new key.
        if [ -n "$$NODE_KEY" ] || [ ! -e node/verifier ]; then keep node/key "$$NODE_KEY" openssl rand -hex 32; fi
        keep node/verifier "$$OPERATOR_VERIFIER" verifier
        keys="gavel.operator.verifier=$$(<node/verifier)"$$'\n'"gavel.follower.key=$$(<follower/key)"
        [ ! -e node/key ] || keys+=$$'\n'"gavel.node.key=$$(<node/key)"
        put node/keys "$$keys"
    volumes:
      - secret-operator:/secrets/operator
      - secret-door:/secrets/door
      - secret-master:/secrets/master
      - secret-follower:/secrets/follower
      - secret-node:/secrets/node
  node0:
    <<: *node
    hostname: node0
    environment:
      GAVEL_JAVA_OPTS: -Xmx1g -Dgavel.node.id=0
    volumes: ["node0:/var/lib/gavel", "secret-node:/secrets/node:ro"]
  node1:
    <<: *node
    hostname: node1
    environment:
      GAVEL_JAVA_OPTS: -Xmx1g -Dgavel.node.id=1
    volumes: ["node1:/var/lib/gavel", "secret-node:/secrets/node:ro"]
  node2:
    <<: *node
    hostname: node2
    environment:
      GAVEL_JAVA_OPTS: -Xmx1g -Dgavel.node.id=2
    volumes: ["node2:/var/lib/gavel", "secret-node:/secrets/node:ro"]
  # Adds the participant as which the client gateway logs on, unless the venue has it.
  setup:
    <<: *operator
    command: apply /gateways.yaml --secrets /secrets/door --connection 12 --why compose
    configs: [venue, gateways.yaml]
    labels: {gavel.config.venue: *venue-text, gavel.config.gateways: *gateways-text}
    depends_on:
      node0: {condition: service_healthy, required: false}
      node1: {condition: service_healthy, required: false}
      node2: {condition: service_healthy, required: false}
    volumes: ["secret-operator:/secrets/operator:ro", "secret-door:/secrets/door:ro"]
  # Event readers name themselves to the nodes after their host, so that must outlast a container.
  gateway:
    <<: *event-reader
    hostname: gateway
    command: gateway --config /gateway
    configs: [gateway, notifier.properties]
    labels: {gavel.config.gateway: *gateway-text, gavel.config.notifier: *notifier-text}
    volumes: ["gateway:/var/lib/gavel", "notifier:/notifier", "secret-follower:/secrets/follower:ro"]
  client-gateway:
    <<: *gavel
    hostname: client-gateway
    command: >-
      client-gateway serve --data data --host 0.0.0.0 --port 8091 --market-data http://gateway:8080/
      --participant door --password-file /secrets/door/door.password --master-key-file /secrets/master/key
      --reports /reports --plain-networks 10.0.0.0/8,172.16.0.0/12,192.168.0.0/16
      --fix-port 9878 --metrics-host 0.0.0.0 --metrics-port 9102 --notifier /notifier.properties
    configs: [venue, notifier.properties]
    labels: {gavel.config.venue: *venue-text, gavel.config.notifier: *notifier-text}
    depends_on:
      setup: {condition: service_completed_successfully}
    healthcheck: &client-gateway-health
      test: curl -fsS http://127.0.0.1:8091/v1/health
      interval: 5s
      start_period: 5m
    ports: ["127.0.0.1:8091:8091", "127.0.0.1:9878:9878"]
    volumes:
      - client-gateway:/var/lib/gavel
      - notifier:/notifier
      - reports:/reports
      - secret-door:/secrets/door:ro
      - secret-master:/secrets/master:ro
  # A FIX member's second address. It takes a session over at its logon.
  fix-gateway:
    <<: *gavel
    hostname: fix-gateway
    command: >-
      client-gateway serve --data data --host 0.0.0.0 --port 8091 --market-data http://gateway:8080/ --connection 1
      --participant door --password-file /secrets/door/door.password --master-key-file /secrets/master/key
      --plain-networks 10.0.0.0/8,172.16.0.0/12,192.168.0.0/16
      --fix-port 9878 --metrics-host 0.0.0.0 --metrics-port 9102
    depends_on:
      setup: {condition: service_completed_successfully}
    healthcheck: *client-gateway-health
    ports: ["127.0.0.1:9879:9878"]
    volumes: ["fix-gateway:/var/lib/gavel", "secret-door:/secrets/door:ro", "secret-master:/secrets/master:ro"]
  console:
    <<: *event-reader
    command: console --data data --metrics-host 0.0.0.0 --metrics-port 9103 --host 0.0.0.0 --port 8070 --tls-self-signed --notifier /notifier.properties
    configs: [venue, notifier.properties]
    labels: {gavel.config.venue: *venue-text, gavel.config.notifier: *notifier-text}
    ports: ["127.0.0.1:8070:8070"]
    volumes: ["console:/var/lib/gavel", "notifier:/notifier", "reports:/reports", "secret-follower:/secrets/follower:ro"]
  # Its volume shares a disk with the nodes', so it pauses before they would refuse orders.
  reporter:
    <<: *event-reader
    hostname: reporter
    command: reporter --data /reports --metrics-host 0.0.0.0 --metrics-port 9106 --space-min 2g
    volumes: ["reports:/reports", "secret-follower:/secrets/follower:ro"]
  backup:
    <<: *gavel
    hostname: backup
    command: backup --dir data --metrics-host 0.0.0.0 --metrics-port 9104 --password-file /secrets/operator/password
    depends_on: *nodes
    volumes: ["backup:/var/lib/gavel", "secret-operator:/secrets/operator:ro"]
  # Only for a venue with shards: docker compose --profile shards up --wait
  courier:
    <<: *gavel
    profiles: [shards]
    command: courier --password-file /secrets/operator/password
    depends_on: *nodes
    volumes: ["secret-operator:/secrets/operator:ro"]
  # The operator's command line: docker compose run --rm cli status
  cli:
    <<: *operator
    profiles: [cli]
    volumes: ["reports:/reports", "secret-operator:/secrets/operator:ro"]

volumes:
  node0:
  node1:
  node2:
  gateway:
  client-gateway:
  fix-gateway:
  console:
  notifier:
  reports:
  backup:
  secret-operator:
  secret-door:
  secret-master:
  secret-follower:
  secret-node:
