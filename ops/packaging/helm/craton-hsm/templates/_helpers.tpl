{{/*
The name of the release is the prefix of all names. "craton-hsm kubernetes-secrets" derives the same
names. A pod's name is also its node's name, which has at most 32 characters.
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

{{- define "craton-hsm.trustSecret" -}}
{{ .Values.tls.trustSecret | default (printf "%s-trust" .Release.Name) }}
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

{{/* The pods of the Job must not be taken for nodes. */}}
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
