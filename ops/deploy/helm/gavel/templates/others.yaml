{{- $name := .Release.Name }}
{{- $metrics := list "--metrics-host" "0.0.0.0" "--metrics-port" }}
{{- $follower := dict "GAVEL_FOLLOWER_KEY" "follower.key" }}
{{- $database := .Values.reporter.database }}
{{- $common := dict "root" . "replicas" 1 "files" (list "venue.properties") }}

{{- if .Values.console.enabled }}
{{- $args := list "console" "--data" "/var/lib/gavel/console" "--host" "0.0.0.0" "--port" "8070"
  "--tls-certificate" "/etc/tls/tls.crt" "--tls-key" "/etc/tls/tls.key" }}
{{- if .Values.backup.enabled }}
{{- $args = concat $args (list "--backup" (printf "http://%s-backup:9104" $name)) }}
{{- end }}
{{- with include "gavel.notifierFile" . }}
{{- $args = concat $args (list "--notifier" .) }}
{{- end }}
{{- $mounts := dict "/etc/tls" (.Values.console.tlsSecret | default (print $name "-console-tls")) }}
{{- with .Values.console.secret }}
{{- $_ := set $mounts "/etc/console" . }}
{{- end }}
---
{{ include "gavel.server" (merge (dict "component" "console" "values" .Values.console "usesNotifier" true
  "args" (concat $args $metrics (list "9103") .Values.console.args) "restartOn" (include "gavel.venue" .)
  "mounts" $mounts
  "secretEnv" $follower "usesDatabase" $database "ports" (dict "https" 8070 "metrics" 9103)) $common) }}
---
# Staff need the console most while the venue is not well.
{{ include "gavel.service" (dict "root" . "component" "console" "values" .Values.console.service
  "ports" (dict "https" 8070) "spec" (dict "publishNotReadyAddresses" true)) }}
{{- end }}

{{- if .Values.reporter.enabled }}
{{- range $id := until (int (include "gavel.shards" .)) }}
{{- $own := include "gavel.database" (list $ $id) }}
{{- $args := concat (list "reporter" "--data" "/var/lib/gavel/reporter") (ternary (list "--database" $own) list (ne $own "")) }}
{{- if $id }}
{{- $args = concat $args (list "--members" (include "gavel.shardMembers" (list $ $id))) }}
{{- end }}
---
{{ include "gavel.server" (merge (dict "component" (print (include "gavel.prefix" $id) "reporter") "values" $.Values.reporter
  "args" (concat $args $metrics (list "9106") $.Values.reporter.args)
  "secretEnv" $follower "usesDatabase" $own "ports" (dict "metrics" 9106)) $common) }}
{{- end }}
{{- end }}

{{- if gt (int (include "gavel.shards" .)) 1 }}
{{- $values := required "shards need the values of couriers: upgrade with --reset-then-reuse-values" .Values.couriers }}
{{- $logon := list "--password-file" "/etc/gavel/operator.password" }}
{{- $password := dict "secrets" (dict "operator.password" "operator.password") }}
{{- with $values.secret }}
{{- $logon = list "--participant" "courier" "--password-file" "/etc/courier/password" }}
{{- $password = dict "mounts" (dict "/etc/courier" .) }}
{{- end }}
---
# All have the same logon, and each a connection of its own.
{{ include "gavel.server" (merge (dict "component" "courier" "values" $values "replicas" $values.replicas "hasBudget" true
  "script" "exec gavel \"$@\" --connection $((8 + ${HOSTNAME##*-}))"
  "args" (concat (list "courier") $logon $metrics (list "9107"))
  "ports" (dict "metrics" 9107)) $password $common) }}
{{- end }}

{{- if .Values.backup.enabled }}
{{- $args := list "backup" "--dir" "/var/lib/gavel/backup" "--password-file" "/etc/gavel/operator.password" "--any-node" }}
---
{{ include "gavel.server" (merge (dict "component" "backup" "values" .Values.backup
  "args" (concat $args $metrics (list "9104") .Values.backup.args)
  "secrets" (dict "operator.password" "operator.password") "ports" (dict "metrics" 9104)) $common) }}
---
{{ include "gavel.service" (dict "root" . "component" "backup" "ports" (dict "status" 9104)
  "spec" (dict "publishNotReadyAddresses" true)) }}
{{- end }}

{{- if .Values.cli.enabled }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}-cli
spec:
  selector:
    matchLabels: { {{- include "gavel.labels" (list . "cli") -}} }
  template:
    {{- include "gavel.pod" (merge (dict "component" "cli" "values" .Values.cli
      "script" "trap 'exit 0' TERM; sleep infinity & wait" "usesDatabase" $database
      "secretEnv" (dict "GAVEL_PASSWORD" "operator.password")) $common) | nindent 4 }}
{{- end }}
