<%-- The buttons that change the state of a key. --%>
@import io.craton.hsm.core.Printable
@import io.craton.hsm.core.admin.AdminOperation
@import io.craton.hsm.core.lifecycle.KeyState
@import io.craton.hsm.ops.console.key.KeyFormat
@import io.craton.hsm.ops.console.key.ShownKey
@import io.craton.hsm.ops.console.page.Frame
@import java.util.List
@param Frame frame
@param ShownKey shown
!{String label = shown.entry().versions() > 1 ? Printable.of(Printable.shortened(shown.entry().name())) : KeyFormat.label(shown.entry());}
!{String options = shown.selection() + (shown.entry().label().equals(shown.entry().name()) ? "" : " --all-versions") + " --reason REASON";}
!{String holdOptions = shown.selection() + " --reason REASON";}
!{var reason = @`
  @template.ui.field(label = "Reason", name = "reason", required = true, hint = "The token and the audit log keep it.")
  @if(shown.entry().versions() > 1)
    @template.ui.select(label = "Versions", name = "allVersions", value = "true",
        options = List.of("true", "All versions", "false", "Only version " + shown.entry().version()))
  @endif
`;}
@if(KeyFormat.mayBecome(shown.details(), KeyState.ACTIVE) && frame.may(AdminOperation.KEY_ACTIVATE))
  @template.ui.dialog(frame = frame, label = "Activate", about = label, action = shown.forms() + "/activate",
      cli = "craton-admin key activate" + options, content = @`
    <p class="muted">Applications can use the key at once.</p>
    ${reason}
  `)
@endif
@if(KeyFormat.mayBecome(shown.details(), KeyState.SUSPENDED) && frame.may(AdminOperation.KEY_SUSPEND))
  @template.ui.dialog(frame = frame, label = "Suspend", about = label, action = shown.forms() + "/suspend",
      cli = "craton-admin key suspend" + options, content = @`
    <p class="muted">Applications can only verify, decrypt and unwrap with the key until it is activated again.</p>
    ${reason}
  `)
@endif
@if(KeyFormat.mayBecome(shown.details(), KeyState.DEACTIVATED) && frame.may(AdminOperation.KEY_DEACTIVATE))
  @template.ui.confirm(frame = frame, label = "Deactivate", about = label, action = shown.forms() + "/deactivate",
      cli = "craton-admin key deactivate" + options,
      loss = "The key will never sign or encrypt again. It can still verify, decrypt and unwrap.", content = reason)
@endif
@if(KeyFormat.mayBecome(shown.details(), KeyState.COMPROMISED) && frame.may(AdminOperation.KEY_COMPROMISE))
  @template.ui.dialog(frame = frame, label = "Mark as compromised", title = "Mark " + label + " as compromised?", danger = true,
      action = shown.forms() + "/compromise", cli = "craton-admin key compromise" + options, content = @`
    <p class="loss">The key will never sign or encrypt again. Revoke its certificates at your CA.</p>
    ${reason}
  `)
@endif
!{var record = shown.details().stateRecord();}
@if(record != null && !record.holds().isEmpty() && frame.may(AdminOperation.KEY_ENABLE))
  @template.ui.dialog(frame = frame, label = "Enable", about = label, action = shown.forms() + "/enable",
      cli = "craton-admin key enable" + holdOptions, content = @`
    <p class="muted">The key returns to its other state, unless it is waiting for its deletion.</p>
    @template.ui.field(label = "Reason", name = "reason", required = true, hint = "The audit log keeps it.")
  `)
@endif
@if(record != null && !record.holds().contains("operator") && frame.may(AdminOperation.KEY_DISABLE))
  @template.ui.dialog(frame = frame, label = "Disable", about = label, action = shown.forms() + "/disable",
      cli = "craton-admin key disable" + holdOptions, content = @`
    <p class="muted">Applications cannot use any version, not even to decrypt, until an operator enables the key.</p>
    @template.ui.field(label = "Reason", name = "reason", required = true, hint = "The audit log keeps it.")
  `)
@endif
