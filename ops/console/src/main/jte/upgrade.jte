@import io.craton.hsm.core.admin.AdminOperation
@import io.craton.hsm.ops.api.cluster.ClusterView
@import io.craton.hsm.ops.console.page.Columns
@import io.craton.hsm.ops.console.page.Format
@import io.craton.hsm.ops.console.page.Frame
@import java.util.List
@param Frame frame
@param ClusterView cluster
!{List<ClusterView.Node> nodes = cluster.nodes();}
!{int level = cluster.level();}
!{boolean installed = nodes.stream().allMatch(node -> node.level() != null && node.level() > level);}
@template.layout(frame = frame,
    lead = installed ? "All nodes run a version with new features, which are not enabled yet."
        : cluster.versions().size() > 1 ? "The nodes run different versions." : "The reachable nodes run version " + Format.joined(cluster.versions()) + ".",
    content = @`
@template.node-tabs(current = "/nodes/upgrade")
@template.ui.table(label = "Versions", columns = Columns.of("Node", "State", "Version", "Supported feature level"), content = @`
  @for(ClusterView.Node node : nodes)
    <tr>
      <th scope="row">${node.name()}</th>
      <td>@template.node-state(node = node)</td>
      <td data-label="Version">${Format.or(node.version(), "unknown")}</td>
      <td data-label="Feature level">${Format.or(node.level(), "unknown")}</td>
    </tr>
  @endfor
`)
@template.ui.section(id = "steps", title = "Upgrade one node after another", content = @`
  <ol class="checklist">
    @template.ui.step(title = "Create a backup", text = "Also keep the installed package, to roll back.",
        content = @`<a class="button quiet" href="/backups">Go to backups</a>`)
    @template.ui.step(title = "Drain a node",
        text = cluster.failureTolerance().nodes() > 0 ? "The cluster tolerates the restart of one node now."
            : "The cluster has no spare node now, so it stops serving while one restarts.", done = installed,
        content = @`<a class="button quiet" href="/nodes">Go to members</a>`)
    @template.ui.step(title = "Install the package on its machine", text = "This restarts the node. When it serves again, drain the next one.",
        done = installed, content = @`@template.ui.code(value = "sudo apt-get install craton-hsm-node", what = "the command that installs the package")`)
    @template.ui.step(title = "Enable the new features",
        text = "The cluster uses feature level " + level + "." + (installed ? "" : " You can raise it once all nodes support a higher one."), content = @`
      @if(installed)
        @template.ui.needs(frame = frame, operation = AdminOperation.CLUSTER_UPGRADE, content = @`
          @template.ui.confirm(frame = frame, label = "Enable", about = "the new features", action = "/nodes/upgrade", cli = "craton-admin cluster upgrade",
              loss = "Nodes can then no longer run an older version.")
        `)
      @endif
    `)
  </ol>
  @template.ui.guide(page = "docs/operate/upgrading.md", about = "upgrades")
`)
`)
