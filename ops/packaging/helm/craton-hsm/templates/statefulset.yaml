{{- $name := include "craton-hsm.name" . -}}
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
  updateStrategy: {type: RollingUpdate}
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
      enableServiceLinks: false
      terminationGracePeriodSeconds: {{ add .Values.stopWaitSeconds 60 }}
      securityContext:
        runAsNonRoot: true
        seccompProfile: {type: RuntimeDefault}
        # Otherwise every start would make the node's private files writable for the group.
        fsGroupChangePolicy: OnRootMismatch
        {{- range $key, $id := .Values.podSecurityContext }}
        {{- if $id }}
        {{ $key }}: {{ int64 $id }}
        {{- end }}
        {{- end }}
      {{- with .Values.image.pullSecrets }}
      imagePullSecrets:
        {{- range . }}
        - name: {{ quote . }}
        {{- end }}
      {{- end }}
      {{- with .Values.priorityClassName }}
      priorityClassName: {{ quote . }}
      {{- end }}
      {{- with .Values.nodeSelector }}
      nodeSelector: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.tolerations }}
      tolerations: {{- toYaml . | nindent 8 }}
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
      {{- if not .Values.maintenance }}
      initContainers:
        # Holds back a pod with an empty volume until another node runs, or an operator creates the cluster.
        - name: bootstrap
          image: {{ include "craton-hsm.image" . | quote }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          args: [pod, await-cluster]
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
      {{- end }}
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
                  - --ca=/etc/craton-hsm/trust/ca.pem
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
            - {name: cluster-key, mountPath: /etc/craton-hsm/key, readOnly: true}
            - {name: trust, mountPath: /etc/craton-hsm/trust, readOnly: true}
            {{- if .Values.tls.certManager.enabled }}
            - {name: tls, mountPath: /etc/craton-hsm/tls, readOnly: true}
            {{- else }}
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
        - name: cluster-key
          secret:
            secretName: {{ .Values.clusterKey.secret | default (printf "%s-cluster-key" $name) | quote }}
            defaultMode: 288 # 0440
        - name: trust
          secret:
            secretName: {{ include "craton-hsm.trustSecret" . | quote }}
            defaultMode: 288
        - name: tls
          {{- if .Values.tls.certManager.enabled }}
          {{- $manager := .Values.tls.certManager }}
          {{- $hosts := list "${POD_NAME}" (printf "${POD_NAME}.%s" (include "craton-hsm.podDomain" .)) (include "craton-hsm.clientHost" .) (include "craton-hsm.adminHost" .) }}
          # The driver generates the key for this pod alone. It is in no Secret.
          csi:
            driver: csi.cert-manager.io
            readOnly: true
            volumeAttributes:
              csi.cert-manager.io/issuer-name: {{ required "tls.certManager.issuerRef.name is required with cert-manager" $manager.issuerRef.name | quote }}
              csi.cert-manager.io/issuer-kind: {{ $manager.issuerRef.kind | quote }}
              csi.cert-manager.io/issuer-group: {{ $manager.issuerRef.group | quote }}
              csi.cert-manager.io/common-name: "${POD_NAME}"
              csi.cert-manager.io/dns-names: {{ concat $hosts $manager.extraHosts | join "," | quote }}
              csi.cert-manager.io/duration: {{ $manager.duration | quote }}
              csi.cert-manager.io/key-usages: "digital signature,server auth,client auth"
              csi.cert-manager.io/key-algorithm: ECDSA
              csi.cert-manager.io/key-encoding: PKCS8
              {{- with .Values.podSecurityContext.fsGroup }}
              csi.cert-manager.io/fs-group: {{ int64 . | quote }}
              {{- end }}
          {{- else }}
          secret:
            secretName: {{ .Values.tls.nodeSecret | default (printf "%s-nodes" $name) | quote }}
            defaultMode: 288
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
