@import io.craton.hsm.core.admin.AdminOperation
@import io.craton.hsm.ops.api.cluster.NodeApi
@import io.craton.hsm.ops.api.token.DeviceView
@import io.craton.hsm.ops.console.page.Columns
@import io.craton.hsm.ops.console.page.Format
@import io.craton.hsm.ops.console.page.Frame
@import java.util.List
@param Frame frame
@param NodeApi.NodeLog log
@param String configuration
@param List<DeviceView> devices
@template.layout(frame = frame, lead = "Diagnostics of node " + frame.node() + ". For another node, open its console.", content = @`
@template.node-tabs(current = "/nodes/diagnostics")
<section class="card" aria-labelledby="bundle">
  <h2 id="bundle">Support bundle</h2>
  <p>A ZIP file with the status of the cluster, and the settings, metrics, recent log and threads of this node. It contains no secrets, but addresses and names:
    review it before you share it.</p>
  <div class="row">
    @template.ui.needs(frame = frame, operation = AdminOperation.DIAGNOSTICS_COLLECT,
        content = @`@template.ui.action(frame = frame, label = "Download support bundle", style = "primary", action = "/nodes/diagnostics/bundle")`)
  </div>
  <p class="muted small">For one bundle of all nodes, run <code>craton-admin support-bundle</code>.</p>
</section>
@template.ui.section(id = "levels", title = "Log levels", content = @`
  @template.ui.table(labelledBy = "levels", columns = Columns.of("Component", "Level").actions(), content = @`
    @for(NodeApi.ComponentLevel component : log.components())
      !{String name = component.component();}
      <tr>
        <th scope="row">${name}</th>
        <td>${component.level()}@if(component.until() != null) until @template.ui.time(frame = frame, at = component.until())@endif</td>
        <td class="do">
          @template.ui.dialog(frame = frame, requires = AdminOperation.LOG_SET_LEVEL, label = "Change", about = "the log level of " + name,
              action = "/nodes/diagnostics/log/" + name, cli = "craton-admin log level debug --component " + name, content = @`
            @template.ui.select(label = "Level", name = "level",
                options = List.of("debug", "Debug", "info", "Info", "warn", "Warnings only", "normal", "Back to normal"))
            @template.ui.field(when = "level=debug,info,warn", label = "Minutes", name = "minutes", type = "number", value = "15", required = true,
                hint = "The normal level returns after this time.")
          `)
        </td>
      </tr>
    @endfor
  `)
`)
@for(DeviceView device : devices)
  <section aria-label="Device ${device.name()}">
    <div class="heading">
      <h2>Device ${device.name()}</h2>
      @template.ui.dialog(frame = frame, requires = AdminOperation.DEVICE_CHECK, label = "Check", about = "device " + device.name(),
          action = "/devices/" + device.name() + "/check", content = @`
        <p>This creates and destroys temporary keys in the device. If it takes more than two minutes, use <code>craton-admin device check</code>.</p>
        @template.ui.select(label = "Node", name = "node", options = Format.options(device.nodes().stream().map(DeviceView.DeviceOnNode::node)))
      `)
    </div>
    @template.device(device = device)
  </section>
@endfor
@if(!configuration.isEmpty())
  <details>
    <summary>Configuration</summary>
    @template.ui.text(value = configuration, what = "the configuration")
  </details>
@endif
`)
