@import io.craton.hsm.ops.api.inventory.InventoryPage
@import io.craton.hsm.ops.console.key.InventoryRow
@import io.craton.hsm.ops.console.page.Format
@import io.craton.hsm.ops.console.page.Frame
@import io.craton.hsm.ops.console.page.InventoryTotals
@import io.craton.hsm.ops.console.page.ListUrls
@import io.craton.hsm.ops.console.page.Listing
@import java.util.List
@param Frame frame
@param InventoryPage report
@param InventoryTotals totals
@param boolean isPart
@param List<String> tokens
@param Listing<InventoryRow> list
!{String policy = totals.filter().getOrDefault("policy", "");}
!{String slot = totals.filter().getOrDefault("slot", "");}
@template.layout(frame = frame, lead = "The keys of all tokens, checked against policies.", actions = @`
<a class="button quiet" href="${totals.link("format", "json")}" download>Download JSON${isPart ? " (first part)" : ""}</a>
<a class="button quiet" href="${totals.link("format", "cbom")}" download>Download CBOM${isPart ? " (first part)" : ""}</a>
`, content = @`
@template.ui.filters(action = list.path(), active = !policy.isEmpty() || !slot.isEmpty() || !list.value("finding").isEmpty(), content = @`
@template.ui.select(label = "Policy", name = "policy", value = policy,
    options = List.of("", "All but CNSA 2.0", "nist", "NIST transitions", "post-quantum", "Post-quantum readiness", "cnsa-2", "CNSA 2.0", "age", "Key age",
        "unused", "Unused keys"))
@template.ui.select(label = "Token", name = "slot", value = slot, options = tokens)
`)
@template.inventory-findings(frame = frame, totals = totals, isPart = isPart)
<h2>${list.value("finding").isEmpty() ? "Keys" : "Keys with this finding"}</h2>
@if(list.rows().isEmpty())
@template.ui.empty(title = isPart ? "No keys in this part" : "No keys")
@else
<table class="stack">
<thead><tr>
@template.ui.th(list = list, column = "label", label = "Key")
@template.ui.th(list = list, column = "algorithm", label = "Algorithm")
@template.ui.th(list = list, column = "state", label = "State")
@template.ui.th(list = list, column = "age", label = "Age in days", style = "num")
@template.ui.th(list = list, column = "last-used", label = "Last used", style = "wide-only")
<th scope="col">Findings</th>
</tr></thead>
<tbody>
@for(InventoryRow row : list.rows())
!{InventoryPage.InventoryKey key = row.current();}
<tr>
<th scope="row">
  @template.key-link(frame = frame, slot = key.slot(), label = key.label(), text = key.title())
  @template.key-extractable(how = key.extractable())
  <span class="sub">Token ${key.token()}${key.device() == null ? "" : ", in device " + key.device()}</span>
  @if(row.versions().size() > 1)
    <details class="small"><summary>${row.versions().size()} versions</summary>
      <ul class="plain">
        @for(InventoryPage.InventoryKey version : row.versions().reversed())
          <li>Version ${version.version()}: ${version.algorithm()}, ${version.state()}@for(String finding : version.findings()), ${finding}@endfor</li>
        @endfor
      </ul>
    </details>
  @endif
</th>
<td data-label="Algorithm" class="whole">${key.keyType() != null ? key.algorithm() : "needs a login"}</td>
<td data-label="State">@template.key-availability(now = key.availability())</td>
<td data-label="Age in days" class="num">${Format.or(key.ageDays(), "unknown")}</td>
<td class="wide-only">@template.ui.time(frame = frame, at = row.lastUsedAt())</td>
<td data-label="Findings">
  @for(String finding : row.findings())
    @template.ui.badge(text = finding)
    @if(!key.findings().contains(finding))<span class="muted small">in another version</span>@endif
  @else
    ${key.keyType() != null ? "none" : "not checked"}
  @endfor
</td>
</tr>
@endfor
</tbody>
</table>
@template.ui.pager(list = list)
@endif
@template.ui.pager(previous = list.value("cursor").isEmpty() ? "" : ListUrls.of(list.path(), list.query(), ""), previousLabel = "First part",
    next = report.next() == null ? "" : ListUrls.of(list.path(), list.query(), report.next()), nextLabel = "Next part")
`)
