@import io.craton.hsm.ops.api.cluster.AlertView
@import io.craton.hsm.ops.api.cluster.ClusterApi
@import io.craton.hsm.ops.api.cluster.ClusterView
@import io.craton.hsm.ops.api.cluster.Health
@import io.craton.hsm.ops.console.TrafficCharts
@import io.craton.hsm.ops.console.page.Format
@import io.craton.hsm.ops.console.page.Frame
@import java.time.Instant
@import java.util.List
@import java.util.Optional
@param Frame frame
@param ClusterView cluster
@param Optional<ClusterApi.Alerts> alerts
@param Optional<Health> sealed
@param Optional<ClusterApi.TrafficPeriod> traffic
!{boolean quorum = cluster.failureTolerance().quorum();}
!{String tolerance = Format.sentence(cluster.failureTolerance().words());}
!{List<AlertView> active = alerts.map(ClusterApi.Alerts::alerts).orElse(List.of());}
!{int count = active.size();}
!{int shown = Math.min(3, count);}
!{boolean critical = active.stream().anyMatch(alert -> alert.severity() == AlertView.Severity.CRITICAL);}
!{boolean healthy = count == 0 && alerts.isPresent();}
!{String verdict = !quorum ? "The cluster has no quorum" : critical ? "The cluster needs attention now" : healthy ? "The cluster is healthy"
    : "The cluster is serving, with warnings";}
<div class="verdict ${!quorum || critical ? "bad" : healthy ? "good" : "warn"}" data-words="${verdict}. ${tolerance}">
  <span class="sign" aria-hidden="true"></span>
  <div>
    <h2>${verdict}</h2>
    <p><span id="tolerance">${tolerance}</span>
      ${alerts.isEmpty() ? "Alerts are unavailable." : count == 0 ? "No active alerts." : count == 1 ? "One alert is active."
            : count + " alerts are active."}</p>
  </div>
  <ul class="nodes" aria-label="Nodes">
    @for(ClusterView.Node node : cluster.nodes())
      <li data-node="${node.name()}"><a href="/nodes">${node.name()}</a> @template.node-state(node = node)</li>
    @endfor
  </ul>
</div>
@if(count > 0)
  <section aria-label="Alerts">
    <ul class="alerts">
      @for(AlertView alert : active.subList(0, shown))
        @template.alert(frame = frame, alert = alert)
      @endfor
    </ul>
    <p><a href="/alerts">${count > shown ? "All " + count + " alerts" : "Alerts"} with their runbooks</a></p>
  </section>
@endif
!{ClusterApi.TrafficPeriod current = traffic.orElse(new ClusterApi.TrafficPeriod(Instant.EPOCH, 0, 0, 0, 0, 0));}
<dl class="tiles">
  <div><dt>Operations</dt><dd>${Format.rate(TrafficCharts.perSecond(current))} <small>per second</small></dd></div>
  <div class="${current.failed() > 0 ? "raised" : ""}">
    <dt>Failed</dt><dd>${Format.count(current.failed())} <small>in the last ${Math.round(current.observedSeconds())} s</small></dd>
  </div>
  <div><dt>Latency p99</dt><dd>${Format.micros(current.p99Micros())} <small>p50: ${Format.micros(current.p50Micros())}</small></dd></div>
  @if(sealed.isPresent())
    <div>
      <dt>Cluster key</dt><dd>${sealed.get().ok() ? "Unsealed" : "Sealed"} <small>${sealed.get().words().replaceFirst("^(un)?sealed: ", "")}</small></dd>
    </div>
  @endif
</dl>
