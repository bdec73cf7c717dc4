@import com.fasterxml.jackson.databind.JsonNode
@import io.craton.hsm.ops.console.page.Format
@import io.craton.hsm.ops.console.page.Frame
@import io.craton.hsm.ops.console.TrafficCharts
@param Frame frame
@param JsonNode traffic
!{TrafficCharts charts = new TrafficCharts(traffic);}
@if(traffic.isMissingNode())
  @template.ui.empty(title = "The traffic history is unavailable")
@else
  <div class="thirds">
    @template.ui.chart(frame = frame, chart = charts.throughput(), figure = Format.count(traffic.path("total").path("succeeded").asLong()) + " in total")
    @template.ui.chart(frame = frame, chart = charts.errors(), tone = "bad", figure = Format.count(traffic.path("total").path("failed").asLong()) + " in total")
    @template.ui.chart(frame = frame, chart = charts.latency())
  </div>
@endif
