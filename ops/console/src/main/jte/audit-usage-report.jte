@import io.craton.hsm.core.Printable
@import io.craton.hsm.formats.query.KeyUsageDocument
@import io.craton.hsm.ops.console.FoundRecords
@import io.craton.hsm.ops.console.page.Columns
@import io.craton.hsm.ops.console.page.Format
@import io.craton.hsm.ops.console.page.Frame
@import io.craton.hsm.ops.console.page.ListUrls
@import io.craton.hsm.ops.console.page.Listing
@import java.util.Map
@param Frame frame
@param Map<String, String> query
@param KeyUsageDocument report
@param Listing<KeyUsageDocument.KeyUser> uses
@param String next
@if(!next.isEmpty())
  <div hx-get="${next}" hx-trigger="load" hx-swap="outerHTML" role="status">
    @template.ui.empty(title = "Reading the audit logs: " + report.percent() + "%", text = "Large logs can take minutes. The result appears here.")
  </div>
@else
  <section>
    <h2>From @template.ui.time(frame = frame, at = report.since()) to @template.ui.time(frame = frame, at = report.until())</h2>
    @template.ui.gaps(gaps = FoundRecords.gaps(report.nodes()))
    @for(var warning : report.warnings())
      <p>@template.ui.badge(text = "warning", tone = "warn") <strong>${warning.words()}</strong></p>
    @endfor
    @if(report.truncated())
      <p>@template.ui.badge(text = "incomplete", tone = "warn") There are too many keys or users to list. Select a shorter period.</p>
    @endif
    @if(report.uses().isEmpty())
      @template.ui.empty(title = report.conclusive() ? "No use is on record for this period" : "The audit logs cannot tell whether this key was used",
          text = "")
    @else
      @template.ui.table(pages = uses, columns = Columns.of("Who", "Operation").numeric("Succeeded", "Refused").and("First", "Last", "From"), content = @`
        @for(KeyUsageDocument.KeyUser use : uses.rows())
          <tr>
            <th scope="row"><bdi>${Format.user(use.kind(), use.name())}</bdi>@if(use.kind().equals("operator")) @template.ui.badge(text = "operator")@endif</th>
            <td data-label="Operation">${use.operation()}</td>
            <td class="num" data-label="Succeeded">${Format.count(use.succeeded())}</td>
            <td class="num" data-label="Refused">${Format.count(use.refused())}</td>
            <td data-label="First">@template.ui.time(frame = frame, at = use.first())</td>
            <td data-label="Last">@template.ui.time(frame = frame, at = use.last())</td>
            <td data-label="From">${Printable.of(Format.joined(use.sources()))}${use.moreSources() ? " and others" : ""}</td>
          </tr>
        @endfor
      `)
    @endif
  </section>
  <section>
    @if(!report.keys().isEmpty())
      <h2>Objects in this report</h2>
      <p class="muted">A private key, its public key and its certificate are separate objects.</p>
      @template.ui.table(columns = Columns.of("Labels", "Token", "Handle", "Audit records"), content = @`
        @for(KeyUsageDocument.UsedKey key : report.keys().stream().limit(4).toList())
          <tr>
            <th scope="row">
              <bdi>${key.labels().isEmpty() ? "no label" : Printable.of(Format.joined(key.labels()))}</bdi>
                @if(key.destroyed()) @template.ui.badge(text = "destroyed")@endif
            </th>
            <td data-label="Token"><bdi>${Printable.of(key.token())}</bdi>@if(key.token().isEmpty())Slot ${key.slot()}@endif</td>
            <td data-label="Handle">${key.handle()}</td>
            <td>
              <a href="${ListUrls.with("/audit", Map.of("slot", Integer.toString(key.slot())), "object", key.handle())}">Show records<span class="unseen"> of
                handle ${key.handle()}</span></a>
            </td>
          </tr>
        @endfor
      `)
      @if(report.keys().size() > 4)
        <p class="muted">The command line lists all ${report.keys().size()} objects.</p>
      @endif
    @endif
    <p class="muted">
      @for(var node : report.nodes())
        @if(node.begins() != null)
          The log of ${node.node()} begins on ${frame.times().date(node.begins())}.
        @endif
      @endfor
      To check this report against the signed audit tree, an auditor adds <code>--verify</code> to the command.
    </p>
  </section>
@endif
