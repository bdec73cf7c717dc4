@import io.craton.hsm.core.admin.AdminOperation
@import io.craton.hsm.ops.api.operator.CertificateApi
@import io.craton.hsm.ops.console.page.Columns
@import io.craton.hsm.ops.console.page.Format
@import io.craton.hsm.ops.console.page.Frame
@import io.craton.hsm.ops.console.page.Listing
@import java.util.List
@import java.util.Map
@param Frame frame
@param Listing<CertificateApi.EnrolledEntry> enrolled
@param Listing<CertificateApi.RevocationEntry> revocations
@param Boolean revoked
!{String path = "/operators/certificates";}
!{Listing<?> list = revoked ? revocations : enrolled;}
!{boolean may = frame.may(AdminOperation.OPERATOR_CERTIFICATE_CREATE);}
@template.layout(frame = frame, actions = @`
@if(may)
  @template.ui.dialog(frame = frame, label = "Enrol certificate", submit = "Enrol", action = path + "/enrol", style = "primary",
      cli = "craton-admin operator certificate create NAME --request NAME.pem", content = @`
    <p>The operator generates the key on their own machine with <code>craton-admin operator certificate request NAME --group GROUP --pkcs12</code>, and sends
      you only <code>NAME.pem</code>.</p>
    @template.ui.field(label = "Name", name = "name", required = true, hint = "As in the certificate.")
    @template.ui.field(label = "Certificate", name = "certificate", type = "pem", required = true, placeholder = "-----BEGIN CERTIFICATE-----")
  `)
  @template.ui.dialog(frame = frame, label = "Revoke by name", submit = "Revoke", action = path + "/revoke", danger = true,
      cli = "craton-admin operator certificate revoke NAME", content = @`
    <p class="loss">The operator's certificates stop working on all nodes, including those of a CA. This cannot be undone.</p>
    @template.ui.field(label = "Name", name = "name", required = true)
    @template.ui.field(label = "Serial number", name = "serial", hint = "Optional, to revoke only one certificate.")
  `)
@endif
`, content = @`
@template.operator-tabs(current = path)
<div class="row">@template.ui.tabs(label = "Certificates", style = "segments", tabs = List.of(path, "Enrolled", path + "?show=revoked", "Revoked"),
    current = revoked ? path + "?show=revoked" : path)</div>
@if(list.rows().isEmpty())
  @template.ui.empty(title = revoked ? "No revocations" : "No enrolled certificates",
      text = "Certificates of the configured CAs work without being listed here. You can revoke them by name.")
@elseif(revoked)
  @template.ui.table(columns = Columns.of("Operator", "Certificates", "Revoked by", "Revoked"), content = @`
    @for(CertificateApi.RevocationEntry row : revocations.rows())
      <tr>
        <th scope="row">${row.name()}</th>
        <td data-label="Certificates">${row.serial().isEmpty() ? "all until then" : "serial number " + Format.shortened(row.serial())}</td>
        <td data-label="Revoked by">${Format.operator(row.revokedBy())}</td>
        <td>@template.ui.time(frame = frame, at = row.revokedAt())</td>
      </tr>
    @endfor
  `)
@else
  @template.ui.table(columns = Columns.of("Operator", "Roles", "Expires", "Enrolled by").wideOnly("Serial number").actions(), content = @`
    @for(CertificateApi.EnrolledEntry row : enrolled.rows())
      !{String name = row.name();}
      !{String serial = row.serial();}
      <tr>
        <th scope="row">${name} @if(row.state() == CertificateApi.CertificateState.EXPIRED)@template.ui.badge(text = "expired", tone = "warn")@endif</th>
        <td>${row.roles().isEmpty() ? "no roles" : Format.joined(row.roles())}</td>
        <td data-label="Expires">@template.ui.time(frame = frame, at = row.expires(), style = "date")</td>
        <td data-label="Enrolled by">${Format.operator(row.createdBy())}</td>
        <td class="wide-only">@template.ui.code(value = serial, what = "serial number", shown = Format.shortened(serial))</td>
        <td class="do">@template.ui.menu(about = "the certificate of " + name, content = @`
          @if(may)
            @template.ui.confirm(frame = frame, label = "Revoke", about = "this certificate of " + name, action = path + "/revoke",
                loss = "It and its renewals and predecessors stop working on all nodes, and the sign-ins of " + name + " end. This cannot be undone.",
                cli = "craton-admin operator certificate revoke NAME --serial " + serial, fields = Map.of("name", name, "serial", serial))
          @endif
        `)</td>
      </tr>
    @endfor
  `)
@endif
@template.ui.pager(list = list)
`)
