{{- if .Values.grafanaDashboard.enabled -}}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "craton-hsm.name" . }}-dashboard
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- toYaml (merge (include "craton-hsm.labels" . | fromYaml) .Values.grafanaDashboard.labels) | nindent 4 }}
data:
  craton-hsm.json: {{ .Files.Get "files/grafana-dashboard.json" | toJson }}
{{- end }}
