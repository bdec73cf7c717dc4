{{- if .Values.serviceMonitor.enabled -}}
{{- if and .Values.networkPolicy.enabled (not .Values.networkPolicy.monitoring) -}}
{{- fail "the NetworkPolicy would block Prometheus: select its pods in networkPolicy.monitoring" -}}
{{- end -}}
{{- $secret := .Values.serviceMonitor.secret | default (printf "%s-metrics" .Release.Name) -}}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ include "craton-hsm.name" . }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- toYaml (merge (include "craton-hsm.labels" . | fromYaml) .Values.serviceMonitor.labels) | nindent 4 }}
spec:
  selector:
    matchLabels:
      {{- include "craton-hsm.selector" . | nindent 6 }}
      app.kubernetes.io/component: nodes
  endpoints:
    - port: api
      scheme: https
      path: /metrics
      interval: {{ .Values.serviceMonitor.interval }}
      tlsConfig:
        # Prometheus connects to the pod's address, which is not in the certificate.
        serverName: {{ include "craton-hsm.adminHost" . }}
        ca:
          secret: {name: {{ include "craton-hsm.trustSecret" . | quote }}, key: ca.pem}
        cert:
          secret: {name: {{ quote $secret }}, key: tls.crt}
        keySecret: {name: {{ quote $secret }}, key: tls.key}
{{- end }}
