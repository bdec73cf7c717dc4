@import com.fasterxml.jackson.databind.JsonNode
@import io.craton.hsm.core.admin.AdminOperation
@import io.craton.hsm.ops.console.page.Frame
@import io.craton.hsm.ops.console.page.Listing
@import java.util.List
@param Frame frame
@param String slot
@param JsonNode current
@param JsonNode staged
@param JsonNode schedule
@param Listing<JsonNode> list
!{String keys = "/slots/" + slot + "/keys/";}
!{String path = keys + current.path("key").asText();}
!{String selection = " --slot " + slot + " --handle " + (current.isMissingNode() ? staged : current).path("key").asText();}
!{String period = "[0-9]+[dhms]|0";}
!{String overlap = schedule.path("overlap").asText("7d");}
!{String overlapHint = "How long the previous version stays active, such as 12h or 7d. Afterwards it can only verify, decrypt and unwrap.";}
@template.layout(frame = frame, lead = current.isMissingNode() ? "This key has no current version." : "Applications that look for " + current.path("label").asText() + " get version " + current.path("version").asText() + ".", actions = @`
@if(!staged.isMissingNode() && frame.may(AdminOperation.KEY_ROTATION_COMPLETE))
@template.ui.dialog(frame = frame, label = "Complete rotation", style = "primary", action = keys + staged.path("key").asText() + "/complete-rotation", cli = "craton-admin key rotation complete" + selection, content = @`
<p class="muted">Version ${staged.path("version").asText()} takes over the label at once.</p>
@template.ui.field(label = "Overlap", name = "overlap", value = overlap, pattern = period, required = true, hint = overlapHint)
@template.ui.check(label = "Even if it lacks a certificate, trust, grants or limits", name = "force")
`)
@elseif(!current.isMissingNode() && frame.may(AdminOperation.KEY_ROTATE))
@template.ui.dialog(frame = frame, label = "Rotate now", style = "primary", action = path + "/rotate", cli = "craton-admin key rotate" + selection, content = @`
<p class="muted">A new key of the same kind takes over the label. If this key has a certificate in the token, the new one is only staged.</p>
@template.ui.field(label = "Overlap", name = "overlap", value = overlap, pattern = period, required = true, hint = overlapHint)
@template.ui.check(label = "Only stage the new version", name = "stage", hint = "Choose this if the certificate or public key is kept outside the token.")
`)
@endif
@if(!current.isMissingNode() && frame.may(AdminOperation.KEY_ROTATION_SET))
@template.ui.dialog(frame = frame, label = schedule.isMissingNode() ? "Set schedule" : "Change schedule", action = path + "/schedule", cli = "craton-admin key rotation set" + selection + " --every 90d", content = @`
@template.ui.field(label = "Interval", name = "every", value = schedule.path("every").asText("90d"), pattern = period, required = true, hint = "It starts now. A private key is rotated only while an application is logged in to the token.")
@template.ui.field(label = "Overlap", name = "overlap", value = overlap, pattern = period, required = true, hint = overlapHint)
@template.ui.check(label = "Only stage each new version", name = "stage", checked = schedule.path("staged").asBoolean())
`)
@endif
@if(!schedule.isMissingNode() && frame.may(AdminOperation.KEY_ROTATION_REMOVE))
@template.ui.action(frame = frame, label = "Remove schedule", action = path + "/unschedule")
@endif
`, content = @`
@if(schedule.isMissingNode())
<p class="muted">This key has no rotation schedule.</p>
@else
<p>A new version is ${schedule.path("staged").asBoolean() ? "staged" : "generated"} every ${schedule.path("every").asText()}, with an overlap of ${overlap}. Next: @template.ui.time(frame = frame, at = schedule.path("nextAt").asText())</p>
@endif
@if(!staged.isMissingNode())
<p>Version ${staged.path("version").asText()} is staged.@if(current.path("hasCertificate").asBoolean() && !staged.path("hasCertificate").asBoolean()) <a href="${keys}${staged.path("key").asText()}?view=certificates">Request and import its certificate</a>, then complete the rotation.@endif</p>
@endif
<table class="stack">
<thead><tr><th scope="col">Version</th><th scope="col">Stage</th><th scope="col">State</th><th scope="col">Created</th><th scope="col">Active until</th><th scope="col" class="wide-only">Last used</th></tr></thead>
<tbody>
@for(JsonNode version : list.rows())
!{String stage = version.path("stage").asText();}
<tr>
<th scope="row"><a href="${keys}${version.path("key").asText()}">Version ${version.path("version").asText()}</a><span class="sub">${version.path("label").asText()}</span></th>
<td data-label="Stage">@template.ui.badge(text = stage, tone = stage.equals("current") ? "good" : stage.equals("staged") ? "warn" : "")</td>
<td data-label="State">${version.path("state").asText()}</td>
<td data-label="Created">@template.ui.time(frame = frame, at = version.path("createdAt").asText(), none = "not recorded")</td>
<td data-label="Active until">@template.ui.time(frame = frame, at = version.path("activeUntil").asText(), none = version.path("state").asText().equals("active") ? "no end" : "not active")</td>
<td class="wide-only">@template.ui.time(frame = frame, at = version.path("lastUsedAt").asText())</td>
</tr>
@endfor
</tbody>
</table>
@template.ui.pager(list = list)
`)
