@import com.fasterxml.jackson.databind.JsonNode
@import io.craton.hsm.ops.console.page.Format
@import io.craton.hsm.ops.console.page.Frame
@param Frame frame
@param JsonNode cluster
@param JsonNode clients
@template.layout(frame = frame, lead = "The certificates that the reachable nodes present.", content = @`
@template.nodeTabs(current = "/nodes/certificates")
<table class="stack" aria-label="Certificates">
  <thead><tr><th scope="col">Certificate</th><th scope="col" class="wide-only">Subject</th><th scope="col">Expires</th><th scope="col">Time left</th><th scope="col" class="wide-only">SHA-256 fingerprint</th></tr></thead>
  <tbody>
    @for(JsonNode node : cluster.path("nodes"))
      @for(JsonNode certificate : node.path("certificates"))
        !{String name = node.path("name").asText() + ", " + certificate.path("use").asText();}
        <tr>
          <th scope="row">${name}
            @if(certificate.has("refused"))
              @template.ui.badge(text = "new files rejected", tone = "warn")
              <span class="sub">${certificate.path("refused").path("reason").asText()}</span>
            @endif
          </th>
          <td class="wide-only details">${certificate.path("subject").asText()}</td>
          <td data-label="Expires">@template.ui.time(frame = frame, at = certificate.path("notAfter").asText())</td>
          <td data-label="Time left">${Format.until(certificate.path("notAfter").asText())}</td>
          <td class="wide-only">@template.ui.code(value = certificate.path("fingerprint").asText(), shown = Format.shortened(certificate.path("fingerprint").asText()), what = "the fingerprint of " + name)</td>
        </tr>
      @endfor
    @endfor
  </tbody>
</table>
<details>
  <summary>Renew certificates</summary>
  <ol class="checklist">
    @template.ui.step(title = "Renew those of the nodes", text = "Once a year, in a shell on the machine that has the key of the CA.", content = @`@template.ui.code(value = "sudo craton-hsm certificate renew --all", what = "the command that renews the nodes' certificates")`)
    @template.ui.step(title = "Apply the changes on the other machines", text = "Nodes load new files without a restart. This page then shows the new dates, or why the files were rejected.")
  </ol>
  @template.ui.guide(page = "docs/operate/cluster.md#renewing-certificates", about = "renewing certificates")
  <p>Renew your own certificate on the machine that has its private key:</p>
  @template.ui.cli(command = "craton-admin operator certificate renew")
</details>
<h2 id="clients">Operators and applications</h2>
<p class="muted small">The 100 that expire first. A certificate of a CA is listed once it has been used. For all, run <code>craton-admin cluster certificates --clients</code>.</p>
<table class="stack" aria-labelledby="clients">
  <thead><tr><th scope="col">Holder</th><th scope="col">State</th><th scope="col">Expires</th><th scope="col" class="wide-only">Serial number</th></tr></thead>
  <tbody>
    @for(JsonNode client : clients.path("certificates").valueStream().limit(100).toList())
      <tr>
        <th scope="row">${client.path("name").asText()}, ${client.path("type").asText()}</th>
        <td data-label="State">${client.path("state").asText()}</td>
        <td data-label="Expires">@template.ui.time(frame = frame, at = client.path("expires").asText())</td>
        <td class="wide-only details">${Format.shortened(client.path("serial").asText())}</td>
      </tr>
    @endfor
  </tbody>
</table>
`)
