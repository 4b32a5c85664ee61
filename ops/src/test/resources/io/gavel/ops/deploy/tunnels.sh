#!/usr/bin/env bash
# Runs in namespaces of its own, after "init venue --hosts gone,b,10.5.0.3 --no-backup".
# It is the operator's machine, and has a link to the host b.
set -euxo pipefail
mount -t tmpfs run /run
echo 'hosts: files' >nsswitch.conf
echo '10.5.0.2 b' >hosts
mount --bind nsswitch.conf /etc/nsswitch.conf
mount --bind hosts /etc/hosts
ip netns add b
ip link add eth0 up type veth peer name eth0 netns b
ip address add 10.5.0.254/24 dev eth0
ip -n b address add 10.5.0.2/24 dev eth0
ip -n b link set eth0 up
# As in wg-quick's unit for systemd.
export WG_ENDPOINT_RESOLUTION_RETRIES=infinity

await() { timeout 30 bash -c "until $1; do sleep 0.1; done"; }

# Both share /run, where wireguard-go has a socket of the interface's name.
cp venue/b/gavel0.conf gavelb.conf
ip netns exec b wg-quick up ./gavelb.conf
wg-quick up venue/gavel0.conf 2>said
grep 'known.*gone:51820' said
wg show gavel0 endpoints | grep 10.5.0.3:51820
await "wg show gavel0 latest-handshakes | grep -qv '\s0$'"

# A new file is loaded while a name is unknown. Its new name resolves only afterwards.
sed -i s/gone:/late:/ venue/gavel0.conf
wg-quick strip venue/gavel0.conf | wg syncconf gavel0 /dev/stdin
wg show gavel0 endpoints | grep 10.5.0.2:51820
echo '10.5.0.4 late' >>hosts
await 'wg show gavel0 endpoints | grep -q 10.5.0.4:51820'

wg-quick down venue/gavel0.conf
ip netns exec b wg-quick down ./gavelb.conf
await '! pgrep -x wg-quick'
