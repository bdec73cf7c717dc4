@import io.craton.hsm.ops.api.token.SlotView
@import io.craton.hsm.ops.console.page.Columns
@import io.craton.hsm.ops.console.page.Format
@import io.craton.hsm.ops.console.page.Frame
@import java.util.List
@import java.util.Map
@param Frame frame
@param List<SlotView> slots
@param String key
@template.layout(frame = frame,
    lead = slots.isEmpty() ? "" : "Choose a token. An attended token needs its user PIN, or shows only public keys and certificates.", content = @`
@if(slots.isEmpty())
  @template.ui.empty(title = "No tokens yet", text = "Keys are stored in tokens. Create a token first.",
      content = @`<a class="button" href="/slots">Go to tokens</a>`)
@else
  @template.ui.table(columns = Columns.of("Token", "Mode", "Objects").actions(), content = @`
    @for(SlotView slot : slots)
      !{String label = slot.label();}
      !{boolean isUnattended = slot.isUnattended();}
      <tr>
        <th scope="row">${label}</th>
        <td data-label="Mode">${isUnattended ? "Unattended" : "Attended"}</td>
        <td data-label="Objects">${Format.count(slot.token().objects())}</td>
        <td class="do">
          @if(isUnattended)
            <a class="button" href="/slots/${slot.slot()}/keys">Open<span class="unseen"> token ${label}</span></a>
          @else
            @template.ui.dialog(frame = frame, label = "Open", about = "token " + label, action = "/slots/" + slot.slot() + "/open",
                fields = Map.of("key", key), content = @`
              @template.ui.field(label = "User PIN", name = "pin", type = "password",
                  hint = "Leave it empty to see public objects only. The token closes after ten minutes without use.")
            `)
          @endif
        </td>
      </tr>
    @endfor
  `)
@endif
`)
