{{- $name := include "craton-hsm.name" . -}}
{{- $own := dict "key" .Values.clusterKey.secret "trust" .Values.tls.trustSecret "operators" .Values.tls.operatorSecret -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace | quote }}
  labels: {{- include "craton-hsm.labels" . | nindent 4 }}
spec:
  serviceName: {{ $name }}-nodes
  replicas: {{ .Values.replicas }}
  # No node is ready without a majority, so no pod may wait for another one to become ready.
  podManagementPolicy: Parallel
  minReadySeconds: 10
  # Without a partition, Kubernetes may recreate a deleted pod from the previous template.
  updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 0}}
  selector:
    matchLabels: {{- include "craton-hsm.selector" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- toYaml (merge (include "craton-hsm.selector" . | fromYaml) .Values.podLabels) | nindent 8 }}
      annotations:
        craton-hsm/settings: {{ include "craton-hsm.settings" . | sha256sum | quote }}
        {{- with .Values.podAnnotations }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    spec:
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: {{ add .Values.stopWaitSeconds 60 }}
      {{- include "craton-hsm.podBasics" . | nindent 6 }}
      {{- with .Values.priorityClassName }}
      priorityClassName: {{ quote . }}
      {{- end }}
      affinity:
        {{- with .Values.nodeAffinity }}
        nodeAffinity: {{- toYaml . | nindent 10 }}
        {{- end }}
        podAntiAffinity:
          {{- if eq .Values.antiAffinity "required" }}
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {{- include "craton-hsm.selector" . | nindent 18 }}
          {{- end }}
          preferredDuringSchedulingIgnoredDuringExecution:
            {{- range list "topology.kubernetes.io/zone" "kubernetes.io/hostname" }}
            - weight: 100
              podAffinityTerm:
                topologyKey: {{ . }}
                labelSelector:
                  matchLabels: {{- include "craton-hsm.selector" $ | nindent 20 }}
            {{- end }}
      initContainers:
        # Waits for the Secret, and holds back a pod with an empty volume unless it is a founder or another pod has data.
        - name: bootstrap
          image: {{ include "craton-hsm.image" . | quote }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          args:
            - pod
            - await-cluster
            {{- include "craton-hsm.startOptions" . | indent 12 }}
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef: {fieldPath: metadata.name}
          terminationMessagePolicy: FallbackToLogsOnError
          securityContext: {{- include "craton-hsm.containerSecurity" . | nindent 12 }}
          resources: {{- toYaml .Values.resources | nindent 12 }}
          volumeMounts:
            - {name: data, mountPath: /var/lib/craton-hsm}
            - {name: config, mountPath: /etc/craton-hsm/config, readOnly: true}
            - {name: secret, mountPath: /etc/craton-hsm/secret, readOnly: true}
            - {name: files, mountPath: /etc/craton-hsm/files}
      containers:
        - name: node
          image: {{ include "craton-hsm.image" . | quote }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          {{- if .Values.maintenance }}
          args: [pod, idle]
          {{- else }}
          args: [node, --config, /etc/craton-hsm/config/node.conf]
          {{- end }}
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef: {fieldPath: metadata.name}
            - name: BREAK_GLASS_VERIFIER
              valueFrom:
                secretKeyRef: {name: {{ $name }}-cluster, key: break-glass.verifier, optional: true}
            - name: CRATON_HEALTH_URL
              value: https://$(POD_NAME).{{ include "craton-hsm.podDomain" . }}:7108
            {{- with .Values.javaOptions }}
            - name: CRATON_NODE_JAVA_OPTS
              value: {{ join " " . | quote }}
            {{- end }}
          ports:
            - {name: raft, containerPort: 7101}
            - {name: actors, containerPort: 7102}
            - {name: api, containerPort: 7103}
            - {name: console, containerPort: 7104}
            - {name: applications, containerPort: 7106}
            - {name: health, containerPort: 7108}
            - {name: kms, containerPort: 7110}
            - {name: kmip, containerPort: 5696}
          {{- if not .Values.maintenance }}
          # No time limit: a starting node may wait for the others, and a restart would not help it.
          startupProbe:
            httpGet: {scheme: HTTPS, port: health, path: /health/live}
            periodSeconds: 5
            timeoutSeconds: 5
            failureThreshold: 1000000
          # Independent of the other nodes, so that a cluster without a majority is not restarted.
          livenessProbe:
            httpGet: {scheme: HTTPS, port: health, path: /health/live}
            periodSeconds: 10
            timeoutSeconds: 10
            failureThreshold: 6
          # Not /health/safe-to-stop: while one node is down, it would take all others out of service.
          readinessProbe:
            httpGet: {scheme: HTTPS, port: health, path: /health/ready}
            periodSeconds: 5
            timeoutSeconds: 5
            failureThreshold: 2
          {{- if gt (int .Values.replicas) 1 }}
          # A rolling update stops the last pod even if an earlier one is down, and ignores the disruption budget.
          lifecycle:
            preStop:
              exec:
                command:
                  - craton-hsm
                  - pod
                  - await-safe-to-stop
                  - --ca={{ include "craton-hsm.trustDirectory" . }}/ca.pem
                  - --timeout={{ .Values.stopWaitSeconds }}
          {{- end }}
          {{- end }}
          terminationMessagePolicy: FallbackToLogsOnError
          securityContext: {{- include "craton-hsm.containerSecurity" . | nindent 12 }}
          resources: {{- toYaml .Values.resources | nindent 12 }}
          volumeMounts:
            - {name: data, mountPath: /var/lib/craton-hsm}
            - {name: tmp, mountPath: /tmp}
            - {name: config, mountPath: /etc/craton-hsm/config, readOnly: true}
            - {name: files, mountPath: /etc/craton-hsm/files, readOnly: true}
            {{- range $volume, $secret := $own }}
            {{- if $secret }}
            - {name: {{ $volume }}, mountPath: /etc/craton-hsm/{{ $volume }}, readOnly: true}
            {{- end }}
            {{- end }}
            {{- if .Values.tls.certManager.enabled }}
            - {name: tls, mountPath: /etc/craton-hsm/tls, readOnly: true}
            {{- else if .Values.tls.nodeSecret }}
            # The container sees only its own private key.
            - {name: tls, mountPath: /etc/craton-hsm/node.pem, subPathExpr: $(POD_NAME).pem, readOnly: true}
            - {name: tls, mountPath: /etc/craton-hsm/node.key, subPathExpr: $(POD_NAME).key, readOnly: true}
            {{- end }}
            {{- with .Values.extraVolumeMounts }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
      volumes:
        # For sockets, and for the native libraries that the node unpacks.
        - name: tmp
          emptyDir: {}
        - name: config
          configMap: {name: {{ $name }}}
        # Optional, because the Job creates it only after all pods have answered.
        - name: secret
          secret:
            secretName: {{ $name }}-cluster
            optional: true
            defaultMode: 288 # 0440
        - name: files
          emptyDir: {medium: Memory, sizeLimit: 4Mi}
        {{- range $volume, $secret := $own }}
        {{- if $secret }}
        - name: {{ $volume }}
          secret: {secretName: {{ quote $secret }}, defaultMode: 288}
        {{- end }}
        {{- end }}
        {{- if .Values.tls.certManager.enabled }}
        - name: tls
          {{- $manager := .Values.tls.certManager }}
          {{- $hosts := list "${POD_NAME}" (printf "${POD_NAME}.%s" (include "craton-hsm.podDomain" .)) (include "craton-hsm.sharedHosts" .) }}
          # The driver generates the key for this pod alone. It is in no Secret.
          csi:
            driver: csi.cert-manager.io
            readOnly: true
            volumeAttributes:
              csi.cert-manager.io/issuer-name: {{ required "tls.certManager.issuerRef.name is required with cert-manager" $manager.issuerRef.name | quote }}
              csi.cert-manager.io/issuer-kind: {{ $manager.issuerRef.kind | quote }}
              csi.cert-manager.io/issuer-group: {{ $manager.issuerRef.group | quote }}
              csi.cert-manager.io/common-name: "${POD_NAME}"
              csi.cert-manager.io/dns-names: {{ join "," $hosts | quote }}
              csi.cert-manager.io/duration: {{ $manager.duration | quote }}
              csi.cert-manager.io/key-usages: "digital signature,server auth,client auth"
              csi.cert-manager.io/key-algorithm: ECDSA
              csi.cert-manager.io/key-encoding: PKCS8
              {{- with .Values.podSecurityContext.fsGroup }}
              csi.cert-manager.io/fs-group: {{ int64 . | quote }}
              {{- end }}
        {{- else if .Values.tls.nodeSecret }}
        - name: tls
          secret: {secretName: {{ quote .Values.tls.nodeSecret }}, defaultMode: 288}
        {{- end }}
        {{- with .Values.extraVolumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.persistence.storageClass }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests: {storage: {{ .Values.persistence.size | quote }}}
