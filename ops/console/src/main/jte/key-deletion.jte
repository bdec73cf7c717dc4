<%-- The button that schedules the deletion of a key, or cancels it. --%>
@import io.craton.hsm.core.admin.AdminOperation
@import io.craton.hsm.ops.console.key.KeyFormat
@import io.craton.hsm.ops.console.key.ShownKey
@import io.craton.hsm.ops.console.page.Frame
@param Frame frame
@param ShownKey shown
@if(shown.entry().deletionAt() != null)
  @template.ui.action(frame = frame, requires = AdminOperation.KEY_DELETION_CANCEL, label = "Cancel deletion", action = shown.forms() + "/cancel-deletion")
@elseif(frame.may(AdminOperation.KEY_DELETION_SET))
  @template.ui.confirm(frame = frame, label = "Schedule deletion", about = "of " + KeyFormat.label(shown.entry()),
      action = shown.forms() + "/schedule-deletion",
      loss = "All versions of this key will be destroyed, with their public keys, certificates and copies."
          + " Until then it only decrypts and verifies, and you can cancel the deletion.",
      cli = "craton-admin key deletion schedule" + shown.selection() + " --after 30d", content = @`
    @template.ui.field(label = "Waiting period", name = "after", value = "30d", pattern = "[0-9]+[dhms]", required = true, hint = "For example 12h or 30d.")
  `)
@endif
