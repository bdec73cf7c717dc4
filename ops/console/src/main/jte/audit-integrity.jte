@import com.fasterxml.jackson.databind.JsonNode
@import io.craton.hsm.core.admin.AdminOperation
@import io.craton.hsm.ops.console.page.Format
@import io.craton.hsm.ops.console.page.Frame
@param Frame frame
@param JsonNode tree
@template.layout(frame = frame, actions = @`
  @if(frame.may(AdminOperation.AUDIT_VERIFY))
    @template.ui.dialog(frame = frame, label = "Verify all records", submit = "Verify", style = "primary", action = "/audit/verify", content = @`
      <p>Each node reads its whole log again, and checks it against the hash chain and the signed tree.</p>
      @template.ui.field(label = "Public keys of the nodes", name = "keys", type = "pem", required = true, value = String.join("\n", tree.path("logs").findValuesAsText("key")), hint = "These are the current keys. If you have stored the keys, load yours instead. Include those of removed or rebuilt nodes.")
    `)
  @endif
`, content = @`
@template.audit-tabs(current = "/audit/integrity")
<p>Each node anchors its new records in a tree that all nodes sign. After that, a change to these records can be detected. The tree has ${Format.count(tree.path("size").asLong())} anchors, and the latest checkpoint covers ${Format.checkpointSize(tree.path("checkpoint").asText())} of them.</p>
<table class="stack">
  <thead><tr><th scope="col">Node</th><th scope="col">Log</th><th scope="col" class="num">Last anchored record</th><th scope="col">Anchored</th><th scope="col">Checkpoint signed</th><th scope="col"><span class="unseen">Actions</span></th></tr></thead>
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
        <td class="do">@if(frame.may(AdminOperation.AUDIT_READ_FILE))@template.ui.action(frame = frame, label = "Download", about = "the log of " + log.path("node").asText(), action = "/audit/logs/" + log.path("node").asText() + "/download")@endif</td>
      </tr>
    @endfor
  </tbody>
</table>
<section aria-labelledby="verification">
  <h2 id="verification">Latest verification</h2>
  <p class="muted" hx-get="/audit/integrity?follow=true" hx-trigger="load" hx-swap="outerHTML">Asking the nodes…</p>
  <p class="muted">This page shows what the nodes report. To check a node without trusting it, an auditor downloads and unpacks its log, and runs:</p>
  <div>@template.ui.cli(command = "craton-admin audit verify --audit-keys FILE DIRECTORY")</div>
</section>
`)
