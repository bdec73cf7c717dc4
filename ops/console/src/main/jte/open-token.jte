@import com.fasterxml.jackson.databind.JsonNode
@import io.craton.hsm.ops.console.page.Format
@import io.craton.hsm.ops.console.page.Frame
@import java.util.List
@import java.util.Map
@param Frame frame
@param List<JsonNode> slots
@param String key
@template.layout(frame = frame, lead = slots.isEmpty() ? "" : "Choose a token. An attended token needs its user PIN, or shows only public keys and certificates.", content = @`
@if(slots.isEmpty())
  @template.ui.empty(title = "No tokens yet", text = "Keys are stored in tokens. Create a token first.", content = @`<a class="button" href="/slots">Go to tokens</a>`)
@else
  <table class="stack">
    <thead><tr><th scope="col">Token</th><th scope="col">Mode</th><th scope="col">Objects</th><th scope="col"><span class="unseen">Actions</span></th></tr></thead>
    <tbody>
    @for(JsonNode slot : slots)
      !{String label = slot.path("token").path("label").asText();}
      !{boolean isUnattended = slot.path("token").path("unattended").asBoolean();}
      <tr>
        <th scope="row">${label}</th>
        <td data-label="Mode">${isUnattended ? "Unattended" : "Attended"}</td>
        <td data-label="Objects">${Format.count(slot.path("token").path("objects").asLong())}</td>
        <td class="do">
          @if(isUnattended)
            <a class="button" href="/slots/${slot.path("slot").asText()}/keys">Open<span class="unseen"> token ${label}</span></a>
          @else
            @template.ui.dialog(frame = frame, label = "Open", about = "token " + label, action = "/slots/" + slot.path("slot").asText() + "/open", fields = Map.of("key", key), content = @`
              @template.ui.field(label = "User PIN", name = "pin", type = "password", hint = "Leave it empty to see public objects only. The token closes after ten minutes without use.")
            `)
          @endif
        </td>
      </tr>
    @endfor
    </tbody>
  </table>
@endif
`)
