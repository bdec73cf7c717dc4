@import io.craton.hsm.core.admin.AdminOperation
@import io.craton.hsm.ops.api.cluster.ClusterView
@import io.craton.hsm.ops.console.page.Columns
@import io.craton.hsm.ops.console.page.Format
@import io.craton.hsm.ops.console.page.Frame
@import java.util.List
@import java.util.Map
@param Frame frame
@param ClusterView cluster
!{List<ClusterView.Node> nodes = cluster.nodes();}
@template.layout(frame = frame, lead = Format.sentence(cluster.failureTolerance().words()), actions = @`
@template.ui.menu(label = "Actions", about = "for the cluster", content = @`
  @template.ui.dialog(frame = frame, requires = AdminOperation.NODE_ADD, label = "Add a node", submit = "Add", action = "/nodes/add", content = @`
    <p>For a new machine, run @template.ui.code(value = "sudo craton-hsm join-token create", what = "the command that invites a node") on the first node, and
      follow its output.</p>
    <p>Use this form for a node that you have configured and started yourself. It receives a copy of all tokens.</p>
    <div class="fields">
      @template.ui.field(label = "Name", name = "name", required = true)
      @template.ui.field(label = "Host", name = "host", required = true)
      @template.ui.field(label = "Raft port", name = "raftPort", type = "number", required = true)
      @template.ui.field(label = "Actor port", name = "actorPort", type = "number", required = true)
    </div>
  `)
  @template.ui.dialog(frame = frame, requires = AdminOperation.AUDIT_RENEW, label = "Restart an audit log", danger = true, action = "/audit/renew",
      cli = "craton-admin audit renew NODE", content = @`
    <p class="loss">The cluster accepts a new log from this node, and auditors see that it was restarted. Do this only if the node has lost its disk or was
      removed, or after you have investigated an alert about its log.</p>
    @template.ui.field(label = "Node", name = "node", required = true)
  `)
`)
`, content = @`
@template.node-tabs(current = "/nodes")
@template.ui.table(label = "Nodes", columns = Columns.of("Node", "State", "Host", "Addresses for applications", "Version", "Uptime").actions(), content = @`
  @for(ClusterView.Node node : nodes)
    !{String name = node.name();}
    !{boolean reachable = node.answers();}
    <tr>
      <th scope="row">${name}</th>
      <td>@template.node-state(node = node)</td>
      <td data-label="Host">${Format.or(node.host(), "–")}</td>
      @if(reachable)
        <td>
          @for(String listener : node.listeners())
            <div>
              @template.ui.code(value = listener.replace("kmip://", ""), what = listener)
              <small class="muted">${listener.startsWith("tls:") ? "PKCS#11" : listener.startsWith("kmip:") ? "KMIP" : "KMS APIs"}</small>
            </div>
          @else
            <span class="muted">only its local socket</span>
          @endfor
        </td>
        <td data-label="Version">${node.version()}</td>
        <td data-label="Uptime">${node.uptimeSeconds() == null ? "–" : Format.duration(node.uptimeSeconds())}</td>
      @else
        <td colspan="3">Last seen: @template.ui.time(frame = frame, at = node.lastContact(), style = "ago")</td>
      @endif
      <td class="do">@template.ui.menu(about = "node " + name, content = @`
        @if(reachable && frame.may(AdminOperation.NODE_DRAIN))
          @if(node.draining())
            @template.ui.action(frame = frame, label = "Stop draining", about = name, action = "/nodes/" + name + "/drain",
                fields = Map.of("draining", "false"))
          @else
            @template.ui.dialog(frame = frame, label = "Drain", about = "node " + name, action = "/nodes/" + name + "/drain",
                fields = Map.of("draining", "true"), cli = "craton-admin node drain " + name, content = @`
              <p>Moves all leadership away from ${name}, so that you can stop it without an election. You can undo this.</p>
            `)
          @endif
        @endif
        @if(nodes.size() > 1 && frame.may(AdminOperation.NODE_REMOVE))
          @template.ui.confirm(frame = frame, label = "Remove", about = "node " + name, action = "/nodes/" + name + "/remove", type = name,
              cli = "craton-admin node remove " + name,
              loss = name + " leaves every Raft group and shuts down."
                  + " Applications can no longer connect to it, and the cluster keeps " + (nodes.size() - 1) + " of its " + nodes.size()
                  + " copies of each token. Its audit log is on no other node: export it first, or keep its directory 'audit'.", content = @`
            @template.ui.check(label = "Remove it even if the cluster can then tolerate no failure", name = "force")
          `)
        @endif
      `)</td>
    </tr>
  @endfor
`)
<details open="${!cluster.failureTolerance().quorum()}">
  <summary>Raft groups and their leaders</summary>
  @template.ui.table(label = "Raft groups",
      columns = Columns.of("Group", "Leader", "Other members").styled("num wide-only", "Term", "Committed").actions(), content = @`
    @for(ClusterView.Group group : cluster.groups())
      !{String name = group.name();}
      !{List<String> candidates = Format.options(nodes.stream()
          .filter(node -> node.answers() && !node.draining() && !node.name().equals(group.leader()))
          .map(ClusterView.Node::name));}
      <tr>
        <th scope="row">${name}</th>
        <td data-label="Leader">@if(group.leader() != null)${group.leader()}@else@template.ui.badge(text = "none", tone = "bad")@endif</td>
        <td data-label="Others">${Format.followers(group)}</td>
        <td class="num wide-only">${group.term()}</td>
        <td class="num wide-only">${Format.count(group.committedIndex())}</td>
        <td class="do">@template.ui.menu(about = "group " + name, content = @`
          @if(!candidates.isEmpty() && frame.may(AdminOperation.GROUP_TRANSFER_LEADERSHIP))
            @template.ui.dialog(frame = frame, label = "Transfer leadership", about = "of " + name, submit = "Transfer",
                action = "/groups/" + name + "/leader", content = @`
              @template.ui.select(label = "New leader", name = "node", options = candidates)
            `)
          @endif
        `)</td>
      </tr>
    @endfor
  `)
</details>
`)
