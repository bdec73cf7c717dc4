@import com.fasterxml.jackson.databind.JsonNode
@import io.craton.hsm.ops.console.Format
@import io.craton.hsm.ops.console.Frame
@param Frame frame
@param JsonNode cluster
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
`)
