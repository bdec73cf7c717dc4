@import com.fasterxml.jackson.databind.JsonNode
@import io.craton.hsm.ops.console.page.Format
@import io.craton.hsm.ops.console.page.Frame
@import io.craton.hsm.ops.console.TrafficCharts
@param Frame frame
@param JsonNode cluster
@param JsonNode alerts
@param JsonNode sealed
@param JsonNode current
!{boolean quorum = cluster.path("failureTolerance").path("quorum").asBoolean();}
!{String tolerance = Format.sentence(cluster.path("failureTolerance").path("words").asText());}
!{int count = alerts.path("alerts").size();}
!{int shown = Math.min(3, count);}
!{boolean critical = alerts.path("severity").asText().equals("critical");}
!{boolean healthy = count == 0 && !alerts.isMissingNode();}
!{String verdict = !quorum ? "The cluster has no quorum" : critical ? "The cluster needs attention now" : healthy ? "The cluster is healthy" : "The cluster is serving, with warnings";}
<div class="verdict ${!quorum || critical ? "bad" : healthy ? "good" : "warn"}" data-words="${verdict}. ${tolerance}">
  <span class="sign" aria-hidden="true"></span>
  <div>
    <h2>${verdict}</h2>
    <p><span id="tolerance">${tolerance}</span> ${alerts.isMissingNode() ? "Alerts are unavailable." : count == 0 ? "No active alerts." : count == 1 ? "One alert is active." : count + " alerts are active."}</p>
  </div>
  <ul class="nodes" aria-label="Nodes">
    @for(JsonNode node : cluster.path("nodes"))
      <li data-node="${node.path("name").asText()}"><a href="/nodes">${node.path("name").asText()}</a> @template.nodeState(node = node)</li>
    @endfor
  </ul>
</div>
@if(count > 0)
  <section aria-label="Alerts">
    <ul class="alerts">
      @for(int i = 0; i < shown; i++)
        @template.alert(frame = frame, alert = alerts.path("alerts").path(i))
      @endfor
    </ul>
    <p><a href="/alerts">${count > shown ? "All " + count + " alerts" : "Alerts"} with their runbooks</a></p>
  </section>
@endif
<dl class="tiles">
  <div><dt>Operations</dt><dd>${Format.rate(TrafficCharts.perSecond(current))} <small>per second</small></dd></div>
  <div class="${current.path("failed").asLong() > 0 ? "raised" : ""}"><dt>Failed</dt><dd>${Format.count(current.path("failed").asLong())} <small>in the last ${Math.round(current.path("observedSeconds").asDouble())} s</small></dd></div>
  <div><dt>Latency p99</dt><dd>${Format.micros(current.path("p99Micros").asDouble())} <small>p50: ${Format.micros(current.path("p50Micros").asDouble())}</small></dd></div>
  @if(!sealed.isMissingNode())
    <div><dt>Cluster key</dt><dd>${sealed.path("ok").asBoolean() ? "Unsealed" : "Sealed"} <small>${sealed.path("words").asText().replaceFirst("^(un)?sealed: ", "")}</small></dd></div>
  @endif
</dl>
