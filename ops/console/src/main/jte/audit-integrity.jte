@import com.fasterxml.jackson.databind.JsonNode
@import io.craton.hsm.ops.console.page.Format
@import io.craton.hsm.ops.console.page.Frame
@param Frame frame
@param JsonNode tree
@template.layout(frame = frame, content = @`
@template.audit-tabs(current = "/audit/integrity")
<p>Each node anchors its new records in a tree that all nodes sign. After that, a change to these records can be detected. The tree has ${Format.count(tree.path("size").asLong())} anchors, and the latest checkpoint covers ${Format.checkpointSize(tree.path("checkpoint").asText())} of them.</p>
<table class="stack">
  <thead><tr><th scope="col">Node</th><th scope="col">Log</th><th scope="col" class="num">Last anchored record</th><th scope="col">Anchored</th><th scope="col">Checkpoint signed</th></tr></thead>
  <tbody>
    @for(JsonNode log : tree.path("logs"))
      <tr>
        <th scope="row">${log.path("node").asText()}</th>
        <td data-label="Log">
          @if(log.hasNonNull("broken"))
            <span class="pill bad">modified</span> The node ${log.path("broken").asText()}.
          @else
            <span class="pill good">intact</span>
          @endif
        </td>
        <td class="num" data-label="Last anchored record">${Format.count(log.path("anchored").asLong())}</td>
        <td data-label="Anchored">@template.ui.time(frame = frame, at = log.path("time").asText(), style = "ago")</td>
        <td data-label="Checkpoint signed">${log.path("cosigned").asBoolean() ? "yes" : "no"}</td>
      </tr>
    @endfor
  </tbody>
</table>
<p class="muted">This page shows what the nodes report; it does not read old records again. To verify every record on your own machine, use <code>craton-admin audit export</code> and <code>craton-admin audit verify</code>.</p>
`)
