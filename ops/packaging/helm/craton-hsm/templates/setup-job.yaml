{{- $release := include "craton-hsm.name" . -}}
{{- $name := printf "%s-setup" $release -}}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace | quote }}
  labels: {{- include "craton-hsm.labels" . | nindent 4 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace | quote }}
  labels: {{- include "craton-hsm.labels" . | nindent 4 }}
rules:
  # Kubernetes cannot limit this verb to names.
  - apiGroups: [""]
    resources: [secrets]
    verbs: [create]
  - apiGroups: [""]
    resources: [secrets]
    resourceNames: [{{ $release }}-cluster, {{ $release }}-authority]
    verbs: [get, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace | quote }}
  labels: {{- include "craton-hsm.labels" . | nindent 4 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }}}
subjects:
  - {kind: ServiceAccount, name: {{ $name }}, namespace: {{ .Release.Namespace | quote }}}
---
{{- /*
The Secrets are not objects of the chart, so that no upgrade, rollback or uninstallation changes them. This is not a
hook, because it needs the pods while "helm install --wait" waits for them. Its name changes with each upgrade.
*/}}
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $name }}-{{ list .Values .Chart.Version .Release.Revision | toJson | sha256sum | trunc 8 }}
  namespace: {{ .Release.Namespace | quote }}
  labels: {{- include "craton-hsm.labels" . | nindent 4 }}
spec:
  # It does not give up: pods may wait a long time for a machine or a volume.
  backoffLimit: 1000000
  template:
    metadata:
      labels: {{- include "craton-hsm.setupSelector" . | nindent 8 }}
    spec:
      restartPolicy: OnFailure
      serviceAccountName: {{ $name }}
      {{- include "craton-hsm.podBasics" . | nindent 6 }}
      containers:
        - name: setup
          image: {{ include "craton-hsm.image" . | quote }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          args:
            - pod
            - create-secrets
            - {{ quote $release }}
            - --hosts={{ include "craton-hsm.sharedHosts" . }}
            {{- include "craton-hsm.startOptions" . | indent 12 }}
          terminationMessagePolicy: FallbackToLogsOnError
          securityContext: {{- include "craton-hsm.containerSecurity" . | nindent 12 }}
          resources:
            requests: {cpu: 100m, memory: 384Mi}
            limits: {memory: 384Mi}
          volumeMounts:
            - {name: config, mountPath: /etc/craton-hsm/config, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: config
          configMap: {name: {{ quote $release }} }
        # The keys are generated here.
        - name: tmp
          emptyDir: {medium: Memory, sizeLimit: 64Mi}
