@import io.craton.hsm.formats.query.KeyUsageDocument
@import io.craton.hsm.ops.console.page.Frame
@import io.craton.hsm.ops.console.page.Listing
@import java.util.List
@import java.util.Map
@param Frame frame
@param Map<String, String> query
@param KeyUsageDocument report = null
@param Listing<KeyUsageDocument.KeyUser> uses = null
@param String next = ""
@template.layout(frame = frame, content = @`
@template.audit-tabs(current = "/audit/usage")
<form class="filters" role="search" method="get" action="/audit/usage">
  @if(query.containsKey("handle"))
    <input type="hidden" name="handle" value="${query.get("handle")}">
  @else
    @template.ui.field(label = "Key label", name = "label", type = "search", required = true, value = query.getOrDefault("label", ""))
    @if(!query.containsKey("slot"))
      @template.ui.field(label = "Token", name = "token", type = "search", placeholder = "Any", value = query.getOrDefault("token", ""))
    @endif
  @endif
  @template.ui.select(label = "Period", name = "period",
      options = List.of("1d", "Last 24 hours", "7d", "Last 7 days", "30d", "Last 30 days", "this-month", "This month", "last-month", "Last month",
          "90d", "Last 90 days", "365d", "Last 365 days"), value = query.get("period"))
  @if(query.containsKey("slot"))
    <input type="hidden" name="slot" value="${query.get("slot")}">
  @endif
  <div class="row">
    <button type="submit">Show users</button>
    <button type="button" class="quiet unfold" data-unfold aria-expanded="false">More filters</button>
    @if(query.containsKey("slot"))
      <a class="button quiet" href="/audit/usage">Another key</a>
    @endif
  </div>
</form>
@if(report == null)
  @template.ui.empty(title = "Enter the label of a key", text = "The answer comes from the audit logs of all nodes. It includes renamed and destroyed keys.")
@else
  @template.audit-usage-report(frame = frame, query = query, report = report, uses = uses, next = next)
@endif
`)
