{{- if .Values.monitoring.enabled -}}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ .Release.Name }}
  labels: {{ toJson .Values.monitoring.labels }}
spec:
  selector:
    matchLabels: { {{- include "gavel.labels" (list .) -}} }
  podMetricsEndpoints:
    - port: metrics
      interval: 5s
      # The rules expect this job and the label venue. A pod's name outlasts its address.
      relabelings:
        - {targetLabel: job, replacement: gavel}
        - {targetLabel: venue, replacement: {{ .Release.Namespace }}/{{ .Release.Name }}}
        {{- if gt (int (include "gavel.shards" .)) 1 }}
        # The rules compare the nodes and followers of one cluster.
        - sourceLabels: [__meta_kubernetes_pod_label_app_kubernetes_io_component]
          regex: (shard[0-9]+)-.*
          targetLabel: venue
          replacement: {{ .Release.Namespace }}/{{ .Release.Name }}/$1
        {{- end }}
        - {targetLabel: instance, sourceLabels: [__meta_kubernetes_pod_name]}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ .Release.Name }}
  labels: {{ toJson .Values.monitoring.labels }}
spec:
  {{- .Files.Get "files/alerts.yml" | required "files/alerts.yml is missing from the chart" | nindent 2 }}
{{- end }}
