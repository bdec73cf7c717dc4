{{- $name := include "craton-hsm.name" . -}}
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-nodes
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "craton-hsm.labels" . | nindent 4 }}
    app.kubernetes.io/component: nodes
spec:
  clusterIP: None
  # Nodes must find each other before they can become ready.
  publishNotReadyAddresses: true
  selector: {{- include "craton-hsm.selector" . | nindent 4 }}
  ports:
    - {name: raft, port: 7101, targetPort: raft}
    - {name: actors, port: 7102, targetPort: actors}
    - {name: api, port: 7103, targetPort: api}
    - {name: applications, port: 7106, targetPort: applications}
    - {name: kms, port: 7110, targetPort: kms}
    - {name: kmip, port: 5696, targetPort: kmip}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace | quote }}
  labels: {{- include "craton-hsm.labels" . | nindent 4 }}
  {{- with .Values.services.client.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ .Values.services.client.type }}
  selector: {{- include "craton-hsm.selector" . | nindent 4 }}
  ports:
    - {name: applications, port: 7106, targetPort: applications}
    - {name: kms, port: 7110, targetPort: kms}
    - {name: kmip, port: 5696, targetPort: kmip}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-admin
  namespace: {{ .Release.Namespace | quote }}
  labels: {{- include "craton-hsm.labels" . | nindent 4 }}
  {{- with .Values.services.admin.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ .Values.services.admin.type }}
  sessionAffinity: ClientIP
  selector: {{- include "craton-hsm.selector" . | nindent 4 }}
  ports:
    - {name: api, port: 7103, targetPort: api}
    {{- if .Values.console.enabled }}
    - {name: console, port: 7104, targetPort: console}
    {{- end }}
