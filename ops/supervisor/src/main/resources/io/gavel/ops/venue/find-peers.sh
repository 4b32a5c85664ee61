#!/usr/bin/env bash
# The PostUp of gavel0.conf. Tunnels joins these lines into one, without the comments. wg-quick sets CONFIG_FILE and %i.
set +e;
# Each peer without a recent handshake gets the address of its name. A tunnel in use has one every two minutes.
find_peers() {
    while read -r key time; do
        name=$(grep -F " for $key" "$CONFIG_FILE" | cut -d' ' -f4);
        if [ -n "$name" ] && (($(date +%s) - time > 150)); then
            WG_ENDPOINT_RESOLUTION_RETRIES=0 wg set %i peer "$key" endpoint "$name" &
        fi;
    done < <(wg show %i latest-handshakes);
    wait;
};
# An interface that is made again has another index, and a loop of its own.
index() { ip -o link show %i | cut -d: -f1; };
find_peers;
first=$(index);
trap '' HUP;
while sleep 3 && wg show %i listen-port && [ "$(index)" = "$first" ]; do find_peers; done &>/dev/null </dev/null &
