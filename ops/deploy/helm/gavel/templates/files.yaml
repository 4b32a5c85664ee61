{{- $name := .Release.Name -}}
# Each pod mounts only its own keys.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}-files
data:
  venue.properties: |
    {{- include "gavel.venue" . | nindent 4 }}
  {{- range $id := until (int (include "gavel.shards" .)) }}
  {{- $prefix := include "gavel.prefix" $id }}
  {{ $prefix }}node.properties: |
    gavel.members={{ include "gavel.shardMembers" (list $ $id) }}
    gavel.data.dir=/var/lib/gavel/node
    {{- include "gavel.properties" $.Values.nodes.settings | trim | nindent 4 }}
  {{ $prefix }}held-nodes: {{ join "\n" (ternary (get ($.Values.nodes.shardHeld | default dict) (toString $id) | default list) $.Values.nodes.held (gt $id 0)) | toJson }}
  {{ $prefix }}gateway.properties: |
    gavel.members={{ include "gavel.shardMembers" (list $ $id) }}
    gavel.gateway.http.host=0.0.0.0
    gavel.gateway.http.port=8080
    gavel.gateway.metrics.host=0.0.0.0
    gavel.gateway.metrics.port=9101
    gavel.gateway.data.dir=/var/lib/gavel/gateway
    gavel.gateway.drain={{ $.Values.marketData.drainSeconds }}s
    {{- /* Only the client gateways reach it, and they limit each client. */}}
    {{- $defaults := dict "gavel.gateway.limit.connections" "0" "gavel.gateway.limit.requests" "0" "gavel.gateway.limit.messages" "0" }}
    {{- /* The nodes would keep events for each pod that the autoscaler has removed. */}}
    {{- if $.Values.marketData.autoscaling.enabled }}
    {{- $_ := set $defaults "gavel.gateway.consumer" "none" }}
    {{- end }}
    {{- include "gavel.properties" (mergeOverwrite $defaults (include "gavel.marketDataSettings" (list $ $id) | fromJson)) | trim | nindent 4 }}
  {{- end }}
  groups.txt: |
    {{- range $group := .Values.clientGateways.groups }}
    {{ .serves }}
    {{- range until (int .replicas) }} https://{{ $name }}-gateway-{{ $group.name }}-{{ . }}.{{ $name }}-gateway-pods.{{ $.Release.Namespace }}.svc:8091{{ end }}
    {{- end }}
  gateways.yaml: |
    participants:
      {{- range .Values.clientGateways.groups }}
      - {name: gateway-{{ .name }}, role: GATEWAY}
      {{- end }}
  {{- with .Values.market.file }}
  market.yaml: {{ toJson . }}
  {{- end }}
