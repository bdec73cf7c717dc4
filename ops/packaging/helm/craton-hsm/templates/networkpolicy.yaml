{{- if .Values.networkPolicy.enabled -}}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "craton-hsm.name" . }}
  namespace: {{ .Release.Namespace | quote }}
  labels: {{- include "craton-hsm.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "craton-hsm.selector" . | nindent 6 }}
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - podSelector:
            matchLabels: {{- include "craton-hsm.selector" . | nindent 14 }}
      ports: [{port: 7101}, {port: 7102}, {port: 7109}]
    # The Job asks whether the volumes are empty.
    - from:
        - podSelector:
            matchLabels: {{- include "craton-hsm.setupSelector" . | nindent 14 }}
      ports: [{port: 7101}, {port: 7109}]
    {{- /* A rule without peers would admit everyone, so it is left out. */}}
    {{- with .Values.networkPolicy.applications }}
    - from: {{- toYaml . | nindent 8 }}
      ports: [{port: 7106}, {port: 7110}, {port: 5696}]
    {{- end }}
    {{- if .Values.applications }}
    - from:
        - podSelector:
            matchLabels: {{- include "craton-hsm.applySelector" . | nindent 14 }}
      ports: [{port: 7103}]
    {{- end }}
    {{- with .Values.networkPolicy.operators }}
    - from: {{- toYaml . | nindent 8 }}
      ports: [{port: 7103}, {port: 7104}]
    {{- end }}
    {{- with .Values.networkPolicy.monitoring }}
    - from: {{- toYaml . | nindent 8 }}
      ports: [{port: 7103}]
    {{- end }}
  egress:
    - to:
        - podSelector:
            matchLabels: {{- include "craton-hsm.selector" . | nindent 14 }}
      ports: [{port: 7101}, {port: 7102}, {port: 7109}]
    - ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}]
    {{- $ports := include "craton-hsm.serverPorts" . }}
    {{- if and $ports .Values.networkPolicy.servers }}
    - to: {{- toYaml .Values.networkPolicy.servers | nindent 8 }}
      ports:
        {{- range splitList " " $ports }}
        - port: {{ . }}
        {{- end }}
    {{- end }}
    {{- with .Values.networkPolicy.extraEgress }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
{{- end }}
