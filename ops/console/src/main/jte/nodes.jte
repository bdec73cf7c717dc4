@import com.fasterxml.jackson.databind.JsonNode
@import io.craton.hsm.core.admin.AdminOperation
@import io.craton.hsm.ops.console.page.Format
@import io.craton.hsm.ops.console.page.Frame
@import java.util.List
@import java.util.Map
@param Frame frame
@param JsonNode cluster
!{JsonNode nodes = cluster.path("nodes");}
@template.layout(frame = frame, lead = Format.sentence(cluster.path("failureTolerance").path("words").asText()), actions = @`
@template.ui.menu(label = "Actions", about = "for the cluster", content = @`
  @if(frame.may(AdminOperation.NODE_ADD))
    @template.ui.dialog(frame = frame, label = "Add a node", submit = "Add", action = "/nodes/add", content = @`
      <p>For a new machine, run @template.ui.code(value = "sudo craton-hsm join-token create", what = "the command that invites a node") on the first node, and follow its output.</p>
      <p>Use this form for a node that you have configured and started yourself. It receives a copy of all tokens.</p>
      <div class="fields">
        @template.ui.field(label = "Name", name = "name", required = true)
        @template.ui.field(label = "Host", name = "host", required = true)
        @template.ui.field(label = "Raft port", name = "raftPort", type = "number", required = true)
        @template.ui.field(label = "Actor port", name = "actorPort", type = "number", required = true)
      </div>
    `)
  @endif
  @if(frame.may(AdminOperation.AUDIT_RENEW))
    @template.ui.dialog(frame = frame, label = "Restart an audit log", danger = true, action = "/audit/renew", cli = "craton-admin audit renew NODE", content = @`
      <p class="loss">The cluster accepts a new log from this node, and auditors see that it was restarted. Do this only if the node has lost its disk or was removed, or after you have investigated an alert about its log.</p>
      @template.ui.field(label = "Node", name = "node", required = true)
    `)
  @endif
`)
`, content = @`
@template.nodeTabs(current = "/nodes")
<table class="stack" aria-label="Nodes">
  <thead><tr><th scope="col">Node</th><th scope="col">State</th><th scope="col">Host</th><th scope="col">Addresses for applications</th><th scope="col">Version</th><th scope="col">Uptime</th><th scope="col"><span class="unseen">Actions</span></th></tr></thead>
  <tbody>
    @for(JsonNode node : nodes)
      !{String name = node.path("name").asText();}
      !{boolean reachable = node.path("answers").asBoolean();}
      <tr>
        <th scope="row">${name}</th>
        <td>@template.nodeState(node = node)</td>
        <td data-label="Host">${node.path("host").asText("–")}</td>
        @if(reachable)
          <td>
            @for(JsonNode listener : node.path("listeners"))
              <div>@template.ui.code(value = listener.asText().replace("kmip://", ""), what = listener.asText()) <small class="muted">${listener.asText().startsWith("tls:") ? "PKCS#11" : listener.asText().startsWith("kmip:") ? "KMIP" : "KMS APIs"}</small></div>
            @else
              <span class="muted">only its local socket</span>
            @endfor
          </td>
          <td data-label="Version">${node.path("version").asText()}</td>
          <td data-label="Uptime">${Format.duration(node.path("uptimeSeconds").asLong())}</td>
        @else
          <td colspan="3">Last seen: @template.ui.time(frame = frame, at = node.path("lastContact").asText(), style = "ago")</td>
        @endif
        <td class="do">@template.ui.menu(about = "node " + name, content = @`
          @if(reachable && frame.may(AdminOperation.NODE_DRAIN))
            @if(node.path("draining").asBoolean())
              @template.ui.action(frame = frame, label = "Stop draining", about = name, action = "/nodes/" + name + "/drain", fields = Map.of("draining", "false"))
            @else
              @template.ui.dialog(frame = frame, label = "Drain", about = "node " + name, action = "/nodes/" + name + "/drain", fields = Map.of("draining", "true"), cli = "craton-admin node drain " + name, content = @`
                <p>Moves all leadership away from ${name}, so that you can stop it without an election. You can undo this.</p>
              `)
            @endif
          @endif
          @if(nodes.size() > 1 && frame.may(AdminOperation.NODE_REMOVE))
            @template.ui.confirm(frame = frame, label = "Remove", about = "node " + name, action = "/nodes/" + name + "/remove", type = name, cli = "craton-admin node remove " + name, loss = name + " leaves every Raft group and shuts down. Applications can no longer connect to it, and the cluster keeps " + (nodes.size() - 1) + " of its " + nodes.size() + " copies of each token. Its audit log is on no other node: export it first, or keep its directory 'audit'.", content = @`
              @template.ui.check(label = "Remove it even if the cluster can then tolerate no failure", name = "force")
            `)
          @endif
        `)</td>
      </tr>
    @endfor
  </tbody>
</table>
<details open="${!cluster.at("/failureTolerance/quorum").asBoolean()}">
  <summary>Raft groups and their leaders</summary>
  <table class="stack" aria-label="Raft groups">
    <thead><tr><th scope="col">Group</th><th scope="col">Leader</th><th scope="col">Other members</th><th scope="col" class="num wide-only">Term</th><th scope="col" class="num wide-only">Committed</th><th scope="col"><span class="unseen">Actions</span></th></tr></thead>
    <tbody>
      @for(JsonNode group : cluster.path("groups"))
        !{String name = group.path("name").asText();}
        !{List<String> candidates = nodes.valueStream().filter(node -> node.path("answers").asBoolean() && !node.path("draining").asBoolean() && !node.path("name").equals(group.path("leader"))).flatMap(node -> List.of(node.path("name").asText(), node.path("name").asText()).stream()).toList();}
        <tr>
          <th scope="row">${name}</th>
          <td data-label="Leader">@if(group.hasNonNull("leader"))${group.path("leader").asText()}@else@template.ui.badge(text = "none", tone = "bad")@endif</td>
          <td data-label="Others">${Format.followers(group)}</td>
          <td class="num wide-only">${group.path("term").asText()}</td>
          <td class="num wide-only">${Format.count(group.path("committedIndex").asLong())}</td>
          <td class="do">@template.ui.menu(about = "group " + name, content = @`
            @if(!candidates.isEmpty() && frame.may(AdminOperation.GROUP_TRANSFER_LEADERSHIP))
              @template.ui.dialog(frame = frame, label = "Transfer leadership", about = "of " + name, submit = "Transfer", action = "/groups/" + name + "/leader", content = @`
                @template.ui.select(label = "New leader", name = "node", options = candidates)
              `)
            @endif
          `)</td>
        </tr>
      @endfor
    </tbody>
  </table>
</details>
`)
