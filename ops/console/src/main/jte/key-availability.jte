<%-- Whether a key can work now, for a table. --%>
@import io.craton.hsm.ops.api.key.AvailabilityView
@import io.craton.hsm.ops.console.key.KeyFormat
@param AvailabilityView now
@template.ui.badge(text = KeyFormat.state(now.headline()), tone = KeyFormat.tone(now))
@if(!now.reasons().isEmpty())<span class="sub">${KeyFormat.reasons(now)}</span>@endif
