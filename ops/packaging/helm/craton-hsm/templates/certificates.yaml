{{- if .Values.tls.certManager.enabled }}
{{- $manager := .Values.tls.certManager }}
{{- $_ := required "tls.certManager.issuerRef.name is required with cert-manager" $manager.issuerRef.name }}
{{- range until (int .Values.replicas) }}
{{- $pod := printf "%s-%d" (include "craton-hsm.name" $) . }}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {{ $pod }}
  namespace: {{ $.Release.Namespace | quote }}
  labels: {{- include "craton-hsm.labels" $ | nindent 4 }}
spec:
  secretName: {{ $pod }}-tls
  issuerRef: {{- toYaml $manager.issuerRef | nindent 4 }}
  duration: {{ $manager.duration }}
  commonName: {{ $pod }}
  dnsNames:
    - {{ $pod }}
    - {{ $pod }}.{{ include "craton-hsm.podDomain" $ }}
    - {{ include "craton-hsm.clientHost" $ }}
    - {{ include "craton-hsm.adminHost" $ }}
    {{- range $manager.extraHosts }}
    - {{ quote . }}
    {{- end }}
  usages: [digital signature, server auth, client auth]
  privateKey: {algorithm: ECDSA, size: 256, encoding: PKCS8, rotationPolicy: Always}
{{- end }}
{{- end }}
