{{- /* They follow the table of ports in SECURITY.md. */}}
{{- /* Takes the root, a component, and rules: each has peers and ports. A rule without peers would admit everybody. */}}
{{- define "gavel.policy" -}}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ .root.Release.Name }}-{{ .component | default "every-pod" }}
spec:
  {{ include "gavel.peer" (compact (list .root .component)) }}
  policyTypes: [Ingress]
  ingress:
    {{- range .rules }}
    {{- if first . }}
    - from: {{ first . | toJson }}
      ports: {{ last . }}
    {{- end }}
    {{- end }}
{{- end }}

{{- with .Values.networkPolicy }}
{{- if .enabled }}
{{- $venue := list (include "gavel.peer" (list $) | fromYaml) }}
{{- $inside := concat $venue .programs }}
{{- $shards := until (int (include "gavel.shards" $)) }}
{{- $nodes := list }}
{{- $sdk := "" }}
{{- range $shards }}
{{- $nodes = append $nodes (include "gavel.peer" (list $ (print (include "gavel.prefix" .) "node")) | fromYaml) }}
{{- $sdk = print $sdk "{port: " (include "gavel.prefix" .) "sdk}, " }}
{{- end }}
{{- $backup := list (include "gavel.peer" (list $ "backup") | fromYaml) -}}
# Nodes answer on ports that the system chooses.
{{ include "gavel.policy" (dict "root" $ "rules" (list
  (list $nodes "[{protocol: UDP}]")
  (list (concat $inside .monitoring) "[{port: metrics}]"))) }}
{{- range $shards }}
{{- $prefix := include "gavel.prefix" . }}
---
{{ include "gavel.policy" (dict "root" $ "component" (print $prefix "node") "rules" (list
  (list $inside "[{protocol: UDP, port: 9000}, {protocol: UDP, port: 9004}]")
  (list $backup "[{protocol: UDP, port: 9001}]"))) }}
---
{{ include "gavel.policy" (dict "root" $ "component" (print $prefix "market-data") "rules" (list (list $inside "[{port: http}]"))) }}
{{- end }}
---
{{ include "gavel.policy" (dict "root" $ "component" "client-gateway" "rules" (list
  (list (concat $inside .clients) (print "[{port: https}, " $sdk "{port: fix}]")))) }}
---
{{ include "gavel.policy" (dict "root" $ "component" "console" "rules" (list (list .staff "[{port: https}]"))) }}
{{- end }}
{{- end }}
