@import com.fasterxml.jackson.databind.JsonNode
@import io.craton.hsm.ops.console.page.Format
@import io.craton.hsm.ops.console.page.Frame
@import java.util.Map
@param Frame frame
@param JsonNode nodes
!{boolean running = nodes.isEmpty() || nodes.findValuesAsText("state").contains("running");}
<dl class="facts" hx-get="${running ? "/audit/integrity?follow=true" : null}" hx-trigger="${running ? "every 2s" : null}" hx-swap="outerHTML">
  @for(JsonNode node : nodes)
    !{String state = node.path("state").asText();}
    @template.ui.fact(name = node.path("node").asText(), content = @`
      @template.ui.badge(text = Format.words(state), tone = Map.of("passed", "good", "failed", "bad", "incomplete", "warn", "unknown", "warn").getOrDefault(state, ""))
      ${node.path("words").asText()}
      @for(JsonNode finding : node.path("findings"))<p>${finding.asText()}</p>@endfor
      @if(node.has("started"))<span class="sub">Started @template.ui.time(frame = frame, at = node.path("started").asText())</span>@endif
    `)
  @endfor
</dl>
