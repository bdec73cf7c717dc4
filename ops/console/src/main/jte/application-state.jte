@import io.craton.hsm.ops.api.application.ApplicationEntry
@param ApplicationEntry application
@if(application.state() == ApplicationEntry.State.REVOKED)
  @template.ui.badge(text = "revoked", tone = "bad")
@elseif(application.grants().isEmpty())
  @template.ui.badge(text = "no access")
@else
  @template.ui.badge(text = "active", tone = "good")
@endif
