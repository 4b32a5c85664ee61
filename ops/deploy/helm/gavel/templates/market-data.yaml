{{- $values := .Values.marketData }}
{{- $scaling := $values.autoscaling }}
{{- include "gavel.server" (dict "root" . "component" "market-data" "values" $values "hasBudget" true
  "replicas" (ternary nil $values.replicas $scaling.enabled)
  "args" (list "gateway" "--config" "/etc/gavel/gateway.properties")
  "files" (list "gateway.properties" "venue.properties")
  "restartOn" (toJson (list $values.settings $scaling.enabled $values.drainSeconds))
  "secretEnv" (dict "GAVEL_FOLLOWER_KEY" "follower.key")
  "usesDatabase" (get $values.settings "gavel.gateway.history.url")
  "ports" (dict "http" 8080 "metrics" 9101)) }}
---
{{ include "gavel.service" (dict "root" . "component" "market-data" "ports" (dict "http" 8080)) }}
{{- if $scaling.enabled }}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: {{ .Release.Name }}-market-data
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: StatefulSet, name: {{ .Release.Name }}-market-data}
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
