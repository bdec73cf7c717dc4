@import com.fasterxml.jackson.databind.JsonNode
@import io.craton.hsm.core.admin.AdminOperation
@import io.craton.hsm.ops.console.page.Format
@import io.craton.hsm.ops.console.page.Frame
@import io.craton.hsm.ops.console.page.Listing
@import java.util.List
@import java.util.Map
@param Frame frame
@param Listing<JsonNode> list
@param Boolean revoked
!{String path = "/operators/certificates";}
!{boolean may = frame.may(AdminOperation.OPERATOR_CERTIFICATE_CREATE);}
@template.layout(frame = frame, actions = @`
@if(may)
  @template.ui.dialog(frame = frame, label = "Enrol certificate", submit = "Enrol", action = path + "/enrol", style = "primary", cli = "craton-admin operator certificate create NAME --request NAME.pem", content = @`
    <p>The operator generates the key on their own machine with <code>craton-admin operator certificate request NAME --group GROUP --pkcs12</code>, and sends you only <code>NAME.pem</code>.</p>
    @template.ui.field(label = "Name", name = "name", required = true, hint = "As in the certificate.")
    @template.ui.field(label = "Certificate", name = "certificate", type = "pem", required = true, placeholder = "-----BEGIN CERTIFICATE-----")
  `)
  @template.ui.dialog(frame = frame, label = "Revoke by name", submit = "Revoke", action = path + "/revoke", danger = true, cli = "craton-admin operator certificate revoke NAME", content = @`
    <p class="loss">The operator's certificates stop working on all nodes, including those of a CA. This cannot be undone.</p>
    @template.ui.field(label = "Name", name = "name", required = true)
    @template.ui.field(label = "Serial number", name = "serial", hint = "Optional, to revoke only one certificate.")
  `)
@endif
`, content = @`
@template.operator-tabs(current = path)
<div class="row">@template.ui.tabs(label = "Certificates", style = "segments", tabs = List.of(path, "Enrolled", path + "?show=revoked", "Revoked"), current = revoked ? path + "?show=revoked" : path)</div>
@if(list.rows().isEmpty())
  @template.ui.empty(title = revoked ? "No revocations" : "No enrolled certificates", text = "Certificates of the configured CAs work without being listed here. You can revoke them by name.")
@elseif(revoked)
  <table class="stack">
    <thead><tr><th scope="col">Operator</th><th scope="col">Certificates</th><th scope="col">Revoked by</th><th scope="col">Revoked</th></tr></thead>
    <tbody>
      @for(JsonNode row : list.rows())
        <tr>
          <th scope="row">${row.path("name").asText()}</th>
          <td data-label="Certificates">${row.path("serial").asText().isEmpty() ? "all until then" : "serial number " + Format.shortened(row.path("serial").asText())}</td>
          <td data-label="Revoked by">${Format.operator(row.path("revokedBy").asText())}</td>
          <td>@template.ui.time(frame = frame, at = row.path("revokedAt").asText())</td>
        </tr>
      @endfor
    </tbody>
  </table>
@else
  <table class="stack">
    <thead><tr><th scope="col">Operator</th><th scope="col">Roles</th><th scope="col">Expires</th><th scope="col">Enrolled by</th><th scope="col" class="wide-only">Serial number</th><th scope="col"><span class="unseen">Actions</span></th></tr></thead>
    <tbody>
      @for(JsonNode row : list.rows())
        !{String name = row.path("name").asText();}
        !{String serial = row.path("serial").asText();}
        <tr>
          <th scope="row">${name} @if(row.path("state").asText().equals("expired"))@template.ui.badge(text = "expired", tone = "warn")@endif</th>
          <td>${row.path("roles").isEmpty() ? "no roles" : Format.joined(row.path("roles"))}</td>
          <td data-label="Expires">@template.ui.time(frame = frame, at = row.path("expires").asText(), style = "date")</td>
          <td data-label="Enrolled by">${Format.operator(row.path("createdBy").asText())}</td>
          <td class="wide-only">@template.ui.code(value = serial, what = "serial number", shown = Format.shortened(serial))</td>
          <td class="do">@template.ui.menu(about = "the certificate of " + name, content = @`
            @if(may)
              @template.ui.confirm(frame = frame, label = "Revoke", about = "this certificate of " + name, action = path + "/revoke", loss = "It stops working on all nodes, and the sign-ins of " + name + " end. This cannot be undone.", cli = "craton-admin operator certificate revoke NAME --serial " + serial, fields = Map.of("name", name, "serial", serial))
            @endif
          `)</td>
        </tr>
      @endfor
    </tbody>
  </table>
@endif
@template.ui.pager(list = list)
`)
