{{/*
Together, these templates give a container the library /opt/craton-hsm/libcraton_hsm.so and its
configuration. Each renders list items. See docs/install/kubernetes.md for an example.
*/}}

{{/* For initContainers. Argument: the image of Craton HSM. The pod must set runAsUser or accept the image's user. */}}
{{- define "craton-hsm-client.initContainer" -}}
- name: craton-hsm-library
  image: {{ required "craton-hsm-client.initContainer needs the image of Craton HSM" . | quote }}
  args: [pod, install-client, /opt/craton-hsm]
  securityContext:
    runAsNonRoot: true
    allowPrivilegeEscalation: false
    readOnlyRootFilesystem: true
    capabilities: {drop: [ALL]}
    seccompProfile: {type: RuntimeDefault}
  resources:
    requests: {cpu: 100m, memory: 128Mi}
    limits: {memory: 128Mi}
  volumeMounts:
    - {name: craton-hsm-library, mountPath: /opt/craton-hsm}
{{- end }}

{{/* For the volumeMounts of the application's container. No argument. */}}
{{- define "craton-hsm-client.volumeMounts" -}}
- {name: craton-hsm-library, mountPath: /opt/craton-hsm, readOnly: true}
- {name: craton-hsm-client, mountPath: /etc/craton-hsm, readOnly: true}
{{- end }}

{{/*
For volumes. Argument: the name of the Secret with the files of "craton-admin application onboard".
A pod that does not run as root needs an fsGroup to read them.
*/}}
{{- define "craton-hsm-client.volumes" -}}
- name: craton-hsm-library
  emptyDir: {sizeLimit: 32Mi}
- name: craton-hsm-client
  secret:
    secretName: {{ required "craton-hsm-client.volumes needs the name of a Secret" . | quote }}
    defaultMode: 288 # 0440
{{- end }}
