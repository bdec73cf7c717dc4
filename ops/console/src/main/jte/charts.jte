@import io.craton.hsm.ops.api.cluster.ClusterApi
@import io.craton.hsm.ops.console.TrafficCharts
@import io.craton.hsm.ops.console.page.Format
@import io.craton.hsm.ops.console.page.Frame
@import java.util.Optional
@param Frame frame
@param Optional<ClusterApi.TrafficView> traffic
@if(traffic.isEmpty())
  @template.ui.empty(title = "The traffic history is unavailable")
@else
  !{TrafficCharts charts = new TrafficCharts(traffic.get());}
  <div class="thirds">
    @template.ui.chart(frame = frame, chart = charts.throughput(), figure = Format.count(traffic.get().total().succeeded()) + " in total")
    @template.ui.chart(frame = frame, chart = charts.errors(), tone = "bad", figure = Format.count(traffic.get().total().failed()) + " in total")
    @template.ui.chart(frame = frame, chart = charts.latency())
  </div>
@endif
