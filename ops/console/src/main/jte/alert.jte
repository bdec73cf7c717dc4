@import com.fasterxml.jackson.databind.JsonNode
@import io.craton.hsm.ops.console.page.Documentation
@import io.craton.hsm.ops.console.page.Frame
@param Frame frame
@param JsonNode alert
@param boolean runbook = false
!{String tone = alert.path("severity").asText().equals("critical") ? "bad" : "warn";}
<li class="${tone}">
  <p>
    @template.ui.badge(text = alert.path("severity").asText(), tone = tone)
    <strong>${alert.path("title").asText()}${alert.path("subjectType").asText().equals("cluster") ? "" : ": " + alert.path("subject").asText()}</strong>
    <span class="muted small">since @template.ui.time(frame = frame, at = alert.path("since").asText())</span>
  </p>
  <p>${frame.times().within(alert.path("detail").asText())}</p>
  <p class="muted ${runbook ? "" : "wide-only"}">${alert.path("action").asText()}</p>
  @if(runbook)
    <p><a href="${Documentation.address(alert.path("runbook").asText())}" target="_blank" rel="noopener">Open the runbook<span class="unseen"> for ${alert.path("title").asText()}</span></a></p>
  @endif
</li>
