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
{{- $managed := .Values.tls.certManager.enabled -}}
cluster {
  name = {{ .Values.cluster.name | default .Release.Name | quote }}
  key-file = "/etc/craton-hsm/key/cluster.key"
  token-groups = {{ .Values.cluster.tokenGroups }}
  slots = {{ .Values.cluster.slots }}
}
node {
  name = ${POD_NAME}
  data-directory = "/var/lib/craton-hsm/data"
  listen-address = "0.0.0.0"
}
tls {
  ca = "/etc/craton-hsm/trust/ca.pem"
  certificate = {{ if $managed }}"/etc/craton-hsm/tls/tls.crt"{{ else }}"/etc/craton-hsm/node.pem"{{ end }}
  private-key = {{ if $managed }}"/etc/craton-hsm/tls/tls.key"{{ else }}"/etc/craton-hsm/node.key"{{ end }}
  revocation-lists = {{ ternary `[ "/etc/craton-hsm/trust/ca.crl" ]` "none" $lists.nodes }}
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
    authorities = "/etc/craton-hsm/trust/operators.pem"
    revocation-lists = {{ ternary `[ "/etc/craton-hsm/trust/operators.crl" ]` "none" $lists.operators }}
    roles = {{ toJson .Values.roles }}
    {{- with .Values.breakGlassVerifier }}
    break-glass-verifier = {{ toJson . }}
    {{- end }}
  }
  {{- if .Values.console.enabled }}
  console.port = 7104
  {{- end }}
  health.port = 7108
}
{{- with .Values.extraConfig }}
{{ . }}
{{- end }}
{{- end }}
