@import io.craton.hsm.core.Printable
@import io.craton.hsm.formats.record.AuditRecord
@import io.craton.hsm.ops.console.FoundRecords
@import io.craton.hsm.ops.console.page.Frame
@import io.craton.hsm.ops.console.page.Query
@import java.util.Map
@param Frame frame
@param FoundRecords found
@param Map<String, String> query
@param boolean paged
@template.audit-gaps(gaps = found.gaps())
@if(found.records().isEmpty())
  @template.ui.empty(title = found.next().isEmpty() ? "No matching records" : "No matches in the records searched so far", text = found.next().isEmpty() ? "Labels and application names must match exactly." : "Select Older to continue the search.")
@else
  <table class="stack">
    <thead><tr><th scope="col">Operation</th><th scope="col">Time</th><th scope="col">Who</th><th scope="col">Key</th><th scope="col">Result</th><th scope="col" class="wide-only">Details</th></tr></thead>
    <tbody>
      @for(AuditRecord record : found.records())
        <tr>
          <th scope="row">${Printable.of(record.operation())}</th>
          <td>@template.ui.time(frame = frame, at = record.time().toString(), style = "second") <span class="sub wide-only">${record.node()}, record ${record.sequence()}</span></td>
          <td data-label="By"><bdi title="${record.actor().path("application").textValue()}">${Printable.of(record.actorName())}</bdi> <span class="sub">${record.source().equals(record.actorName()) ? "" : Printable.of(record.source())}</span></td>
          <td class="details" data-label="${record.keyLabel().isEmpty() && record.token().isEmpty() ? null : record.keyLabel().isEmpty() ? "Token" : "Key"}">
            @if(!record.keyLabel().isEmpty())
              <a href="${Query.with("/audit/usage", Map.of("slot", Integer.toString(record.slot())), "label", record.keyLabel())}"><bdi>${Printable.of(record.keyLabel())}</bdi></a>
            @endif
            <span class="sub"><bdi>${Printable.of(record.token())}</bdi></span>
          </td>
          <td>@template.ui.badge(text = record.result(), tone = record.succeeded() ? "good" : "warn")</td>
          <td class="details wide-only" data-label="Details" title="${FoundRecords.details(record)}">${FoundRecords.shortDetails(record)}</td>
        </tr>
      @endfor
    </tbody>
  </table>
@endif
@template.ui.pager(previous = paged ? Query.of("/audit", query, "") : "", previousLabel = "Newest", next = found.next().isEmpty() ? "" : Query.of("/audit", query, found.next()), nextLabel = "Older")
