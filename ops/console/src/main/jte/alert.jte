@import io.craton.hsm.ops.api.cluster.AlertView
@import io.craton.hsm.ops.console.page.Documentation
@import io.craton.hsm.ops.console.page.Format
@import io.craton.hsm.ops.console.page.Frame
@param Frame frame
@param AlertView alert
@param boolean runbook = false
!{String tone = Format.tone(alert.severity());}
<li class="${tone}">
  <p>
    @template.ui.badge(text = alert.severity().text(), tone = tone)
    <strong>${alert.title()}${alert.subjectType().equals("cluster") ? "" : ": " + alert.subject()}</strong>
    <span class="muted small">since @template.ui.time(frame = frame, at = alert.since())</span>
  </p>
  <p>${frame.times().within(alert.detail())}</p>
  <p class="muted ${runbook ? "" : "wide-only"}">${alert.action()}</p>
  @if(runbook)
    <p><a href="${Documentation.address(alert.runbook())}" target="_blank"
        rel="noopener">Open the runbook<span class="unseen"> for ${alert.title()}</span></a></p>
  @endif
</li>
