@import io.craton.hsm.core.admin.AdminOperation
@import io.craton.hsm.ops.api.audit.AuditApi
@import io.craton.hsm.ops.console.page.Columns
@import io.craton.hsm.ops.console.page.Format
@import io.craton.hsm.ops.console.page.Frame
@param Frame frame
@param AuditApi.TreeStatus tree
@template.layout(frame = frame, actions = @`
  @template.ui.dialog(frame = frame, requires = AdminOperation.AUDIT_VERIFY, label = "Verify all records", submit = "Verify", style = "primary",
      action = "/audit/verify", content = @`
    <p>Each node reads its whole log again, and checks it against the hash chain and the signed tree.</p>
    @template.ui.field(label = "Public keys of the nodes", name = "keys", type = "pem", required = true,
        value = String.join("\n", tree.logs().stream().map(AuditApi.LogStatus::key).toList()),
        hint = "These are the current keys. If you have stored the keys, load yours instead. Include those of removed or rebuilt nodes.")
  `)
`, content = @`
@template.audit-tabs(current = "/audit/integrity")
<p>Each node anchors its new records in a tree that all nodes sign. After that, a change to these records can be detected. The tree has
  ${Format.count(tree.size())} anchors, and the latest checkpoint covers ${Format.checkpointSize(tree.checkpoint())} of them.</p>
@template.ui.table(columns = Columns.of("Node", "Log").numeric("Last anchored record").and("Anchored", "Checkpoint signed").actions(), content = @`
  @for(AuditApi.LogStatus log : tree.logs())
    <tr>
      <th scope="row">${log.node()}</th>
      <td data-label="Log">
        @if(log.broken() != null)
          <span class="pill bad">modified</span> The node ${log.broken()}.
        @else
          <span class="pill good">intact</span>
        @endif
      </td>
      <td class="num" data-label="Last anchored record">${Format.count(log.anchored())}</td>
      <td data-label="Anchored">@template.ui.time(frame = frame, at = log.time(), style = "ago")</td>
      <td data-label="Checkpoint signed">${log.cosigned() ? "yes" : "no"}</td>
      <td class="do">@template.ui.action(frame = frame, requires = AdminOperation.AUDIT_READ_FILE, label = "Download", about = "the log of " + log.node(),
          action = "/audit/logs/" + log.node() + "/download")</td>
    </tr>
  @endfor
`)
@template.ui.section(id = "verification", title = "Latest verification", content = @`
  <p class="muted" hx-get="/audit/integrity?follow=true" hx-trigger="load" hx-swap="outerHTML">Asking the nodes…</p>
  <p class="muted">This page shows what the nodes report. To check a node without trusting it, an auditor downloads and unpacks its log, and runs:</p>
  <div>@template.ui.cli(command = "craton-admin audit verify --audit-keys FILE DIRECTORY")</div>
`)
`)
