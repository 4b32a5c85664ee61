{{/* An upgrade with --reuse-values may lack the value. */}}
{{- define "gavel.shards" -}}
{{ .Values.shards | default 1 }}
{{- end }}

{{/* Takes a shard's id. Its components and files have those names of shard 0, with this before them. */}}
{{- define "gavel.prefix" -}}
{{ if . }}shard{{ . }}-{{ end }}
{{- end }}

{{/* Takes the root and a shard's id. */}}
{{- define "gavel.shardMembers" -}}
{{- $nodes := print (first .).Release.Name "-" (include "gavel.prefix" (last .)) "node" }}
{{- range $id := until (int (first .).Values.nodes.count) -}}
{{ if $id }},{{ end }}{{ $nodes }}-{{ $id }}.{{ $nodes }}:9000
{{- end -}}
{{- end }}

{{- define "gavel.members" -}}
{{ include "gavel.shardMembers" (list . 0) }}
{{- end }}

{{/* Takes the root and a shard's id. Empty where the reporters have no databases. */}}
{{- define "gavel.database" -}}
{{- $reporter := (first .).Values.reporter }}
{{- ternary (get ($reporter.shardDatabases | default dict) (toString (last .))) $reporter.database (gt (last .) 0) }}
{{- end }}

{{/* Where a pod has the notifier's settings. Empty without a notifier. */}}
{{- define "gavel.notifierFile" -}}
{{ if (.Values.notifier).secret }}/etc/notifier/notifier.properties{{ end }}
{{- end }}

{{/* Takes the root and a shard's id. Gives the settings of its market data gateways as JSON. */}}
{{- define "gavel.marketDataSettings" -}}
{{- $values := (first .).Values.marketData }}
{{- $settings := dict }}
{{- with $values.alertsDatabase }}
{{- $_ := set $settings "gavel.gateway.alerts.url" . }}
{{- end }}
{{- with include "gavel.notifierFile" (first .) }}
{{- $_ := set $settings "gavel.gateway.notifier" . }}
{{- end }}
{{- mergeOverwrite $settings (deepCopy $values.settings) (get ($values.shardSettings | default dict) (toString (last .)) | default dict) | toJson }}
{{- end }}

{{/* Takes the root and further ports by name. Gives them as JSON, with those of the SDK: one for each shard. */}}
{{- define "gavel.withSdkPorts" -}}
{{- $ports := last . }}
{{- range until (int (include "gavel.shards" (first .))) }}
{{- $_ := set $ports (print (include "gavel.prefix" .) "sdk") (add 8443 .) }}
{{- end }}
{{- toJson $ports }}
{{- end }}

{{- define "gavel.secrets" -}}
{{ .Values.secrets.existing | default (print .Release.Name "-secrets") }}
{{- end }}

{{/* Takes the root and a component. */}}
{{- define "gavel.labels" -}}
app.kubernetes.io/name: gavel, app.kubernetes.io/instance: {{ (first .).Release.Name | quote }}
{{- if rest . }}, app.kubernetes.io/component: {{ last . }}{{ end }}
{{- end }}

{{- define "gavel.peer" -}}
podSelector: {matchLabels: { {{- include "gavel.labels" . -}} }}
{{- end }}

{{- define "gavel.properties" -}}
{{- range $key, $value := . }}
{{- if not (kindIs "invalid" $value) }}
{{ $key }}={{ $value }}
{{- end }}
{{- end }}
{{- end }}

{{/* Where commands and servers find the venue. It has no password. */}}
{{- define "gavel.venue" -}}
gavel.members={{ include "gavel.members" . }}
gavel.gateway.url=http://{{ .Release.Name }}-market-data:8080/
{{- /* A certificate from elsewhere need not name the pods. */}}
{{- if or .Values.clientGateways.plainToo (not .Values.clientGateways.tlsSecret) }}
{{- $scheme := ternary "http" "https" .Values.clientGateways.plainToo }}
{{- $urls := list }}
{{- range .Values.clientGateways.groups }}
{{- $urls = append $urls (printf "%s://%s-gateway-%s-0.%s-gateway-pods.%s.svc:8091/" $scheme $.Release.Name .name $.Release.Name $.Release.Namespace) }}
{{- end }}
gavel.client.gateway.url={{ first $urls }}
gavel.client.gateway.other.urls={{ rest $urls | join "," }}
{{- else }}
gavel.client.gateway.url={{ required "with clientGateways.tlsSecret, set clientGateways.url to an https address that the certificate names" .Values.clientGateways.url }}
{{- end }}
{{- with .Values.reporter.database }}
gavel.reports={{ . }}
{{- end }}
{{- range $id := untilStep 1 (int (include "gavel.shards" .)) 1 }}
gavel.members.{{ $id }}={{ include "gavel.shardMembers" (list $ $id) }}
gavel.gateway.url.{{ $id }}=http://{{ $.Release.Name }}-shard{{ $id }}-market-data:8080/
{{- with include "gavel.database" (list $ $id) }}
gavel.reports.{{ $id }}={{ . }}
{{- end }}
{{- end }}
{{- end }}

{{/* Takes the root. Gives as JSON the metrics port of each component whose health the nodes pass on. */}}
{{- define "gavel.processes" -}}
{{- $ports := dict "client-gateway" 9102 }}
{{- if .Values.console.enabled }}
{{- $_ := set $ports "console" 9103 }}
{{- end }}
{{- if .Values.backup.enabled }}
{{- $_ := set $ports "backup" 9104 }}
{{- end }}
{{- range $id := until (int (include "gavel.shards" .)) }}
{{- $_ := set $ports (print (include "gavel.prefix" $id) "market-data") 9101 }}
{{- if $.Values.reporter.enabled }}
{{- $_ := set $ports (print (include "gavel.prefix" $id) "reporter") 9106 }}
{{- end }}
{{- if $id }}
{{- $_ := set $ports "courier" 9107 }}
{{- end }}
{{- end }}
{{- toJson $ports }}
{{- end }}

{{/* The start of a job's script. */}}
{{- define "gavel.awaitLeader" -}}
until curl -fsS --max-time 2 -o /dev/null http://{{ .Release.Name }}-node:9006/health/ready; do sleep 2; done
{{- end }}

{{/*
The template of a pod. It takes:
  root, component, values   the chart's root, the kind of process, and that kind's values
  args                      of gavel, or with script of that bash script
  labels                    beyond those of the component
  files                     keys of the ConfigMap, for /etc/gavel
  prefix                    before each of those keys but venue.properties, for a further shard
  secrets, optionalSecrets  file names in /etc/gavel, and the keys of the venue's Secret that they hold
  env, secretEnv            variables, and their values or their keys in that Secret
  mounts                    directories, and the Secrets that they hold
  usesDatabase              whether it gets the passwords for PostgreSQL
  usesNotifier              whether it gets the notifier's Secret if there is one, and then those passwords too
  ports                     by name. With one named metrics it is a server, which has probes.
  restartOn                 a text whose change replaces the pod
  spec                      further fields of the pod
*/}}
{{- define "gavel.pod" -}}
{{- $root := .root }}
{{- $secret := include "gavel.secrets" $root }}
{{- $isServer := hasKey (.ports | default dict) "metrics" }}
{{- $mounts := deepCopy (.mounts | default dict) }}
{{- $env := merge (dict "GAVEL_VENUE" "/etc/gavel/venue.properties") (.env | default dict) }}
{{- with .values.heap }}
{{- $_ := set $env "GAVEL_JAVA_OPTS" (print (ternary (print "-Xms" . " ") "" (hasSuffix "node" $.component)) "-Xmx" .) }}
{{- end }}
{{- $hasNotifier := and .usesNotifier (include "gavel.notifierFile" $root) }}
{{- if $hasNotifier }}
{{- $_ := set $mounts "/etc/notifier" $root.Values.notifier.secret }}
{{- end }}
{{- if and (or .usesDatabase $hasNotifier) $root.Values.secrets.postgres }}
{{- $_ := set $mounts "/etc/postgres" $root.Values.secrets.postgres }}
{{- $_ := set $env "PGPASSFILE" "/etc/postgres/pgpass" }}
{{- end -}}
metadata:
  labels: { {{- include "gavel.labels" (list $root .component) }}{{ with .labels }}, {{ . }}{{ end -}} }
  annotations:
    gavel/configuration: {{ .restartOn | default "" | sha256sum | quote }}
    {{- with .values.podAnnotations }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  {{- $spec := dict "automountServiceAccountToken" false "enableServiceLinks" false }}
  {{- if hasKey .values "drainSeconds" }}
  {{- $_ := set $spec "terminationGracePeriodSeconds" (add .values.drainSeconds 30) }}
  {{- end }}
  {{- $peers := printf "matchLabels: {%s, %s}" (include "gavel.labels" (list $root .component)) (.labels | default "") | fromYaml }}
  {{- if $isServer }}
  {{- /* As a second spread constraint, this would count only on machines that have a zone. */}}
  {{- $apart := dict "weight" 100 "podAffinityTerm" (dict "topologyKey" "kubernetes.io/hostname" "labelSelector" $peers) }}
  {{- $_ := set $spec "affinity" (dict "podAntiAffinity" (dict "preferredDuringSchedulingIgnoredDuringExecution" (list $apart))) }}
  {{- end }}
  {{- mergeOverwrite $spec (pick .values "nodeSelector" "tolerations" "priorityClassName") (.spec | default dict) | toYaml | nindent 2 }}
  {{- with $root.Values.imagePullSecrets }}
  imagePullSecrets: [{{ range . }}{name: {{ quote . }}}, {{ end }}]
  {{- end }}
  securityContext:
    runAsNonRoot: true
    runAsUser: 10001
    runAsGroup: 10001
    fsGroup: 10001
    fsGroupChangePolicy: OnRootMismatch
    seccompProfile: {type: RuntimeDefault}
  {{- if $isServer }}
  topologySpreadConstraints:
    - topologyKey: topology.kubernetes.io/zone
      maxSkew: 1
      whenUnsatisfiable: ScheduleAnyway
      labelSelector: {{ toJson $peers }}
  {{- end }}
  containers:
    - name: {{ .component }}
      image: {{ .values.image | default $root.Values.image | quote }}
      {{- with .script }}
      command:
        {{- if $.values.realTime }}
        - setpriv-nice
        - --inh-caps=+sys_nice
        - --ambient-caps=+sys_nice
        {{- end }}
        - bash
        - -ec
        - |
          {{- . | trim | nindent 10 }}
        - bash
      {{- end }}
      args: {{ .args | default list | toJson }}
      env:
        - name: POD_IPS
          valueFrom:
            fieldRef: {fieldPath: status.podIPs}
        {{- range $name, $value := $env }}
        - {name: {{ $name }}, value: {{ quote $value }}}
        {{- end }}
        {{- range $name, $key := .secretEnv }}
        - name: {{ $name }}
          valueFrom:
            secretKeyRef: {name: {{ $secret }}, key: {{ $key }}}
        {{- end }}
      {{- if $isServer }}
      ports:
        {{- range $name, $port := .ports }}
        - {name: {{ $name }}, containerPort: {{ $port }}}
        {{- end }}
      # The port opens only after files are checked and loaded.
      startupProbe:
        httpGet: {path: /health/live, port: metrics}
        periodSeconds: 2
        timeoutSeconds: 2
        failureThreshold: 900
      # Needs no majority of the nodes: a restart would not bring them back.
      livenessProbe:
        httpGet: {path: /health/live, port: metrics}
        timeoutSeconds: 5
        failureThreshold: 6
      readinessProbe:
        httpGet: {path: /health/ready, port: metrics}
        periodSeconds: 2
        timeoutSeconds: 2
      {{- end }}
      {{- if hasKey .values "drainSeconds" }}
      # A gateway closes its ports at SIGTERM, and Services take a moment to stop sending clients there.
      lifecycle:
        preStop:
          exec: {command: [sleep, "5"]}
      {{- end }}
      resources: {{ toJson .values.resources }}
      securityContext:
        allowPrivilegeEscalation: false
        readOnlyRootFilesystem: true
        capabilities: {drop: [ALL]{{ if .values.realTime }}, add: [SYS_NICE]{{ end }}}
      terminationMessagePolicy: FallbackToLogsOnError
      # No subPath: Kubernetes would not update such a file.
      volumeMounts:
        - {name: data, mountPath: /var/lib/gavel}
        - {name: shm, mountPath: /dev/shm}
        - {name: tmp, mountPath: /tmp}
        {{- if .files }}
        - {name: configuration, mountPath: /etc/gavel, readOnly: true}
        {{- end }}
        {{- range $path, $_ := $mounts }}
        - {name: {{ base $path }}, mountPath: {{ $path }}, readOnly: true}
        {{- end }}
  volumes:
    {{- if not .values.storage }}
    - {name: data, emptyDir: {}}
    {{- end }}
    - {name: shm, emptyDir: {medium: Memory, sizeLimit: {{ .values.shm }}}}
    - {name: tmp, emptyDir: {}}
    {{- if .files }}
    - name: configuration
      projected:
        defaultMode: 288 # r--r-----
        sources:
          - configMap:
              name: {{ $root.Release.Name }}-files
              items: [{{ range .files }}{key: {{ if ne . "venue.properties" }}{{ $.prefix | default "" }}{{ end }}{{ . }}, path: {{ . }}}, {{ end }}]
          {{- range $kind, $files := pick . "secrets" "optionalSecrets" }}
          - secret:
              name: {{ $secret }}
              optional: {{ eq $kind "optionalSecrets" }}
              items: [{{ range $path, $key := $files }}{key: {{ $key }}, path: {{ $path }}}, {{ end }}]
          {{- end }}
          {{- if and (has .component (list "cli" "console")) (not $root.Values.clientGateways.tlsSecret) }}
          - secret:
              name: {{ $root.Release.Name }}-gateway-tls
              items: [{key: ca.crt, path: certificates.pem}]
          {{- end }}
    {{- end }}
    {{- range $path, $name := $mounts }}
    - {name: {{ base $path }}, secret: {secretName: {{ $name }}, defaultMode: 288}}
    {{- end }}
{{- end }}

{{/*
A server's StatefulSet. Beyond what its pod takes, it takes:
  name, service   after the release's name; by default the component
  replicas        none where an autoscaler sets them
  set             further fields
*/}}
{{- define "gavel.server" -}}
{{- $labels := print (include "gavel.labels" (list .root .component)) (ternary (print ", " .labels) "" (hasKey . "labels")) -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .root.Release.Name }}-{{ .name | default .component }}
  labels: { {{- $labels -}} }
spec:
  serviceName: {{ .root.Release.Name }}-{{ .service | default .component }}
  {{- with .replicas }}
  replicas: {{ . }}
  {{- end }}
  # Started in order, the first node would wait for a majority, and the second for the first.
  podManagementPolicy: Parallel
  {{- with .set }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
  selector:
    matchLabels: { {{- $labels -}} }
  template:
    {{- include "gavel.pod" . | nindent 4 }}
  {{- if .values.storage }}
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .root.Values.storageClass }}
        storageClassName: {{ . }}
        {{- end }}
        resources:
          requests: {storage: {{ .values.storage }}}
  {{- end }}
{{- if .hasBudget }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ .root.Release.Name }}-{{ .name | default .component }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: { {{- $labels -}} }
{{- end }}
{{- end }}

{{/* A Service. It takes root, component, name, ports, and perhaps labels, values (a type and annotations) and spec. */}}
{{- define "gavel.service" -}}
apiVersion: v1
kind: Service
metadata:
  name: {{ .root.Release.Name }}-{{ .name | default .component }}
  labels: { {{- include "gavel.labels" (list .root .component) -}} }
  {{- with (.values).annotations }}
  annotations: {{ toJson . }}
  {{- end }}
spec:
  {{- with (.values).type }}
  type: {{ . }}
  {{- if ne . "ClusterIP" }}
  # Limits and API keys go by the client's address, which only this keeps.
  externalTrafficPolicy: Local
  {{- end }}
  {{- end }}
  {{- with .spec }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
  selector: { {{- include "gavel.labels" (list .root .component) }}{{ with .labels }}, {{ . }}{{ end -}} }
  ports:
    {{- range $name, $port := .ports }}
    - {name: {{ $name }}, port: {{ $port }}}
    {{- end }}
{{- end }}
