{{/* Only a node without data uses this list. Changing it restarts no pod. */}}
{{- define "craton-hsm.members" -}}
cluster.nodes = [
{{- range until (int .Values.replicas) }}
{{- $pod := printf "%s-%d" $.Release.Name . }}
  { name = "{{ $pod }}", host = "{{ $pod }}.{{ include "craton-hsm.podDomain" $ }}", raft-port = 7101, actor-port = 7102 }
{{- end }}
]
{{- end }}

{{/* All other settings. Changing them restarts the pods. */}}
{{- define "craton-hsm.settings" -}}
{{- $lists := .Values.tls.revocationLists -}}
{{- $trust := include "craton-hsm.trustDirectory" . -}}
{{- $operators := ternary "files" "operators" (empty .Values.tls.operatorSecret) | printf "/etc/craton-hsm/%s" -}}
cluster {
  name = {{ .Values.cluster.name | default .Release.Name | quote }}
  key-file = "/etc/craton-hsm/{{ if .Values.clusterKey.secret }}key{{ else }}files{{ end }}/cluster.key"
  token-groups = {{ .Values.cluster.tokenGroups }}
  slots = {{ .Values.cluster.slots }}
}
node {
  name = ${POD_NAME}
  data-directory = "/var/lib/craton-hsm/data"
  listen-address = "0.0.0.0"
}
tls {
  ca = "{{ $trust }}/ca.pem"
  {{- if .Values.tls.certManager.enabled }}
  certificate = "/etc/craton-hsm/tls/tls.crt"
  private-key = "/etc/craton-hsm/tls/tls.key"
  {{- else if .Values.tls.nodeSecret }}
  certificate = "/etc/craton-hsm/node.pem"
  private-key = "/etc/craton-hsm/node.key"
  {{- else }}
  certificate = "/etc/craton-hsm/files/"${POD_NAME}".pem"
  private-key = "/etc/craton-hsm/files/"${POD_NAME}".key"
  {{- end }}
  revocation-lists = {{ ternary (printf `[ "%s/ca.crl" ]` $trust) "none" $lists.nodes }}
}
gateway {
  socket = "/tmp/gateway.sock"
  tls {
    host = "0.0.0.0"
    port = 7106
  }
}
kms.port = 7110
kmip.port = 5696
status.socket = "/tmp/status.sock"
admin {
  host = "0.0.0.0"
  port = 7103
  operators {
    authorities = "{{ $operators }}/operators.pem"
    revocation-lists = {{ ternary (printf `[ "%s/operators.crl" ]` $operators) "none" $lists.operators }}
    roles = {{ toJson .Values.roles }}
    break-glass-verifier = ${?BREAK_GLASS_VERIFIER}
  }
  {{- if .Values.console.enabled }}
  console.port = 7104
  {{- end }}
  health.port = 7108
}
{{- range $section, $settings := .Values.config }}
{{ $section }} = {{ toJson $settings }}
{{- end }}
{{- end }}
