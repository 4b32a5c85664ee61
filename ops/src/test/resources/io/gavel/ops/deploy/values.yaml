# A venue that fits on a small machine.
image: gavel:test
nodes:
  heap: 512m
  settings: {gavel.idle.park.max: 10ms, gavel.data.space.min: 256m, gavel.leader.heartbeat.timeout: 5s}
marketData: {replicas: 1, drainSeconds: 2}
clientGateways:
  drainSeconds: 2
  groups:
    - {name: even, serves: 0/2, replicas: 1}
    - {name: odd, serves: 1/2, replicas: 2}
