#!/usr/bin/env bash
# Runs in namespaces of its own, and takes the rules' file. Of two nodes' addresses, one has no route back.
set -euxo pipefail
mount -t tmpfs run /run
ip netns add peer
ip link add eth0 up type veth peer name eth0 netns peer
sysctl -w net.ipv4.conf.{all,eth0}.rp_filter=0
ip address add 10.0.0.1 peer 10.0.0.2 dev eth0
ip -n peer link set eth0 up
ip -n peer address add 10.0.0.2 dev eth0
ip -n peer address add 10.0.0.3 dev eth0
nft -f "$1"
nft -f "$1"
nft 'table ip passed { chain input { type filter hook input priority 10; ip saddr 10.0.0.2 counter; ip saddr 10.0.0.3 counter; }; }'

for source in 10.0.0.2 10.0.0.3 10.0.0.2
do
    ip -n peer route replace 10.0.0.1 dev eth0 src $source
    ip netns exec peer bash -c 'echo >/dev/udp/10.0.0.1/9001'
done
timeout 30 bash -c 'until nft list table ip passed | grep "10.0.0.2 counter packets 2"; do sleep 0.1; done'
nft list table ip passed | grep '10.0.0.3 counter packets 0'

# Older kernels refuse the whole file if another hook than prerouting asks for a route's interface.
[ "$(nft list table inet gavel | awk '/ hook / { hook = $4 } /fib .* oif/ { print hook }')" = prerouting ]
