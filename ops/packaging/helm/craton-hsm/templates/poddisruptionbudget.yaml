{{- if gt (int .Values.replicas) 1 -}}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "craton-hsm.name" . }}
  namespace: {{ .Release.Namespace | quote }}
  labels: {{- include "craton-hsm.labels" . | nindent 4 }}
spec:
  maxUnavailable: 1
  # Without a majority no pod is ready. Moving pods to working machines must then remain possible.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {{- include "craton-hsm.selector" . | nindent 6 }}
{{- end }}
