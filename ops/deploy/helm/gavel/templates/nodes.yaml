{{- /* Takes the name of the nodes' Service, and the value of gavel.processes. */}}
{{- define "gavel.nodeScript" -}}
trap 'exit 143' TERM
address=$(grep -oE '[0-9]+([.][0-9]+){3}' <<<"$POD_IPS") ||
  { echo "a node needs an IPv4 address, and this pod has only $POD_IPS"; exit 2; }
# A node binds the address of its own name, which may be missing or that of the pod before.
until getent ahostsv4 "$HOSTNAME.{{ first . }}" | grep -qwF "$address"; do
  echo "waiting until $HOSTNAME.{{ first . }} is $address"
  sleep 1
done
(
  umask 077
  {
    # Not in the ConfigMap, which a pod of the release before reads too.
    grep -q '^gavel.processes=' /etc/gavel/node.properties || echo "gavel.processes={{ last . }}"
    cat /etc/gavel/node.properties
    echo "gavel.node.id=${HOSTNAME##*-}"
    # Probes come to the pod's first address.
    [ "${POD_IPS%%,*}" = "$address" ] || echo gavel.status.all.addresses=true
    for file in /etc/gavel/gavel.*; do echo "${file##*/}=$(cat "$file")"; done
  } >/tmp/node.properties
)
while grep -qx "${HOSTNAME##*-}" /etc/gavel/held-nodes; do
  echo "waiting, as nodes.held has this node"
  sleep 5
done
exec gavel "$@"
{{- end }}

{{- $processes := list }}
{{- range $component, $port := include "gavel.processes" . | fromJson }}
{{- $processes = append $processes (printf "%s=%s-%s-health:%v" $component $.Release.Name $component $port) }}
---
# The nodes ask one pod of each kind how it is, also one that is not ready.
{{ include "gavel.service" (dict "root" $ "component" $component "name" (print $component "-health")
  "ports" (dict "health" $port) "spec" (dict "publishNotReadyAddresses" true)) }}
{{- end }}

{{- range $id := until (int (include "gavel.shards" .)) }}
{{- $prefix := include "gavel.prefix" $id }}
{{- $component := print $prefix "node" }}
{{- $spec := dict }}
{{- if $.Values.nodes.separateMachines }}
{{- $nodes := (include "gavel.peer" (list $ $component) | fromYaml).podSelector }}
{{- $_ := set $spec "affinity" (dict "podAntiAffinity" (dict "requiredDuringSchedulingIgnoredDuringExecution"
  (list (dict "topologyKey" "kubernetes.io/hostname" "labelSelector" $nodes)))) }}
{{- end }}
---
# The number of nodes is in the selector, which the API server lets nobody change.
# No pod restarts by itself: a rolling update would not leave the leader for last.
{{ include "gavel.server" (dict "root" $ "component" $component "values" $.Values.nodes
  "replicas" $.Values.nodes.count "labels" (printf "gavel/nodes: '%v'" $.Values.nodes.count) "hasBudget" true
  "set" (dict "updateStrategy" (dict "type" "OnDelete")) "spec" $spec
  "script" (include "gavel.nodeScript" (list (print $.Release.Name "-" $component) (join "," $processes)))
  "args" (list "node" "--config" "/tmp/node.properties")
  "prefix" $prefix "files" (list "node.properties" "held-nodes" "venue.properties") "restartOn" (toJson $.Values.nodes.settings)
  "secrets" (dict "gavel.operator.verifier" "operator.verifier" "gavel.follower.key" "follower.key")
  "optionalSecrets" (dict "gavel.follower.key.previous" "follower.key.previous"
    "gavel.node.key" "node.key" "gavel.node.key.accepted" "node.key.accepted")
  "ports" (dict "metrics" 9006)) }}
---
# A node is ready only after an election, for which the others must find it.
{{ include "gavel.service" (dict "root" $ "component" $component "ports" (dict "status" 9006)
  "spec" (dict "clusterIP" "None" "publishNotReadyAddresses" true "ipFamilies" (list "IPv4"))) }}
{{- end }}
