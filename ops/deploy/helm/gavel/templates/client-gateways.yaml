{{- define "gavel.clientGatewayScript" -}}
previous=/etc/gavel/master.key.previous
[ ! -e $previous ] || set -- "$@" --previous-master-key-file $previous
# The gateways of a group log on as one participant, so each needs its own connection.
exec gavel "$@" --connection "${HOSTNAME##*-}"
{{- end }}

{{- $name := .Release.Name }}
{{- $values := .Values.clientGateways }}
{{- range $values.groups }}
{{- $args := list "client-gateway" "serve" "--data" "/var/lib/gavel/client-gateway" "--serves" .serves
  "--participant" (print "gateway-" .name) "--password-file" "/etc/gavel/gateway.password"
  "--master-key-file" "/etc/gavel/master.key" "--market-data" (printf "http://%s-market-data:8080/" $name)
  "--host" "0.0.0.0" "--port" "8091" "--sdk-port" "8443" "--fix-port" "9878" "--fix-dir" "/var/lib/gavel/fix"
  "--metrics-host" "0.0.0.0" "--metrics-port" "9102" "--drain" (print $values.drainSeconds "s")
  "--tls-certificate" "/etc/tls/tls.crt" "--tls-key" "/etc/tls/tls.key" }}
{{- if $values.plainToo }}
{{- $args = append $args "--plain-too" }}
{{- end }}
{{- if gt (len $values.groups) 1 }}
{{- $args = concat $args (list "--groups" "/etc/gavel/groups.txt" "--groups-trust" "/etc/tls/ca.crt") }}
{{- end }}
{{- with include "gavel.notifierFile" $ }}
{{- $args = concat $args (list "--notifier" .) }}
{{- end }}
{{- with .records }}
{{- $args = concat $args (list "--records" .) }}
{{- end }}
{{- with $.Values.reporter.database }}
{{- $args = concat $args (list "--reports" .) }}
{{- end }}
{{- range $id := untilStep 1 (int (include "gavel.shards" $)) 1 }}
{{- $args = concat $args (list "--shard-market-data" (printf "%d=http://%s-shard%d-market-data:8080/" $id $name $id)) }}
{{- with include "gavel.database" (list $ $id) }}
{{- $args = concat $args (list "--shard-reports" (printf "%d=%s" $id .)) }}
{{- end }}
{{- end }}
---
{{ include "gavel.server" (dict "root" $ "component" "client-gateway" "values" $values "hasBudget" true
  "name" (print "gateway-" .name) "service" "gateway-pods" "labels" (printf "gavel/group: %q" .name) "replicas" .replicas
  "script" (include "gavel.clientGatewayScript" $) "args" (concat $args $values.args (.args | default list))
  "files" (list "venue.properties" "groups.txt")
  "secrets" (dict "gateway.password" "gateway.password" "master.key" "master.key")
  "optionalSecrets" (dict "master.key.previous" "master.key.previous")
  "mounts" (dict "/etc/tls" ($values.tlsSecret | default (print $name "-gateway-tls")))
  "usesDatabase" (or .records $.Values.reporter.database) "usesNotifier" true
  "ports" (include "gavel.withSdkPorts" (list $ (dict "https" 8091 "fix" 9878 "metrics" 9102)) | fromJson)) }}
---
# Any pod of the group takes a FIX session over at its logon.
{{ include "gavel.service" (dict "root" $ "component" "client-gateway" "name" (print "fix-" .name) "values" $values.service
  "labels" (printf "gavel/group: %q" .name) "ports" (dict "fix" 9878)) }}
{{- end }}
---
# Any gateway serves any client, and forwards to its group. Each counts a client's limits on its own.
{{- $affinity := $values.sessionAffinity | default (ternary "None" "ClientIP" (eq $values.service.type "LoadBalancer")) }}
{{ include "gavel.service" (dict "root" . "component" "client-gateway" "name" "gateway" "values" $values.service
  "ports" (include "gavel.withSdkPorts" (list . (dict "https" 8091)) | fromJson) "spec" (dict "sessionAffinity" $affinity)) }}
---
{{ include "gavel.service" (dict "root" . "component" "client-gateway" "name" "gateway-pods" "ports" (dict "https" 8091)
  "spec" (dict "clusterIP" "None" "publishNotReadyAddresses" true)) }}
