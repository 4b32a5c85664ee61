# docs/operating/kubernetes.md explains these. values.schema.json refuses any other key.

# Required: the image that you built from ops/deploy/docker/Dockerfile, such as registry.example.com/gavel:0.5.0.
image: ""
imagePullSecrets: []
# Of all volumes. Empty for the cluster's default.
storageClass: ""
# Clusters that divide the instruments among them. Each has the nodes, market data gateways and reporter below.
# It can grow, and never shrink.
shards: 1

secrets:
  # A Secret with operator.password, operator.verifier, node.key, follower.key, gateway.password and master.key.
  # Without one, the first install makes RELEASE-secrets.
  existing: ""
  # A Secret with the key pgpass, in the form of ~/.pgpass, for the pods that use a database.
  postgres: ""

market:
  # The text of a market file: --set-file market.file=market.yaml
  file: ""
  # A Secret with NAME.password for each of its participants, and COMPID.fix-password for each FIX session.
  # Without one, set their passwords afterwards.
  passwords: ""

notifier:
  # A Secret with notifier.properties, whose database must be PostgreSQL, and with the files that it names.
  # Both gateways and the console get it. Without one, nobody is notified, and traders have no alerts.
  secret: ""

# Each process also takes nodeSelector, tolerations, priorityClassName and podAnnotations.
nodes:
  # It can't change after the install.
  count: 3
  # Takes the place of the image above, so that an upgrade can begin with the nodes.
  image: ""
  # False lets nodes share a machine, which then takes the venue with it.
  separateMachines: true
  # True gives the nodes the capability SYS_NICE, by which orders go before all other work of their machines.
  # Only the Pod Security Standard "privileged" allows that.
  realTime: false
  # The ids of nodes whose pods wait instead of starting them, so that you can work on their files.
  held: []
  # The same for further shards, by their ids, such as {"1": [2]}.
  shardHeld: {}
  heap: 4g
  # The size of /dev/shm. It counts as memory, beside the heap and the page cache.
  shm: 4Gi
  storage: 100Gi
  resources:
    requests: {cpu: "4", memory: 10Gi}
    limits: {memory: 10Gi}
  # Keys of docs/reference/configuration.md. Write the values as strings.
  settings:
    gavel.profile: production
    gavel.durability: sync
    # Set these two to null if the pod has ten CPUs for itself, under the CPU manager's static policy.
    gavel.cpu.pin: none
    gavel.idle: backoff
    # A pod can't raise net.core.rmem_max and wmem_max. Set this to null if the machines allow 2m.
    gavel.socket.buffer.length: 128k
    # With these, a session takes 6 MiB of /dev/shm.
    gavel.ingress.term.length: 1m
    gavel.egress.term.length: 1m

marketData:
  replicas: 2
  # Takes the place of replicas. Needs an adapter that serves gavel_http_connections as a metric of pods.
  autoscaling:
    enabled: false
    minReplicas: 2
    maxReplicas: 8
    connections: 5000
  # How long at most a gateway that is told to stop waits for what is under way.
  drainSeconds: 15
  heap: 1g
  shm: 2Gi
  storage: 20Gi
  resources:
    requests: {cpu: "1", memory: 2Gi}
    limits: {memory: 4Gi}
  # The JDBC URL of the PostgreSQL database in which the gateways share alerts. It must be the notifier's too.
  alertsDatabase: ""
  settings: {}
  # Settings in which a further shard differs, by its id.
  shardSettings: {}

clientGateways:
  # Each group may also have records, the JDBC URL of a PostgreSQL database of its own, and args.
  # Each of its pods serves FIX. With two or more, a session goes on when its pod is lost.
  groups:
    - {name: main, serves: all, replicas: 2}
  # How long at most a gateway that is told to stop waits for what is under way.
  drainSeconds: 15
  # A Secret with tls.crt and tls.key, and ca.crt if there are several groups. Empty for the venue's own authority.
  tlsSecret: ""
  # With tlsSecret: an https address that it names, at which the console and the commands reach these gateways.
  url: ""
  # The names and addresses by which clients come, for the certificate of the venue's own authority.
  hosts: []
  # Serves without TLS on the same ports too, for a proxy that ends TLS.
  plainToo: false
  service: {type: ClusterIP, annotations: {}}
  # ClientIP keeps a client at one gateway. If empty it is that, but None for a LoadBalancer: AWS and Oracle refuse it.
  sessionAffinity: ""
  heap: 1g
  shm: 2Gi
  storage: 20Gi
  resources:
    requests: {cpu: "2", memory: 2Gi}
    limits: {memory: 4Gi}
  # Further options of the command, such as [--trusted-proxies, 10.1.0.0/16].
  args: []

console:
  enabled: true
  # A Secret whose files appear in /etc/console, for args such as --sso and --own-password-file.
  secret: ""
  tlsSecret: ""
  hosts: []
  service: {type: ClusterIP, annotations: {}}
  heap: 512m
  shm: 2Gi
  storage: 2Gi
  resources:
    requests: {cpu: 250m, memory: 1Gi}
    limits: {memory: 3Gi}
  args: []

reporter:
  enabled: true
  # The JDBC URL of a PostgreSQL database for the ledger. Without one, no other pod can read the reports.
  database: ""
  # The same for each further shard, by its id.
  shardDatabases: {}
  heap: 512m
  shm: 2Gi
  storage: 100Gi
  resources:
    requests: {cpu: 500m, memory: 1Gi}
    limits: {memory: 3Gi}
  args: []

# Only a venue with shards has them.
couriers:
  replicas: 2
  # A Secret whose key "password" has the password of the participant courier, as which they then log on.
  # Two-person control requires that. Without one, they log on as operator.
  secret: ""
  heap: 256m
  shm: 2Gi
  resources:
    requests: {cpu: 500m, memory: 1Gi}
    limits: {memory: 3Gi}

backup:
  enabled: true
  heap: 256m
  shm: 2Gi
  # What the backup keeps by default fits into this. It keeps as much of each shard.
  storage: 600Gi
  resources:
    requests: {cpu: 500m, memory: 1Gi}
    limits: {memory: 3Gi}
  args: []

# A pod that has the operator's password, for kubectl exec. The jobs take its resources and its place too.
cli:
  enabled: true
  shm: 2Gi
  resources:
    requests: {cpu: 100m, memory: 512Mi}
    limits: {memory: 3Gi}

# Each list has the peers of a NetworkPolicy. An empty one admits nobody from outside the venue.
networkPolicy:
  enabled: true
  # To the client gateways.
  clients: [{ipBlock: {cidr: 0.0.0.0/0}}, {ipBlock: {cidr: "::/0"}}, {namespaceSelector: {}}]
  # To the console.
  staff: [{namespaceSelector: {matchLabels: {gavel/staff: "true"}}}]
  # To metrics and probes.
  monitoring: [{namespaceSelector: {matchLabels: {gavel/monitoring: "true"}}}]
  # To the nodes: your own programs inside the venue, such as a drop copy.
  programs: []

# A PodMonitor and a PrometheusRule, which need the Prometheus operator.
monitoring:
  enabled: false
  # By which your Prometheus selects the two.
  labels: {}
