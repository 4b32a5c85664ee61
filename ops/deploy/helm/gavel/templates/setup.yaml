{{- $name := .Release.Name }}
{{- $shards := int (include "gavel.shards" .) }}
{{- $start := include "gavel.awaitLeader" . }}
{{- $add := "" }}
{{- $awaitShards := "" }}
{{- range $id := untilStep 1 $shards 1 }}
{{- /* It does nothing for a shard that is there already. */}}
{{- $add = printf "%s\nuntil curl -fsS --max-time 2 -o /dev/null http://%s-shard%d-node:9006/health/ready; do sleep 2; done" $add $name $id }}
{{- $add = printf "%s\ngavel shard add %s --slot-ranges %d --members %s --connection 12 --why helm" $add
  (include "gavel.shardMembers" (list $ $id)) (ternary 2 1 (le $shards 8)) (include "gavel.members" $) }}
{{- $awaitShards = printf "\nuntil curl -fsS --max-time 2 http://%s-node:9006/shards | grep -q '^shard.%d=.* false '; do sleep 2; done" $name $id }}
{{- end }}
{{- $common := dict "root" . "values" .Values.cli "spec" (dict "restartPolicy" "Never")
  "script" (print $start $awaitShards "\nexec gavel \"$@\"") "secretEnv" (dict "GAVEL_PASSWORD" "operator.password") }}
{{- $passwords := dict }}
{{- range .Values.clientGateways.groups }}
{{- $_ := set $passwords (printf "gateway-%s.password" .name) "gateway.password" }}
{{- end }}
{{- $pod := include "gavel.pod" (merge (dict "component" "setup" "files" (list "venue.properties" "gateways.yaml") "secrets" $passwords
  "script" (print $start $add "\nexec gavel \"$@\"")
  "args" (list "apply" "/etc/gavel/gateways.yaml" "--secrets" "/etc/gavel" "--connection" "12" "--why" "helm")) $common) -}}
# Adds the gateways' participants. It is no hook, because --wait runs those only when the gateways are ready.
# A Job can't be changed, so each version has a name of its own.
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $name }}-setup-{{ sha256sum $pod | trunc 8 }}
spec:
  template:
    {{- $pod | nindent 4 }}

{{- /* Applying the same file again would take back what operators have changed since. So the Job stays as a record. */}}
{{- $checksum := sha256sum .Values.market.file }}
{{- $last := lookup "batch/v1" "Job" .Release.Namespace (print $name "-market") }}
{{- $isApplied := and .Release.IsUpgrade (dig "status" "succeeded" 0 $last) (eq $checksum (dig "metadata" "annotations" "gavel/market" "" $last)) }}
{{- if and .Values.market.file (not $isApplied) }}
{{- $given := .Values.market.passwords }}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $name }}-market
  annotations:
    gavel/market: {{ quote $checksum }}
    helm.sh/hook: post-install,post-upgrade
    helm.sh/hook-delete-policy: before-hook-creation
spec:
  backoffLimit: 1
  template:
    {{- include "gavel.pod" (merge (dict "component" "market" "files" (list "venue.properties" "market.yaml")
      "mounts" (ternary (dict "/etc/passwords" $given) dict (ne $given ""))
      "args" (list "apply" "/etc/gavel/market.yaml" "--secrets" (ternary "/etc/passwords" "/tmp/passwords" (ne $given ""))
        "--connection" "11" "--why" "helm")) $common) | nindent 4 }}
{{- end }}
