@import com.fasterxml.jackson.databind.JsonNode
@import io.craton.hsm.core.Printable
@import io.craton.hsm.ops.console.page.Format
@import io.craton.hsm.ops.console.FoundRecords
@import io.craton.hsm.ops.console.page.Frame
@import io.craton.hsm.ops.console.page.Listing
@import io.craton.hsm.ops.console.page.Query
@import java.util.Map
@param Frame frame
@param Map<String, String> query
@param JsonNode report
@param Listing<JsonNode> uses
@param String next
@if(!next.isEmpty())
  <div hx-get="${next}" hx-trigger="load" hx-swap="outerHTML" role="status">
    @template.ui.empty(title = "Reading the audit logs: " + report.path("percent").asInt() + "%", text = "Large logs can take minutes. The result appears here.")
  </div>
@else
  <section>
    <h2>From @template.ui.time(frame = frame, at = report.path("since").asText()) to @template.ui.time(frame = frame, at = report.path("until").asText())</h2>
    @template.audit-gaps(gaps = FoundRecords.gaps(report))
    @for(JsonNode warning : report.path("warnings"))
      <p>@template.ui.badge(text = "warning", tone = "warn") <strong>${warning.path("words").asText()}</strong></p>
    @endfor
    @if(report.path("truncated").asBoolean())
      <p>@template.ui.badge(text = "incomplete", tone = "warn") There are too many keys or users to list. Select a shorter period.</p>
    @endif
    @if(report.path("uses").isEmpty())
      @template.ui.empty(title = report.path("conclusive").asBoolean() ? "No use is on record for this period" : "The audit logs cannot tell whether this key was used", text = "")
    @else
      <table class="stack">
        <thead><tr><th scope="col">Who</th><th scope="col">Operation</th><th scope="col" class="num">Succeeded</th><th scope="col" class="num">Refused</th><th scope="col">First</th><th scope="col">Last</th><th scope="col">From</th></tr></thead>
        <tbody>
          @for(JsonNode use : uses.rows())
            <tr>
              <th scope="row"><bdi>${use.path("kind").asText().equals("operator") ? Format.operator(use.path("name").asText()) : Printable.of(use.path("name").asText())}</bdi>@if(use.path("kind").asText().equals("operator")) @template.ui.badge(text = "operator")@endif</th>
              <td data-label="Operation">${use.path("operation").asText()}</td>
              <td class="num" data-label="Succeeded">${Format.count(use.path("succeeded").asLong())}</td>
              <td class="num" data-label="Refused">${Format.count(use.path("refused").asLong())}</td>
              <td data-label="First">@template.ui.time(frame = frame, at = use.path("first").asText())</td>
              <td data-label="Last">@template.ui.time(frame = frame, at = use.path("last").asText())</td>
              <td data-label="From">${Printable.of(Format.joined(use.path("sources")))}${use.path("moreSources").asBoolean() ? " and others" : ""}</td>
            </tr>
          @endfor
        </tbody>
      </table>
      @template.ui.pager(list = uses)
    @endif
  </section>
  <section>
    @if(!report.path("keys").isEmpty())
      <h2>Keys in this report</h2>
      <table class="stack">
        <thead><tr><th scope="col">Labels</th><th scope="col">Token</th><th scope="col">Handle</th><th scope="col">Audit records</th></tr></thead>
        <tbody>
          @for(JsonNode key : report.path("keys").valueStream().limit(4).toList())
            <tr>
              <th scope="row"><bdi>${key.path("labels").isEmpty() ? "no label" : Printable.of(Format.joined(key.path("labels")))}</bdi>@if(key.path("destroyed").asBoolean()) @template.ui.badge(text = "destroyed")@endif</th>
              <td data-label="Token"><bdi>${Printable.of(key.path("token").asText())}</bdi>@if(key.path("token").asText().isEmpty())Slot ${key.path("slot").asText()}@endif</td>
              <td data-label="Handle">${key.path("handle").asText()}</td>
              <td><a href="${Query.with("/audit", Map.of("slot", key.path("slot").asText()), "object", key.path("handle").asText())}">Show records<span class="unseen"> of handle ${key.path("handle").asText()}</span></a></td>
            </tr>
          @endfor
        </tbody>
      </table>
      @if(report.path("keys").size() > 4)
        <p class="muted">The command line lists all ${report.path("keys").size()} keys.</p>
      @endif
    @endif
    <p class="muted">
      @for(JsonNode node : report.path("nodes"))
        @if(node.has("begins"))
          The log of ${node.path("node").asText()} begins on ${frame.times().date(node.path("begins").asText())}.
        @endif
      @endfor
      To check this report against the signed audit tree, an auditor adds <code>--verify</code> to the command.
    </p>
  </section>
@endif
