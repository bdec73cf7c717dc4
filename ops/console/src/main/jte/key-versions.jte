@import io.craton.hsm.core.key.Key
@import io.craton.hsm.core.lifecycle.KeyState
@import io.craton.hsm.core.admin.AdminOperation
@import io.craton.hsm.ops.api.key.VersionList
@import io.craton.hsm.ops.console.key.ShownKey
@import io.craton.hsm.ops.console.page.Columns
@import io.craton.hsm.ops.console.page.CommandLines
@import io.craton.hsm.ops.console.page.Frame
@import io.craton.hsm.ops.console.page.Listing
@import java.util.Map
@param Frame frame
@param ShownKey shown
@param VersionList versions
@param Listing<VersionList.VersionEntry> list
!{var current = versions.versions().stream().filter(it -> it.stage() == Key.Stage.CURRENT).findFirst().orElse(null);}
!{var staged = versions.versions().stream().filter(it -> it.stage() == Key.Stage.STAGED).findFirst().orElse(null);}
!{var schedule = versions.schedule();}
!{String keys = shown.list() + "/";}
!{String target = current == null ? shown.forms() : keys + current.key();}
!{var warning = @`@if(versions.rotationWarning() != null)<p class="loss">${versions.rotationWarning().words()}</p>@endif`;}
!{String period = "[0-9]+[dhms]|0";}
!{String overlap = schedule == null ? "7d" : schedule.overlap();}
!{var overlapField = @`
@template.ui.field(label = "Overlap", name = "overlap", value = overlap, pattern = period, required = true,
    hint = "How long the previous version stays active, such as 12h or 7d. Afterwards it can only verify, decrypt and unwrap.")
`;}
<p>${current == null ? "This key has no current version." : "Applications that look for " + current.label() + " get version " + current.version() + "."}</p>
!{String imports = "/slots/" + shown.details().slot() + "/import";}
!{String name = current == null ? "" : CommandLines.quoted(current.label());}
<div class="row">
@if(shown.isData())
@if(current != null && frame.may(AdminOperation.KEY_IMPORT))
@template.ui.dialog(frame = frame, label = "Store new version", style = "primary", action = imports,
    fields = Map.of("secret", "true", "newVersion", "true", "key", current.key()),
    cli = "craton-admin secret put" + shown.token() + " " + name + " FILE", content = @`
<p class="muted">The new version takes over the name at once. Earlier versions stay readable.</p>
@template.ui.file(label = "Value", name = "file", maxBytes = 32 * 1024)
`)
@endif
@elseif(staged != null && frame.may(AdminOperation.KEY_ROTATION_COMPLETE))
@template.ui.dialog(frame = frame, label = "Complete rotation", style = "primary", action = keys + staged.key() + "/complete-rotation",
    cli = "craton-admin key rotation complete" + shown.selection(), content = @`
${warning}
<p class="muted">Version ${staged.version()} takes over the label at once.</p>
${overlapField}
@template.ui.check(label = "Even if it lacks a certificate, trust, grants or limits", name = "force")
`)
@elseif(current != null && frame.may(AdminOperation.KEY_ROTATE))
@template.ui.dialog(frame = frame, label = "Rotate now", style = "primary", action = target + "/rotate",
    cli = "craton-admin key rotate" + shown.selection(), content = @`
${warning}
<p class="muted">A new key of the same kind takes over the label. If this key has a certificate in the token, the new version is only
  staged: applications get it after you have added its certificate and completed the rotation.</p>
${overlapField}
@template.ui.check(label = "Only stage the new version", name = "stage", hint = "Choose this if the certificate or public key is kept outside the token.")
`)
@endif
@if(!shown.isData() && current != null && staged == null && frame.may(AdminOperation.KEY_IMPORT))
@template.ui.dialog(frame = frame, label = "Import version", action = imports, fields = Map.of("newVersion", "true", "key", current.key()),
    cli = "craton-admin key import" + shown.token() + " --label " + name + " --as-new-version FILE", content = @`
${warning}
<p class="muted">The key in the file takes over the label. If it lacks a certificate that this key has, it is only staged.</p>
@template.ui.file(label = "File", name = "file", maxBytes = 32 * 1024)
<div class="fields">
@template.ui.field(label = "Password", name = "password", type = "password", hint = "Only if the file has one.")
@template.ui.field(label = "Alias (optional)", name = "alias", hint = "Selects one key of a keystore.")
</div>
${overlapField}
@template.ui.check(label = "Only stage the new version", name = "stage")
`)
@endif
!{boolean canUndo = current != null && versions.versions().stream().anyMatch(it -> it.version() < current.version() && it.state() == KeyState.ACTIVE);}
@if(!shown.isData() && canUndo && staged == null && frame.may(AdminOperation.KEY_ROTATION_UNDO))
@template.ui.dialog(frame = frame, label = "Undo rotation", action = target + "/undo-rotation",
    cli = "craton-admin key rotate" + shown.selection() + " --undo", content = @`
<p class="muted">The previous version takes the label back. Version ${current.version()} is kept, so its data stays readable.</p>
@template.ui.field(label = "Overlap", name = "overlap", value = overlap, pattern = period, required = true,
    hint = "How long the newer version stays active, such as 0, 12h or 7d.")
@template.ui.check(label = "Even if an application loses access", name = "force")
`)
@endif
@if(!shown.isData() && current != null && frame.may(AdminOperation.KEY_ROTATION_SET))
@template.ui.dialog(frame = frame, label = schedule == null ? "Set schedule" : "Change schedule", action = target + "/schedule",
    cli = "craton-admin key rotation set" + shown.selection() + " --every 90d", content = @`
${warning}
@template.ui.field(label = "Interval", name = "every", value = schedule == null ? "90d" : schedule.every(), pattern = period, required = true,
    hint = "It starts now. A private key is rotated only if the token is unattended or an application is logged in.")
${overlapField}
@template.ui.check(label = "Only stage each new version", name = "stage", checked = schedule != null && schedule.staged())
`)
@endif
@if(schedule != null && frame.may(AdminOperation.KEY_ROTATION_REMOVE))
@template.ui.action(frame = frame, label = "Remove schedule", action = target + "/unschedule")
@endif
</div>
@if(schedule == null && !shown.isData())
<p class="muted">This key has no rotation schedule.</p>
@elseif(schedule != null)
<p>A new version is ${schedule.staged() ? "staged" : "generated"} every ${schedule.every()}, with an overlap of ${overlap}. Next:
  @template.ui.time(frame = frame, at = schedule.nextAt())</p>
@endif
@if(staged != null)
<p>Version ${staged.version()} is staged.
  @if(current != null && current.hasCertificate() && !staged.hasCertificate())
    <a href="${keys}${staged.key()}?view=certificates">Request and import its certificate</a>, then complete the rotation.
  @endif
</p>
@endif
@template.ui.table(pages = list, columns = Columns.of("Version", "Stage", "State", "Created", "Active until").wideOnly("Last used"), content = @`
  @for(VersionList.VersionEntry version : list.rows())
  !{String stage = version.stage().word();}
  <tr>
  <th scope="row"><a href="${keys}${version.key()}">Version ${version.version()}</a><span class="sub">${version.label()}</span></th>
  <td data-label="Stage">@template.ui.badge(text = stage, tone = stage.equals("current") ? "good" : stage.equals("staged") ? "warn" : "")</td>
  <td data-label="State">@template.key-availability(now = version.availability())</td>
  <td data-label="Created">@template.ui.time(frame = frame, at = version.createdAt(), none = "not recorded")</td>
  <td data-label="Active until">@template.ui.time(frame = frame, at = version.activeUntil(),
      none = version.state() == KeyState.ACTIVE ? "no end date" : "not active")</td>
  <td class="wide-only">@template.ui.time(frame = frame, at = version.lastUsedAt())</td>
  </tr>
  @endfor
`)
