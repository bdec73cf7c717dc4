{{- if .Values.prometheusRule.enabled -}}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ include "craton-hsm.name" . }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- toYaml (merge (include "craton-hsm.labels" . | fromYaml) .Values.prometheusRule.labels) | nindent 4 }}
spec:
  {{- .Files.Get "files/prometheus-rules.yml" | nindent 2 }}
{{- end }}
