@import io.craton.hsm.core.Printable
@import io.craton.hsm.formats.record.AuditRecord
@import io.craton.hsm.ops.console.FoundRecords
@import io.craton.hsm.ops.console.page.Columns
@import io.craton.hsm.ops.console.page.Format
@import io.craton.hsm.ops.console.page.Frame
@import io.craton.hsm.ops.console.page.ListUrls
@import java.util.Map
@param Frame frame
@param FoundRecords found
@param Map<String, String> query
@param int size
@param boolean paged
@template.ui.gaps(gaps = found.gaps())
@if(found.records().isEmpty())
  @template.ui.empty(title = found.next().isEmpty() ? "No matching records" : "No matches in the records searched so far",
      text = found.next().isEmpty() ? "Labels and application names must match exactly." : "Select Older to continue the search.")
@else
  @template.ui.table(style = "stack dense",
      columns = Columns.of("Operation", "Time", "Who", "Key and token", "Result").wideOnly("Details").styled("unseen", "Record"), content = @`
    @for(AuditRecord record : found.records())
      <tr>
        <th scope="row">${Printable.of(record.operation())}</th>
        <td>@template.ui.time(frame = frame, at = record.time(), style = "second")</td>
        <td data-label="By">
          @if(record.actor().has("operator"))
            <bdi>${Format.operator(record.actorName())}</bdi> <span class="sub">operator</span>
          @else
            <bdi>${Printable.of(record.actorName())}</bdi>
          @endif
        </td>
        <td class="details" data-label="${record.keyLabel().isEmpty() && record.token().isEmpty() ? null : record.keyLabel().isEmpty() ? "Token" : "Key"}">
          @if(!record.keyLabel().isEmpty())
            !{String usage = ListUrls.with("/audit/usage", Map.of("slot", Integer.toString(record.slot())), "label", record.keyLabel());}
            <a href="${usage}"><bdi>${Printable.of(record.keyLabel())}</bdi></a>
          @endif
          <span class="sub${record.keyLabel().isEmpty() ? "" : " wide-only"}"><bdi>${Printable.of(record.token())}</bdi></span>
        </td>
        <td>@template.ui.badge(text = record.result(), tone = record.succeeded() ? "good" : "warn")</td>
        <td class="details wide-only muted">${FoundRecords.details(record)}</td>
        <td class="do">@template.ui.menu(about = "record " + record.sequence() + " of " + record.node(), content = @`
          <p>Record ${record.sequence()} of node ${record.node()}</p>
          @template.ui.text(value = FoundRecords.whole(record), what = "the record")
        `)</td>
      </tr>
    @endfor
  `)
@endif
@template.ui.pager(path = "/audit", query = query, size = size, previous = paged ? ListUrls.of("/audit", query, "") : "", previousLabel = "Newest",
    next = found.next().isEmpty() ? "" : ListUrls.of("/audit", query, found.next()), nextLabel = "Older")
