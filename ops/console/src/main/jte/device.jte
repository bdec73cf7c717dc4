@import io.craton.hsm.ops.api.token.DeviceView
@param DeviceView device
@for(String problem : device.problems())
  <p class="loss">${problem}</p>
@endfor
<dl class="facts">
  @template.ui.fact(name = "Arrangement", value = device.arrangement())
  @template.ui.fact(name = "Survives", value = device.survives())
  @for(DeviceView.DeviceOnNode node : device.nodes())
    @template.ui.fact(name = "On " + node.node(),
        content = @`@template.ui.badge(text = node.state(), tone = node.state().equals(DeviceView.UP) ? "good" : "bad") ${node.detail()}`)
  @endfor
</dl>
