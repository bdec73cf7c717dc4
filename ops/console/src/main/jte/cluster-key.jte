@import com.fasterxml.jackson.databind.JsonNode
@import io.craton.hsm.ops.console.page.Frame
@param Frame frame
@param JsonNode protection
@template.layout(frame = frame, lead = "How each node stores the cluster key, which encrypts all its data.", content = @`
@template.nodeTabs(current = "/nodes/cluster-key")
@if(protection.path("nodes").valueStream().anyMatch(node -> node.path("sealed").asBoolean()))
  <div class="notice bad" role="status"><strong>A node is sealed</strong><p><a href="/unseal">Submit the passphrase or a share</a></p></div>
@endif
<dl class="facts">
  @template.ui.fact(name = "Protection", value = protection.path("method").asText())
  @if(protection.has("recovery"))
    @template.ui.fact(name = "Recovery", value = protection.path("recovery").asText())
  @endif
  @if(protection.has("shareSet"))
    @template.ui.fact(name = "Shares", value = protection.path("threshold").asText() + " of " + protection.path("shares").asText() + ", set " + protection.path("shareSet").asText())
  @endif
</dl>
<table class="stack" aria-label="Key files">
  <thead><tr><th scope="col">Node</th><th scope="col">Key file</th><th scope="col">State</th></tr></thead>
  <tbody>
    @for(JsonNode node : protection.path("nodes"))
      <tr>
        <th scope="row">${node.path("node").asText()}</th>
        <td data-label="Key file">${node.path("plainCopy").asBoolean() ? "plain text" : node.path("method").asText()}</td>
        <td data-label="State">
          @if(node.path("sealed").asBoolean())
            @template.ui.badge(text = "sealed", tone = "bad")
          @endif
          @if(node.has("problem"))
            @template.ui.badge(text = "switch failed", tone = "bad")
            <span class="sub">${node.path("problem").asText()}</span>
          @elseif(node.path("current").asBoolean())
            @template.ui.badge(text = "up to date", tone = "good")
          @else
            @template.ui.badge(text = "switch pending", tone = "warn")
          @endif
        </td>
      </tr>
    @endfor
  </tbody>
</table>
<p class="muted small">To change the protection, see <code>craton-admin cluster key protect --help</code>. Earlier copies of a key file stay valid until the cluster key is replaced.</p>
`)
