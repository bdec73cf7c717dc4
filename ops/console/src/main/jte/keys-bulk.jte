<%-- The actions for several keys. All can be undone, and all need the same permission as the list. --%>
@import io.craton.hsm.core.object.TagNotation
@import io.craton.hsm.ops.console.page.Frame
@param Frame frame
@param String slot
!{String path = "/slots/" + slot + "/selected-keys/";}
!{var reason = @`
  @template.ui.field(label = "Reason", name = "reason", required = true, hint = "The token and the audit log keep it.")
`;}
@template.ui.bulk(content = @`
  @template.ui.dialog(frame = frame, label = "Change tags", about = "of the selected keys", action = path + "tags", content = @`
    @template.ui.field(label = "Tags to set", name = "set", hint = TagNotation.HINT)
    @template.ui.field(label = "Tags to remove", name = "remove", hint = "Their names, separated by commas.")
  `)
  @template.ui.dialog(frame = frame, label = "Suspend", about = "the selected keys", action = path + "suspend", content = @`
    <p class="muted">Applications can only verify, decrypt and unwrap with any version of these keys until they are activated again.</p>
    ${reason}
  `)
  @template.ui.dialog(frame = frame, label = "Activate", about = "the selected keys", action = path + "activate", content = reason)
  @template.ui.confirm(frame = frame, label = "Schedule deletion", about = "of the selected keys", action = path + "schedule-deletion", type = "delete",
      loss = "All versions of these keys will be destroyed. Until then they stay usable, and you can cancel each deletion.", content = @`
    @template.ui.field(label = "Waiting period", name = "after", value = "30d", pattern = "[0-9]+[dhms]", required = true, hint = "For example 12h or 30d.")
  `)
`)
