<%-- The use of a key on approval. --%>
@import io.craton.hsm.core.admin.AdminOperation
@import io.craton.hsm.ops.console.key.KeyFormat
@import io.craton.hsm.ops.console.key.ShownKey
@import io.craton.hsm.ops.console.page.Format
@import io.craton.hsm.ops.console.page.Frame
@import java.util.List
@param Frame frame
@param ShownKey shown
@if(shown.hasSecret() && frame.may(AdminOperation.ACCESS_REQUEST))
  @template.ui.section(id = "approval", title = "Use on approval", content = @`
    <p class="muted">
      ${shown.needsApproval() ? "Every use of this key needs an approval."
          : "Only applications whose grant is \"On approval\" must ask before they use this key."}
    </p>
    <div class="row">
      @template.ui.dialog(frame = frame, label = "Request access", action = shown.forms() + "/request-access",
          cli = "craton-admin access request" + shown.token() + " --application NAME --key NAME --reason TEXT", content = @`
        <p class="muted">Ask the approvers to let an application use this key for a limited time.</p>
        @template.ui.field(label = "Application", name = "application", required = true,
            suggestions = Format.options(shown.details().usersOnApproval().stream()))
        <div class="fields">
          @template.ui.select(label = "Operation", name = "operations", value = shown.entry().usages().contains("sign") ? "sign" : "decrypt",
              options = List.of("sign", "Sign", "verify", "Verify", "encrypt", "Encrypt", "decrypt", "Decrypt"))
          @template.ui.field(label = "Number of uses", name = "uses", value = "1", pattern = "[1-9][0-9]{0,4}")
          @template.ui.field(label = "Period", name = "period", value = "1h", hint = "For example 30m or 1h. It starts with the last approval.")
        </div>
        @template.ui.field(label = "Digests (optional)", name = "digests", hint = "The SHA-256 of each file that may be signed. Leave it empty for any data.")
        @template.ui.field(label = "Mechanism (optional)", name = "mechanism",
            hint = "For example AES_CBC_PAD. Without one, only authenticated modes may encrypt and decrypt.")
        @template.ui.field(label = "Reason", name = "reason", required = true)
      `)
      @if(!shown.needsApproval())
        @template.ui.dialog(frame = frame, label = "Require approval", about = "for " + KeyFormat.label(shown.entry()),
            action = shown.forms() + "/require-approval", cli = "craton-admin key require-approval" + shown.selection(), content = @`
          <p>From now on, no application can use any version of this key without an approval, and nobody can copy or
            export it. Undoing this needs the same approvals as a use.</p>
          <p class="muted">A security officer must first set the number of approvals: the rule "use" under Operators, Rules.</p>
        `)
      @endif
    </div>
  `)
@endif
