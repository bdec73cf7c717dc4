@import io.craton.hsm.ops.api.cluster.ClusterApi
@import io.craton.hsm.ops.console.page.Frame
@import java.util.List
@import java.util.Optional
@param Frame frame
@param String live
@param String hours
@param Optional<ClusterApi.TrafficView> traffic
@template.layout(frame = frame, content = @`
<p class="stream" id="stream" hidden>Connection to this node lost. The data shown is out of date. Reconnecting…</p>
<div id="live">$unsafe{live}</div>
<div hidden hx-get="/?checklist=true" hx-trigger="load" hx-swap="outerHTML"></div>
<section aria-labelledby="traffic">
  <div class="heading">
    <h2 id="traffic">Traffic</h2>
    @template.ui.tabs(label = "Time range", style = "segments", current = "/?hours=" + hours,
        tabs = List.of("/?hours=1", "1 hour", "/?hours=6", "6 hours", "/?hours=24", "24 hours"))
  </div>
  <div id="trends" hx-get="/?hours=${hours}&amp;follow=true" hx-trigger="load, every 30s" hx-sync="this:drop">
    @template.charts(frame = frame, traffic = traffic)
  </div>
</section>
`)
