{{/*
The name of the release is the prefix of all names. A pod's name is also its node's name, which has
at most 32 characters.
*/}}
{{- define "craton-hsm.name" -}}
{{- if not (regexMatch "^[a-z]([a-z0-9-]{0,28}[a-z0-9])?$" .Release.Name) -}}
{{- fail "the name of the release must start with a letter and have at most 30 lower-case letters, digits and hyphens" -}}
{{- end -}}
{{ .Release.Name }}
{{- end }}

{{/* The host of a pod is its name, a dot and this domain. */}}
{{- define "craton-hsm.podDomain" -}}
{{ include "craton-hsm.name" . }}-nodes.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- end }}

{{- define "craton-hsm.clientHost" -}}
{{ include "craton-hsm.name" . }}.{{ .Release.Namespace }}.svc
{{- end }}

{{- define "craton-hsm.adminHost" -}}
{{ include "craton-hsm.name" . }}-admin.{{ .Release.Namespace }}.svc
{{- end }}

{{/* The names that all nodes have in their certificates, separated by commas. */}}
{{- define "craton-hsm.sharedHosts" -}}
{{ concat (list (include "craton-hsm.clientHost" .) (include "craton-hsm.adminHost" .)) .Values.tls.extraHosts | join "," }}
{{- end }}

{{/* The Secret that has ca.pem. Mount nothing else of it: it may also have the cluster key. */}}
{{- define "craton-hsm.trustSecret" -}}
{{ .Values.tls.trustSecret | default (printf "%s-cluster" .Release.Name) }}
{{- end }}

{{/* The directory in which the node finds ca.pem. */}}
{{- define "craton-hsm.trustDirectory" -}}
/etc/craton-hsm/{{ if .Values.tls.trustSecret }}trust{{ else }}files{{ end }}
{{- end }}

{{/* The options that "pod create-secrets" and "pod await-cluster" share, as items of a list. */}}
{{- define "craton-hsm.startOptions" -}}
{{- $tls := .Values.tls -}}
{{- if ne (empty $tls.trustSecret) (not (or $tls.nodeSecret $tls.certManager.enabled)) -}}
{{- fail "with a CA of your own, set tls.trustSecret, and either tls.nodeSecret or tls.certManager" -}}
{{- end -}}
{{- range $part, $own := dict "key" .Values.clusterKey.secret "nodes" $tls.trustSecret "operators" $tls.operatorSecret }}
{{- if not $own }}
- --generated={{ $part }}
{{- end }}
{{- end }}
{{- if .Values.maintenance }}
- --maintenance
{{- end }}
{{- end }}

{{/* The ports of the servers that the value "config" names, separated by spaces. */}}
{{- define "craton-hsm.serverPorts" -}}
{{- $config := .Values.config -}}
{{- $urls := list (dig "backup" "s3" "url" "" $config) (dig "audit" "open-telemetry" "url" "" $config) (dig "audit" "witness" "url" "" $config) -}}
{{- $ports := list -}}
{{- range dig "sign-in" "oidc" list $config -}}
{{- $urls = append $urls .issuer -}}
{{- end -}}
{{- range compact $urls -}}
{{- $ports = append $ports (regexFind ":[0-9]+$" (urlParse .).host | trimPrefix ":" | default 443 | int) -}}
{{- end -}}
{{- range dig "sign-in" "directories" list $config -}}
{{- range .servers -}}
{{- $ports = append $ports (required "each server of an LDAP directory needs a port" .port | int) -}}
{{- end -}}
{{- end -}}
{{- if dig "audit" "syslog" "host" "" $config -}}
{{- $ports = append $ports (dig "audit" "syslog" "port" 6514 $config | int) -}}
{{- end -}}
{{ uniq $ports | join " " }}
{{- end }}

{{- define "craton-hsm.image" -}}
{{- with .Values.image -}}
{{ .repository }}{{ if .digest }}@{{ .digest }}{{ else }}:{{ .tag | default $.Chart.AppVersion }}{{ end }}
{{- end -}}
{{- end }}

{{- define "craton-hsm.selector" -}}
app.kubernetes.io/name: craton-hsm
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{/* The pods of the Jobs must not be taken for nodes. */}}
{{- define "craton-hsm.setupSelector" -}}
app.kubernetes.io/name: craton-hsm-setup
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{- define "craton-hsm.applySelector" -}}
app.kubernetes.io/name: craton-hsm-apply
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{- define "craton-hsm.labels" -}}
{{ include "craton-hsm.selector" . }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ .Chart.Name }}-{{ .Chart.Version }}
{{- end }}

{{- define "craton-hsm.containerSecurity" -}}
allowPrivilegeEscalation: false
readOnlyRootFilesystem: true
capabilities: {drop: [ALL]}
{{- end }}

{{/* What the pods of the nodes and of the Jobs have in common. */}}
{{- define "craton-hsm.podBasics" -}}
enableServiceLinks: false
securityContext:
  runAsNonRoot: true
  seccompProfile: {type: RuntimeDefault}
  # Otherwise every start would make the node's private files writable for the group.
  fsGroupChangePolicy: OnRootMismatch
  {{- range $key, $id := .Values.podSecurityContext }}
  {{- if $id }}
  {{ $key }}: {{ int64 $id }}
  {{- end }}
  {{- end }}
{{- with .Values.image.pullSecrets }}
imagePullSecrets:
  {{- range . }}
  - name: {{ quote . }}
  {{- end }}
{{- end }}
{{- with .Values.nodeSelector }}
nodeSelector: {{- toYaml . | nindent 2 }}
{{- end }}
{{- with .Values.tolerations }}
tolerations: {{- toYaml . | nindent 2 }}
{{- end }}
{{- end }}
