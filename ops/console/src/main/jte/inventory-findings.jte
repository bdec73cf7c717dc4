@import io.craton.hsm.ops.api.inventory.InventoryPage
@import io.craton.hsm.ops.api.inventory.InventorySummary
@import io.craton.hsm.ops.console.page.Columns
@import io.craton.hsm.ops.console.page.Format
@import io.craton.hsm.ops.console.page.Frame
@import io.craton.hsm.ops.console.page.InventoryTotals
@import java.util.List
@param Frame frame
@param InventoryTotals totals
@param boolean isPart = true
@param boolean continues = false
!{InventorySummary summary = totals.summary();}
!{List<InventoryPage.InventoryCheck> broken = summary.broken();}
!{List<String> gaps = summary.gaps();}
<div hx-target="this" hx-swap="outerHTML">
@if(!continues && !gaps.isEmpty())
<p>@template.ui.badge(text = "Incomplete", tone = "warn") ${String.join(" ", gaps.subList(0, Math.min(2, gaps.size())))}@if(gaps.size() > 2) The command line
  lists ${gaps.size() - 2} more.@endif</p>
@endif
<h2>Findings</h2>
@if(continues)
<p role="status" hx-get="${totals.link("check", "next")}" hx-trigger="load">Checked ${Format.count(summary.keys())} keys so far...</p>
@elseif(isPart)
<p>
@if(totals.next().isEmpty())Checked ${Format.count(summary.keys())} keys: @template.ui.time(frame = frame, at = totals.checkedAt())@endif
<button type="button" class="quiet" hx-get="${totals.link("check", "start")}" hx-disabled-elt="this">Check all keys</button>
</p>
@endif
@if(broken.isEmpty())
<p class="muted">${totals.checkedAt() == null ? "Not checked yet." : "No checked key has a finding."}</p>
@else
@template.ui.table(columns = Columns.of("Finding").numeric("Key versions").and("Severity", "Allowed until").wideOnly("Source"), content = @`
  @for(InventoryPage.InventoryCheck rule : broken)
  !{boolean isViolation = rule.severity().equals("violation");}
  <tr>
  <th scope="row"><a href="${totals.linkTo(rule.rule())}">${rule.rule()}</a><span class="sub">${rule.description()}</span></th>
  <td data-label="Key versions" class="num">${summary.count(rule)}</td>
  <td data-label="Severity">@template.ui.badge(text = isViolation ? "Violation" : "Warning", tone = isViolation ? "bad" : "warn")</td>
  <td data-label="Allowed until">${Format.or(rule.lastDay(), "no date")}</td>
  <td class="wide-only">${rule.source()}</td>
  </tr>
  @endfor
`)
@endif
</div>
