{{- $name := .Release.Name }}
{{- $certificates := dict }}
{{- $domain := print "." .Release.Namespace ".svc" }}
{{- if not .Values.clientGateways.tlsSecret }}
{{- $hosts := list (print $name "-gateway") (print $name "-gateway" $domain) (print "*." $name "-gateway-pods" $domain) }}
{{- range .Values.clientGateways.groups }}
{{- $hosts = append $hosts (print $name "-fix-" .name $domain) }}
{{- end }}
{{- $_ := set $certificates (print $name "-gateway-tls") (concat $hosts .Values.clientGateways.hosts) }}
{{- end }}
{{- if and .Values.console.enabled (not .Values.console.tlsSecret) }}
{{- $_ := set $certificates (print $name "-console-tls") (append .Values.console.hosts (print $name "-console" $domain)) }}
{{- end }}
{{- $lines := list }}
{{- range $secret, $hosts := $certificates }}
{{- /* The last two are for kubectl port-forward. */}}
{{- $lines = append $lines (print $secret " " (join " " $hosts) " localhost 127.0.0.1") }}
{{- end }}
{{- $own := ternary "" (print $name "-secrets") (ne .Values.secrets.existing "") }}

{{- define "gavel.secretsHook" -}}
metadata:
  name: {{ .Release.Name }}-secrets
  annotations:
    helm.sh/hook: pre-install,pre-upgrade
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
{{- end }}

{{- if or $own $certificates -}}
apiVersion: v1
kind: ServiceAccount
{{ include "gavel.secretsHook" . }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
{{ include "gavel.secretsHook" . }}
rules:
  - apiGroups: [""]
    resources: [secrets]
    resourceNames: {{ concat (list $own (print $name "-authority")) (keys $certificates | sortAlpha) | compact | toJson }}
    verbs: [get, create, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
{{ include "gavel.secretsHook" . }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }}-secrets}
subjects: [{kind: ServiceAccount, name: {{ $name }}-secrets, namespace: {{ .Release.Namespace | quote }}}]
---
apiVersion: batch/v1
kind: Job
{{ include "gavel.secretsHook" . }}
    helm.sh/hook-weight: "1"
spec:
  backoffLimit: 2
  template:
    {{- include "gavel.pod" (dict "root" . "component" "secrets" "values" .Values.cli
      "script" (.Files.Get "files/make-secrets")
      "env" (dict "SECRETS" $own "AUTHORITY" (print $name "-authority") "CERTIFICATES" (join "\n" $lines))
      "spec" (dict "restartPolicy" "Never" "serviceAccountName" (print $name "-secrets") "automountServiceAccountToken" true))
      | nindent 4 }}
{{- end }}
