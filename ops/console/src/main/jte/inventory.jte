@import io.craton.hsm.ops.api.inventory.InventoryPage
@import io.craton.hsm.ops.api.inventory.InventorySummary
@import io.craton.hsm.ops.console.page.Frame
@import io.craton.hsm.ops.console.page.Listing
@import java.net.URLEncoder
@import java.nio.charset.StandardCharsets
@import java.util.List
@import java.util.Objects
@param Frame frame
@param InventoryPage report
@param String policy
@param String slot
@param Listing<InventoryPage.InventoryKey> list
!{String base = "/inventory?" + (policy.isEmpty() ? "" : "policy=" + policy + "&") + (slot.isEmpty() ? "" : "slot=" + slot + "&");}
!{InventorySummary summary = InventorySummary.of(report);}
!{List<InventoryPage.InventoryCheck> broken = summary.broken();}
!{List<String> gaps = summary.gaps();}
@template.layout(frame = frame, lead = "The keys of all tokens, checked against policies.", actions = @`
<a class="button quiet" href="${base}format=json" download>Download JSON</a>
<a class="button quiet" href="${base}format=cbom" download>Download CBOM</a>
`, content = @`
@template.ui.filters(action = list.path(), active = !policy.isEmpty() || !slot.isEmpty() || !list.value("finding").isEmpty(), content = @`
@template.ui.select(label = "Policy", name = "policy", value = policy, options = List.of("", "All but CNSA 2.0", "nist", "NIST transitions", "post-quantum", "Post-quantum readiness", "cnsa-2", "CNSA 2.0", "age", "Key age", "unused", "Unused keys"))
@if(report.next() != null || !slot.isEmpty())
@template.ui.field(label = "Slot", name = "slot", value = slot, pattern = "[0-9]{1,3}")
@endif
`)
@if(!gaps.isEmpty())
<p>@template.ui.badge(text = "Incomplete", tone = "warn") ${String.join(" ", gaps.subList(0, Math.min(2, gaps.size())))}@if(gaps.size() > 2) The command line lists ${gaps.size() - 2} more.@endif</p>
@endif
<h2>Findings</h2>
@if(broken.isEmpty())
<p class="muted">No checked key has a finding.</p>
@else
<table class="stack">
<thead><tr><th scope="col">Finding</th><th scope="col" class="num">Keys</th><th scope="col">Severity</th><th scope="col">Allowed until</th><th scope="col" class="wide-only">Source</th></tr></thead>
<tbody>
@for(InventoryPage.InventoryCheck rule : broken)
!{boolean isViolation = rule.severity().equals("violation");}
<tr>
<th scope="row"><a href="${base}finding=${rule.rule()}">${rule.rule()}</a><span class="sub">${rule.description()}</span></th>
<td data-label="Keys" class="num">${summary.count(rule)}</td>
<td data-label="Severity">@template.ui.badge(text = isViolation ? "Violation" : "Warning", tone = isViolation ? "bad" : "warn")</td>
<td data-label="Allowed until">${Objects.toString(rule.lastDay(), "no date")}</td>
<td class="wide-only">${rule.source()}</td>
</tr>
@endfor
</tbody>
</table>
@endif
<h2>${list.value("finding").isEmpty() ? "Keys" : "Keys with this finding"}</h2>
@if(list.rows().isEmpty())
@template.ui.empty(title = "No keys")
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
@for(InventoryPage.InventoryKey key : list.rows())
<tr>
<th scope="row">@if(frame.may(Frame.Section.OBJECTS))<a href="/slots/${key.slot()}/keys?label=${URLEncoder.encode(key.label(), StandardCharsets.UTF_8)}">${key.title()}</a>@else${key.title()}@endif@template.key-extractable(how = key.extractable())<span class="sub">Token ${key.token()}${key.device() == null ? "" : ", in device " + key.device()}</span></th>
<td data-label="Algorithm">${key.keyType() != null ? key.algorithm() : "needs a login"}</td>
<td data-label="State">${key.state()}</td>
<td data-label="Age in days" class="num">${Objects.toString(key.ageDays(), "unknown")}</td>
<td class="wide-only">@template.ui.time(frame = frame, at = Objects.toString(key.lastUsedAt(), ""))</td>
<td data-label="Findings">@if(key.findings().isEmpty())${key.keyType() != null ? "none" : "not checked"}@endif@for(String finding : key.findings())@template.ui.badge(text = finding) @endfor</td>
</tr>
@endfor
</tbody>
</table>
@template.ui.pager(list = list)
@endif
`)
