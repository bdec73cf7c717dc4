{{- if and .Values.applications (not .Values.maintenance) -}}
{{- $name := printf "%s-apply" (include "craton-hsm.name" .) -}}
{{- if and .Values.tls.operatorSecret (not .Values.applyJob.secret) -}}
{{- fail "applyJob.secret is required with applications and tls.operatorSecret" -}}
{{- end -}}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace | quote }}
  labels: {{- include "craton-hsm.labels" . | nindent 4 }}
data:
  state.yaml: {{ toYaml (dict "applications" .Values.applications) | quote }}
---
{{- /* Not a hook, which would block the installation until the tokens exist. A Job cannot be changed, so other values give it another name. */}}
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $name }}-{{ list .Values .Chart.Version | toJson | sha256sum | trunc 8 }}
  namespace: {{ .Release.Namespace | quote }}
  labels: {{- include "craton-hsm.labels" . | nindent 4 }}
spec:
  # About two hours, in which an operator creates the tokens, or approves the changes.
  backoffLimit: 25
  template:
    metadata:
      labels: {{- include "craton-hsm.applySelector" . | nindent 8 }}
    spec:
      restartPolicy: OnFailure
      automountServiceAccountToken: false
      {{- include "craton-hsm.podBasics" . | nindent 6 }}
      containers:
        - name: apply
          image: {{ include "craton-hsm.image" . | quote }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          command: [craton-admin]
          args:
            - apply
            - /etc/craton-apply/state/state.yaml
            - --yes
            - --endpoint=https://{{ include "craton-hsm.adminHost" . }}:7103
            - --ca=/etc/craton-apply/trust/ca.pem
            - --certificate=/etc/craton-apply/operator/tls.crt
            - --private-key=/etc/craton-apply/operator/tls.key
          securityContext: {{- include "craton-hsm.containerSecurity" . | nindent 12 }}
          resources:
            requests: {cpu: 100m, memory: 256Mi}
            limits: {memory: 256Mi}
          volumeMounts:
            - {name: state, mountPath: /etc/craton-apply/state, readOnly: true}
            - {name: trust, mountPath: /etc/craton-apply/trust, readOnly: true}
            - {name: operator, mountPath: /etc/craton-apply/operator, readOnly: true}
      volumes:
        - name: state
          configMap: {name: {{ quote $name }} }
        - name: trust
          secret:
            secretName: {{ include "craton-hsm.trustSecret" . | quote }}
            items: [{key: ca.pem, path: ca.pem}]
            defaultMode: 288 # 0440
        - name: operator
          secret:
            {{- with .Values.applyJob.secret }}
            secretName: {{ quote . }}
            {{- else }}
            secretName: {{ .Release.Name }}-authority
            items: [{key: security-officer.pem, path: tls.crt}, {key: security-officer.key, path: tls.key}]
            {{- end }}
            defaultMode: 288
{{- end }}
