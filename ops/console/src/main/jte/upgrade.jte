@import com.fasterxml.jackson.databind.JsonNode
@import io.craton.hsm.core.admin.AdminOperation
@import io.craton.hsm.ops.console.page.Format
@import io.craton.hsm.ops.console.page.Frame
@param Frame frame
@param JsonNode cluster
!{JsonNode nodes = cluster.path("nodes");}
!{int level = cluster.path("level").asInt();}
!{boolean installed = nodes.valueStream().allMatch(node -> node.path("level").asInt() > level);}
@template.layout(frame = frame, lead = installed ? "All nodes run a version with new features, which are not enabled yet." : cluster.path("versions").size() > 1 ? "The nodes run different versions." : "The reachable nodes run version " + Format.joined(cluster.path("versions")) + ".", content = @`
@template.nodeTabs(current = "/nodes/upgrade")
<table class="stack" aria-label="Versions">
  <thead><tr><th scope="col">Node</th><th scope="col">State</th><th scope="col">Version</th><th scope="col">Supported feature level</th></tr></thead>
  <tbody>
    @for(JsonNode node : nodes)
      <tr>
        <th scope="row">${node.path("name").asText()}</th>
        <td>@template.nodeState(node = node)</td>
        <td data-label="Version">${node.path("version").asText("unknown")}</td>
        <td data-label="Feature level">${node.path("level").asText("unknown")}</td>
      </tr>
    @endfor
  </tbody>
</table>
<section aria-labelledby="steps">
  <h2 id="steps">Upgrade one node after another</h2>
  <ol class="checklist">
    @template.ui.step(title = "Create a backup", text = "Also keep the installed package, to roll back.", content = @`<a class="button quiet" href="/backups">Go to backups</a>`)
    @template.ui.step(title = "Drain a node", text = cluster.at("/failureTolerance/nodes").asInt() > 0 ? "The cluster tolerates the restart of one node now." : "No node may fail now: the cluster stops serving while one restarts.", done = installed, content = @`<a class="button quiet" href="/nodes">Go to members</a>`)
    @template.ui.step(title = "Install the package on its machine", text = "This restarts the node. When it serves again, drain the next one.", done = installed, content = @`@template.ui.code(value = "sudo apt-get install craton-hsm-node", what = "the command that installs the package")`)
    @template.ui.step(title = "Enable the new features", text = "The cluster uses feature level " + level + "." + (installed ? "" : " You can raise it once all nodes support a higher one."), content = @`
      @if(installed)
        @template.ui.needs(frame = frame, operation = AdminOperation.CLUSTER_UPGRADE, content = @`
          @template.ui.confirm(frame = frame, label = "Enable", about = "the new features", action = "/nodes/upgrade", cli = "craton-admin cluster upgrade", loss = "Nodes can then no longer run an older version.")
        `)
      @endif
    `)
  </ol>
  @template.ui.guide(page = "docs/operate/upgrading.md", about = "upgrades")
</section>
`)
