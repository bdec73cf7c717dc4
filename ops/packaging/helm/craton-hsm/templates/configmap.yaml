apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "craton-hsm.name" . }}
  namespace: {{ .Release.Namespace | quote }}
  labels: {{- include "craton-hsm.labels" . | nindent 4 }}
data:
  node.conf: |
    {{- include "craton-hsm.members" . | nindent 4 }}
    {{- include "craton-hsm.settings" . | nindent 4 }}
