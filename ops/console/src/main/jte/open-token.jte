@import com.fasterxml.jackson.databind.JsonNode
@import io.craton.hsm.ops.console.page.Format
@import io.craton.hsm.ops.console.page.Frame
@import java.util.List
@import java.util.Map
@param Frame frame
@param List<JsonNode> slots
@param String key
@template.layout(frame = frame, lead = slots.isEmpty() ? "" : "Open a token to see its keys. Without the user PIN, you see only public keys and certificates.", content = @`
@if(slots.isEmpty())
  @template.ui.empty(title = "No tokens yet", text = "Keys are stored in tokens. Create a token first.", content = @`<a class="button" href="/slots">Go to tokens</a>`)
@else
  <table class="stack">
    <thead><tr><th scope="col">Token</th><th scope="col">Slot</th><th scope="col">Objects</th><th scope="col"><span class="unseen">Actions</span></th></tr></thead>
    <tbody>
    @for(JsonNode slot : slots)
      !{String label = slot.path("token").path("label").asText();}
      <tr>
        <th scope="row">${label}</th>
        <td data-label="Slot">${slot.path("slot").asText()}</td>
        <td data-label="Objects">${Format.count(slot.path("token").path("objects").asLong())}</td>
        <td class="do">
          @template.ui.dialog(frame = frame, label = "Open", about = "token " + label, action = "/slots/" + slot.path("slot").asText() + "/open", fields = Map.of("key", key), content = @`
            @template.ui.field(label = "User PIN", name = "pin", type = "password", hint = "Leave it empty to see public objects only. The token closes after ten minutes without use.")
          `)
        </td>
      </tr>
    @endfor
    </tbody>
  </table>
@endif
`)
