@import com.fasterxml.jackson.databind.JsonNode
@import io.craton.hsm.core.admin.AdminOperation
@import io.craton.hsm.ops.api.token.DeviceView
@import io.craton.hsm.ops.console.page.Frame
@import java.util.List
@import java.util.stream.Stream
@param Frame frame
@param JsonNode log
@param JsonNode configuration
@param List<DeviceView> devices
@template.layout(frame = frame, lead = "Diagnostics of node " + frame.node() + ". For another node, open its console.", content = @`
@template.nodeTabs(current = "/nodes/diagnostics")
<section class="card" aria-labelledby="bundle">
  <h2 id="bundle">Support bundle</h2>
  <p>A ZIP file with the status of the cluster, and the settings, metrics, recent log and threads of this node. It contains no secrets, but addresses and names: review it before you share it.</p>
  <div class="row">
    @template.ui.needs(frame = frame, operation = AdminOperation.DIAGNOSTICS_COLLECT, content = @`@template.ui.action(frame = frame, label = "Download support bundle", style = "primary", action = "/nodes/diagnostics/bundle")`)
  </div>
  <p class="muted small">For one bundle of all nodes, run <code>craton-admin support-bundle</code>.</p>
</section>
<section aria-labelledby="levels">
  <h2 id="levels">Log levels</h2>
  <table class="stack" aria-labelledby="levels">
    <thead><tr><th scope="col">Component</th><th scope="col">Level</th><th scope="col"><span class="unseen">Actions</span></th></tr></thead>
    <tbody>
      @for(JsonNode component : log.path("components"))
        !{String name = component.path("component").asText();}
        <tr>
          <th scope="row">${name}</th>
          <td>${component.path("level").asText()}@if(component.hasNonNull("until")) until @template.ui.time(frame = frame, at = component.path("until").asText())@endif</td>
          <td class="do">
            @if(frame.may(AdminOperation.LOG_SET_LEVEL))
              @template.ui.dialog(frame = frame, label = "Change", about = "the log level of " + name, action = "/nodes/diagnostics/log/" + name, cli = "craton-admin log level debug --component " + name, content = @`
                @template.ui.select(label = "Level", name = "level", options = List.of("debug", "Debug", "info", "Info", "warn", "Warnings only", "normal", "Back to normal"))
                <div data-when="level=debug,info,warn">@template.ui.field(label = "Minutes", name = "minutes", type = "number", value = "15", required = true, hint = "The normal level returns after this time.")</div>
              `)
            @endif
          </td>
        </tr>
      @endfor
    </tbody>
  </table>
</section>
@for(DeviceView device : devices)
  <section aria-label="Device ${device.name()}">
    <div class="heading">
      <h2>Device ${device.name()}</h2>
      @if(frame.may(AdminOperation.DEVICE_CHECK))
        @template.ui.dialog(frame = frame, label = "Check", about = "device " + device.name(), action = "/devices/" + device.name() + "/check", content = @`
          <p>This creates and destroys temporary keys in the device. If it takes more than two minutes, use <code>craton-admin device check</code>.</p>
          @template.ui.select(label = "Node", name = "node", options = device.nodes().stream().flatMap(each -> Stream.of(each.node(), each.node())).toList())
        `)
      @endif
    </div>
    @template.device(device = device)
  </section>
@endfor
@if(!configuration.isMissingNode())
  <details>
    <summary>Configuration</summary>
    @template.ui.text(value = configuration.toPrettyString(), what = "the configuration")
  </details>
@endif
`)
