{{- $values := .Values.marketData }}
{{- $scaling := $values.autoscaling }}
{{- range $id := until (int (include "gavel.shards" .)) }}
{{- $prefix := include "gavel.prefix" $id }}
{{- $component := print $prefix "market-data" }}
{{- $settings := include "gavel.marketDataSettings" (list $ $id) | fromJson }}
---
{{ include "gavel.server" (dict "root" $ "component" $component "values" $values "hasBudget" true
  "replicas" (ternary nil $values.replicas $scaling.enabled)
  "args" (list "gateway" "--config" "/etc/gavel/gateway.properties")
  "prefix" $prefix "files" (list "gateway.properties" "venue.properties")
  "restartOn" (toJson (list $settings $scaling.enabled $values.drainSeconds))
  "secretEnv" (dict "GAVEL_FOLLOWER_KEY" "follower.key")
  "usesDatabase" (or (get $settings "gavel.gateway.history.url") (get $settings "gavel.gateway.alerts.url"))
  "usesNotifier" true
  "ports" (dict "http" 8080 "metrics" 9101)) }}
---
{{ include "gavel.service" (dict "root" $ "component" $component "ports" (dict "http" 8080)) }}
{{- if $scaling.enabled }}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: {{ $.Release.Name }}-{{ $component }}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: StatefulSet, name: {{ $.Release.Name }}-{{ $component }}}
  minReplicas: {{ $scaling.minReplicas }}
  maxReplicas: {{ $scaling.maxReplicas }}
  metrics:
    - type: Pods
      pods:
        metric: {name: gavel_http_connections}
        target: {type: AverageValue, averageValue: {{ int $scaling.connections | quote }}}
  # The clients of a removed pod all subscribe again at the others.
  behavior:
    scaleDown:
      policies: [{type: Pods, value: 1, periodSeconds: 300}]
{{- end }}
{{- end }}
