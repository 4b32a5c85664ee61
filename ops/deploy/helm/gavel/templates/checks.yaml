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
{{- if regexMatch "(?m)^fixSessions *:" .Values.market.file }}
{{- fail "market.file has fixSessions, which are kept in a gateway's pod: add them there, by gavel fix session add" }}
{{- end }}
