@import io.craton.hsm.ops.api.cluster.ClusterView
@import io.craton.hsm.ops.api.operator.CertificateApi
@import io.craton.hsm.ops.console.page.Columns
@import io.craton.hsm.ops.console.page.Format
@import io.craton.hsm.ops.console.page.Frame
@param Frame frame
@param ClusterView cluster
@param CertificateApi.ClientCertificates clients
@template.layout(frame = frame, lead = "The certificates that the reachable nodes present.", content = @`
@template.node-tabs(current = "/nodes/certificates")
@template.ui.table(label = "Certificates",
    columns = Columns.of("Certificate").wideOnly("Subject").and("Expires", "Time left").wideOnly("SHA-256 fingerprint"), content = @`
  @for(ClusterView.Node node : cluster.nodes())
    @for(ClusterView.Certificate certificate : node.certificates())
      !{String name = node.name() + ", " + certificate.use();}
      <tr>
        <th scope="row">${name}
          @if(certificate.refused() != null)
            @template.ui.badge(text = "new files rejected", tone = "warn")
            <span class="sub">${certificate.refused().reason()}</span>
          @endif
        </th>
        <td class="wide-only details">${certificate.subject()}</td>
        <td data-label="Expires">@template.ui.time(frame = frame, at = certificate.notAfter())</td>
        <td data-label="Time left">${Format.until(certificate.notAfter())}</td>
        <td class="wide-only">@template.ui.code(value = certificate.fingerprint(), shown = Format.shortened(certificate.fingerprint()),
            what = "the fingerprint of " + name)</td>
      </tr>
    @endfor
  @endfor
`)
<details>
  <summary>Renew certificates</summary>
  <ol class="checklist">
    @template.ui.step(title = "Replace the keys of the nodes",
        text = "Nodes renew their certificates by themselves. After a theft, run this on the machine that has the key of the CA.",
        content = @`@template.ui.code(value = "sudo craton-hsm certificate renew --all", what = "the command that renews the nodes' certificates")`)
    @template.ui.step(title = "Apply the changes on the other machines",
        text = "Nodes load new files without a restart. This page then shows the new dates, or why the files were rejected.")
  </ol>
  @template.ui.guide(page = "docs/operate/cluster.md#renewing-certificates", about = "renewing certificates")
  <p>Renew your own certificate on the machine that has its private key:</p>
  @template.ui.cli(command = "craton-admin operator certificate renew")
</details>
<h2 id="clients">Operators and applications</h2>
<p class="muted small">The 100 that expire first. A certificate of a CA is listed once it has been used. For all, run
  <code>craton-admin cluster certificates --clients</code>.</p>
@template.ui.table(labelledBy = "clients", columns = Columns.of("Holder", "State", "Expires").wideOnly("Serial number"), content = @`
  @for(CertificateApi.ClientCertificate client : clients.certificates().stream().limit(100).toList())
    <tr>
      <th scope="row">${client.name()}, ${client.type()}</th>
      <td data-label="State">${client.state().text()}</td>
      <td data-label="Expires">@template.ui.time(frame = frame, at = client.expires())</td>
      <td class="wide-only details">${Format.shortened(client.serial())}</td>
    </tr>
  @endfor
`)
`)
