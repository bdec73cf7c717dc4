@import io.craton.hsm.ops.api.cluster.AlertView
@import io.craton.hsm.ops.console.page.Frame
@import io.craton.hsm.ops.console.page.Listing
@param Frame frame
@param Listing<AlertView> list
@template.layout(frame = frame, content = @`
@if(list.rows().isEmpty())
  @template.ui.empty(title = "No active alerts.", text = "An alert appears here when something needs your attention, and disappears when its cause is fixed.")
@else
  <ul class="alerts">
    @for(AlertView alert : list.rows())
      @template.alert(frame = frame, alert = alert, runbook = true)
    @endfor
  </ul>
  @template.ui.pager(list = list)
@endif
`)
