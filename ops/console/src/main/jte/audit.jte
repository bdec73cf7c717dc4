@import io.craton.hsm.ops.api.audit.AuditApi
@import io.craton.hsm.ops.console.FoundRecords
@import io.craton.hsm.ops.console.page.Frame
@import io.craton.hsm.ops.console.page.ListUrls
@import java.util.List
@import java.util.Map
@import java.util.Optional
@param Frame frame
@param FoundRecords found
@param Map<String, String> query
@param int size
@param boolean paged
@param boolean follows
@param Optional<AuditApi.TreeStatus> tree
!{List<String> modified = tree.stream().flatMap(it -> it.logs().stream()).filter(log -> log.broken() != null).map(AuditApi.LogStatus::node).toList();}
@template.layout(frame = frame, actions = @`
  @if(follows)
    <a class="button quiet" href="${ListUrls.of("/audit", query, "")}">Stop following</a>
  @else
    <a class="button quiet" href="${ListUrls.with("/audit", query, "follow", "yes")}">Follow</a>
  @endif
  @template.ui.menu(about = "the newest 10 000 matching records", label = "Export", content = @`
    <a href="${ListUrls.with("/audit/export", query, "format", "csv")}">CSV, for spreadsheets</a>
    <a href="${ListUrls.with("/audit/export", query, "format", "jsonl")}">JSON Lines, the original records</a>
    <a href="${ListUrls.with("/audit/export", query, "format", "cef")}">CEF</a>
    <a href="${ListUrls.with("/audit/export", query, "format", "ocsf")}">OCSF</a>
  `)
`, content = @`
@template.audit-tabs(current = "/audit")
!{String changes = query.getOrDefault("changes", "").equals("true") ? "true" : "";}
<div class="heading">
@template.ui.tabs(label = "Kinds of records", style = "segments", current = ListUrls.with("/audit", query, "changes", changes),
    tabs = List.of(ListUrls.with("/audit", query, "changes", ""), "All records", ListUrls.with("/audit", query, "changes", "true"), "Changes only"))
<p>
  @if(tree.isEmpty())
    @template.ui.badge(text = "integrity unknown", tone = "warn") The audit tree cannot be read, for example because there is no quorum.
  @elseif(modified.isEmpty())
    @template.ui.badge(text = "intact", tone = "good") <span class="muted">The cluster has detected no change to any log.</span>
  @else
    @template.ui.badge(text = "modified", tone = "bad") Do not rely on the records of ${String.join(", ", modified)}.
    <a href="/audit/integrity">Show details</a>
  @endif
</p>
</div>
@template.ui.filters(action = "/audit", active = !query.isEmpty(), content = @`
  @template.ui.field(label = "Key label", name = "key", type = "search", value = query.getOrDefault("key", ""))
  @template.ui.field(label = "Application", name = "application", type = "search", value = query.getOrDefault("application", ""))
  @template.ui.field(label = "Operator", name = "operator", type = "search", value = query.getOrDefault("operator", ""))
  @template.ui.field(label = "Token", name = "token", type = "search", value = query.getOrDefault("token", ""))
  @template.ui.field(label = "Operation", name = "operation", type = "search", placeholder = "Sign", value = query.getOrDefault("operation", ""))
  @template.ui.select(label = "Result", name = "result", options = List.of("", "Any", "success", "Success", "refused", "Refused", "PIN_INCORRECT", "Wrong PIN"),
      value = query.getOrDefault("result", ""))
  @template.ui.field(label = "Node", name = "node", type = "search", value = query.getOrDefault("node", ""))
  @template.ui.field(label = "From", name = "since", type = "datetime-local", value = query.getOrDefault("since", ""))
  @template.ui.field(label = "Before", name = "until", type = "datetime-local", value = query.getOrDefault("until", ""))
  <input type="hidden" name="changes" value="${changes}">
  @if(query.containsKey("object"))
    @template.ui.field(label = "Slot", name = "slot", type = "search", value = query.getOrDefault("slot", ""))
    @template.ui.field(label = "Object handle", name = "object", type = "search", value = query.get("object"))
  @endif
`)
@if(!follows && !paged && !found.records().isEmpty())
  <div class="chart low" hx-get="${ListUrls.of("/audit/histogram", query, "")}" hx-trigger="load" hx-swap="outerHTML" hx-select=".chart">
    <p class="muted">Counting…</p>
  </div>
@endif
<section hx-get="${follows ? ListUrls.with("/audit", query, "follow", "yes") : null}" hx-trigger="${follows ? "every 5s" : null}">
  @template.audit-records(frame = frame, found = found, query = query, size = size, paged = paged)
</section>
`)
