{{- /* What values.schema.json can't check. */}}
{{- $name := .Release.Name }}
{{- if not (regexMatch "^[a-z][a-z0-9-]{0,29}$" $name) }}
{{- fail "the release's name must begin with a letter, and have at most 30 letters, digits and hyphens" }}
{{- end }}

{{- /* The volumes outlive an uninstall, and have the labels of their pods. */}}
{{- $volume := lookup "v1" "PersistentVolumeClaim" .Release.Namespace (print "data-" $name "-node-0") }}
{{- range list $volume (lookup "apps/v1" "StatefulSet" .Release.Namespace (print $name "-node")) }}
{{- $count := dig "metadata" "labels" "gavel/nodes" "" . }}
{{- if and $count (ne $count (toString $.Values.nodes.count)) }}
{{- fail (printf "nodes.count is %v, but the venue %s has %s nodes, and no value can change that" $.Values.nodes.count $name $count) }}
{{- end }}
{{- end }}
{{- if and $volume (not (lookup "v1" "Secret" .Release.Namespace (include "gavel.secrets" .))) }}
{{- fail (printf "the venue %s has data, but its Secret %s is missing: put it back, as new secrets would not fit" $name (include "gavel.secrets" .)) }}
{{- end }}

{{- $shards := int (include "gavel.shards" .) }}
{{- if lookup "v1" "PersistentVolumeClaim" .Release.Namespace (printf "data-%s-shard%d-node-0" $name $shards) }}
{{- fail (printf "shards is %d, but the venue %s has more, and a shard can't be removed" $shards $name) }}
{{- end }}
{{- $used := dict }}
{{- $gateways := .Values.marketData }}
{{- range $id := until $shards }}
{{- $database := include "gavel.database" (list $ $id) }}
{{- if ne (empty $database) (empty $.Values.reporter.database) }}
{{- fail (printf "each shard's reporter needs a database if one has: see reporter.shardDatabases.%d" $id) }}
{{- end }}
{{- $settings := include "gavel.marketDataSettings" (list $ $id) | fromJson }}
{{- if and (get $settings "gavel.gateway.notifier") (not (get $settings "gavel.gateway.alerts.url")) (or $gateways.autoscaling.enabled (gt (int $gateways.replicas) 1)) }}
{{- fail "with a notifier, several market data gateways must share their alerts: set marketData.alertsDatabase" }}
{{- end }}
{{- range compact (list $database (get $settings "gavel.gateway.history.url") (get $settings "gavel.gateway.itch.destinations")) }}
{{- if ne (get $used . | default (toString $id)) (toString $id) }}
{{- fail (printf "shards %s and %d can't share %s: see reporter.shardDatabases and marketData.shardSettings" (get $used .) $id .) }}
{{- end }}
{{- $_ := set $used . (toString $id) }}
{{- end }}
{{- end }}

{{- $groups := dict }}
{{- range .Values.clientGateways.groups }}
{{- if hasKey $groups .name }}
{{- fail (printf "clientGateways.groups has the name %s twice" .name) }}
{{- end }}
{{- $_ := set $groups .name true }}
{{- end }}
{{- with .Values.marketData.autoscaling }}
{{- if gt (int .minReplicas) (int .maxReplicas) }}
{{- fail "marketData.autoscaling.minReplicas is above maxReplicas" }}
{{- end }}
{{- end }}
