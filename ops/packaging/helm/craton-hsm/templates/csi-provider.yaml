{{- if .Values.csiProvider.enabled -}}
{{- $provider := .Values.csiProvider -}}
{{- $name := printf "%s-csi-provider" (include "craton-hsm.name" .) -}}
{{- /* The Services and the disruption budget of the nodes must not select these pods. */ -}}
{{- $selector := dict "app.kubernetes.io/name" "craton-hsm-csi-provider" "app.kubernetes.io/instance" .Release.Name -}}
{{- $nodes := list -}}
{{- range until (int .Values.replicas) -}}
{{- $nodes = append $nodes (printf "%s-%d.%s:7110" $.Release.Name . (include "craton-hsm.podDomain" $)) -}}
{{- end -}}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}
  namespace: {{ $provider.namespace | quote }}
  labels: {{- include "craton-hsm.labels" . | nindent 4 }}
data:
  ca.pem: {{ required "csiProvider.ca is required: add --set-file csiProvider.ca=ca.pem" $provider.ca | quote }}
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: {{ $name }}
  namespace: {{ $provider.namespace | quote }}
  labels: {{- include "craton-hsm.labels" . | nindent 4 }}
spec:
  selector:
    matchLabels: {{- toYaml $selector | nindent 6 }}
  template:
    metadata:
      labels:
        {{- toYaml $selector | nindent 8 }}
        craton-hsm/client: "true"
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        # The driver's directory belongs to root.
        runAsUser: 0
        seccompProfile: {type: RuntimeDefault}
      {{- with .Values.image.pullSecrets }}
      imagePullSecrets:
        {{- range . }}
        - name: {{ quote . }}
        {{- end }}
      {{- end }}
      nodeSelector: {{- toYaml $provider.nodeSelector | nindent 8 }}
      tolerations: {{- toYaml $provider.tolerations | nindent 8 }}
      containers:
        - name: provider
          image: {{ include "craton-hsm.image" . | quote }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          command: [craton-kubernetes]
          args:
            - csi-provider
            - {{ printf "--endpoint=%s" (join "," ($provider.nodes | default $nodes)) | quote }}
            - {{ printf "--audience=%s" $provider.audience | quote }}
            - --ca=/etc/craton-kubernetes/ca.pem
            - --socket=/providers/craton.sock
          terminationMessagePolicy: FallbackToLogsOnError
          securityContext: {{- include "craton-hsm.containerSecurity" . | nindent 12 }}
          resources: {{- toYaml $provider.resources | nindent 12 }}
          volumeMounts:
            - {name: providers, mountPath: /providers}
            - {name: trust, mountPath: /etc/craton-kubernetes, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: providers
          hostPath: {path: {{ $provider.directory | quote }}, type: DirectoryOrCreate}
        - name: trust
          configMap: {name: {{ $name }}}
        - name: tmp
          emptyDir: {}
{{- end }}
