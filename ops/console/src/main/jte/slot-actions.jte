<%-- The changes of a token. --%>
@import io.craton.hsm.core.admin.AdminOperation
@import io.craton.hsm.core.limit.StatefulSigning
@import io.craton.hsm.core.object.rules.Exemption
@import io.craton.hsm.ops.console.TokenRow
@import io.craton.hsm.ops.console.page.Frame
@import java.util.List
@import java.util.Map
@param Frame frame
@param TokenRow row
@param String statefulSigning = ""
!{String path = "/slots/" + row.slot();}
!{String about = "token " + row.name();}
!{String minimum = "At least " + row.token().minPinLength() + " bytes.";}
!{Map<String, String> serial = Map.of("serial", row.serial());}
@if(frame.may(AdminOperation.TOKEN_RENAME))
  @if(row.hasUserPinFailures())
    @template.ui.action(frame = frame, label = "Unlock user PIN", action = path + "/unlock",
        style = row.state().text().contains("locked") ? "primary" : "quiet", fields = Map.of("pin", "user"))
  @endif
  @if(row.hasSoPinFailures())
    @template.ui.action(frame = frame, label = "Unlock SO PIN", action = path + "/unlock", fields = Map.of("pin", "security-officer"))
  @endif
  @template.ui.menu(about = about, label = "Manage", content = @`
    @template.ui.dialog(frame = frame, label = "Rename", about = about, action = path + "/rename",
        cli = row.cli("token rename") + " --label LABEL", content = @`
      @template.ui.field(label = "Label", name = "label", value = row.label(), required = true,
          hint = "Keys, PINs and grants stay. Update the applications that find the token by its label.")
    `)
    @template.ui.dialog(frame = frame, label = "Change policy", about = about, submit = "Save", action = path + "/policy",
        cli = row.cli("token policy") + " --add-exemption EXEMPTION",
        fields = Map.of("shownKeyPolicy", row.token().policy().keyPolicy(), "shownAllow", String.join(",", row.token().policy().allow())), content = @`
      @template.ui.select(label = "Key policy", name = "keyPolicy", options = List.of("strict", "Strict", "compatible", "Compatible"),
          value = row.token().policy().keyPolicy(), hint = "Under the compatible policy, the token's users can find out the value of any extractable key.")
      @for(Exemption exemption : Exemption.values())
        @template.ui.check(label = "Allow " + exemption.description(), name = "allow[]", value = exemption.word(),
            checked = row.token().policy().allow().contains(exemption.word()))
      @endfor
    `)
    @template.ui.dialog(frame = frame, label = "Keep deleted keys", submit = "Save", action = path + "/retention",
        cli = row.cli("token policy") + " --keep-deleted DAYS", content = @`
      @template.ui.field(label = "Days", name = "days", type = "number", value = String.valueOf(row.token().policy().keepDeletedDays()), required = true,
          hint = "0 to 90. For this long, operators can bring back a deleted key. Less than 7 needs a second person.")
    `)
    @template.ui.dialog(frame = frame, label = "Set user PIN", action = path + "/user-pin", cli = row.cli("pin reset"), content = @`
      <p>The current user PIN stops working. This also unlocks the user PIN.</p>
      @template.ui.field(label = "SO PIN", name = "soPin", type = "password", required = true)
      @template.ui.field(label = "New user PIN", name = "newPin", type = "password", required = true, hint = minimum)
    `)
    @template.ui.dialog(frame = frame, label = "Change SO PIN", action = path + "/so-pin", cli = row.cli("pin change-so"), content = @`
      <p>The current SO PIN stops working. A lost SO PIN cannot be recovered. The user PIN and the keys stay.</p>
      @template.ui.field(label = "Current SO PIN", name = "soPin", type = "password", required = true)
      @template.ui.field(label = "New SO PIN", name = "newPin", type = "password", required = true, hint = minimum)
    `)
    @template.ui.dialog(frame = frame, label = "Set minimum PIN length", submit = "Save", action = path + "/pin-policy",
        cli = row.cli("token policy") + " --min-pin-length BYTES", content = @`
      @template.ui.field(label = "Minimum length", name = "minPinLength", type = "number", value = String.valueOf(row.token().minPinLength()), required = true,
          hint = "6 to 64 bytes. The current PINs stay valid.")
    `)
    @if(row.token().unattended())
      @template.ui.dialog(frame = frame, label = "Set PIN of an application", submit = "Set PIN", action = path + "/application-pin",
          cli = row.cli("pin set") + " --application NAME", content = @`
        <p>The application then logs in only with this PIN. Its current logins stay.</p>
        @template.ui.field(label = "Application", name = "application", required = true, hint = "The name of a registered application.")
        @template.ui.field(label = "User PIN of the token", name = "userPin", type = "password", required = true)
        @template.ui.field(label = "New PIN of the application", name = "newPin", type = "password", required = true, hint = minimum)
      `)
      @template.ui.dialog(frame = frame, label = "Make attended", about = about, action = path + "/unattended", cli = row.cli("token unattended off"),
          fields = Map.of("unattended", "false"), content = @`
        <p class="loss">This removes the PINs of all applications, also revoked ones, and ends their logins. Earlier backups still open its keys with
          the cluster key.</p>
        @template.ui.field(label = "User PIN", name = "userPin", type = "password", required = true)
      `)
    @else
      @template.ui.dialog(frame = frame, label = "Make unattended", about = about, action = path + "/unattended", cli = row.cli("token unattended on"),
          fields = Map.of("unattended", "true"), content = @`
        <p>Keys then rotate on schedule while nobody is logged in, and each application can have its own PIN.</p>
        <p class="loss">The cluster key with a node's disk or a backup then opens all its keys without a PIN.</p>
        @template.ui.field(label = "User PIN", name = "userPin", type = "password", required = true)
      `)
    @endif
    @if(row.token().device() == null)
      @template.ui.dialog(frame = frame, label = "Back up", about = about, action = path + "/backup",
          cli = row.cli("token backup") + " --out FILE", content = @`
        <p class="loss">Anyone with the file and its secret has all keys of the token, also those that are not extractable. Another operator must
          approve this.</p>
        <div class="fields">
          @template.ui.field(label = "SO PIN", name = "soPin", type = "password", required = true)
          @template.ui.field(label = "User PIN", name = "userPin", type = "password", required = true)
        </div>
        @template.ui.select(label = "Protect it with", name = "protection",
            options = List.of("passphrase", "A passphrase", "shares", "Shares for several people"))
        <div data-when="protection=passphrase">@template.ui.passphrase()</div>
        <div class="fields" data-when="protection=shares">
          @template.ui.field(label = "Number of shares", name = "shares", type = "number", value = "3", required = true)
          @template.ui.field(label = "Shares needed to open it", name = "threshold", type = "number", value = "2", required = true)
        </div>
      `)
    @endif
    @template.ui.dialog(frame = frame, label = "Set HSS and XMSS signing", submit = "Save", action = path + "/stateful-signing",
        cli = row.cli("token stateful-signing"), content = @`
      @template.ui.select(label = "Signing with stateful keys", name = "enabled", options = List.of("false", "Off", "true", "On"), value = statefulSigning)
      <p class="loss" data-when="enabled=true">${StatefulSigning.RISK}</p>
      <div data-when="enabled=true">@template.ui.check(label = "I accept this risk", name = "acceptRisk")</div>
    `)
    @template.ui.dialog(frame = frame, label = "Trust transport key", submit = "Trust", action = path + "/trust",
        cli = row.cli("transfer trust") + " --label LABEL --fingerprint HEX FILE", content = @`
      <p class="loss">Every extractable key of this token can then be sent to the owner of the transport key.</p>
      @template.ui.field(label = "Name of the target", name = "label", required = true)
      @template.ui.field(label = "Public key", name = "publicKey", type = "pem", required = true, placeholder = "-----BEGIN PUBLIC KEY-----")
      @template.ui.field(label = "Fingerprint", name = "fingerprint", required = true,
          hint = "Get it from the operator of the target, in another way than the public key.")
      @template.ui.field(label = "SO PIN", name = "soPin", type = "password", required = true)
    `)
    @template.ui.confirm(frame = frame, label = "Initialise", about = about, action = path + "/initialise", loss = row.loss() + " The user PIN is removed.",
        type = row.name(), cli = row.cli("token create --replace") + " --label LABEL", fields = Map.of("label", row.name()), content = @`
      @template.ui.field(label = "SO PIN", name = "soPin", type = "password", required = true)
    `)
    @template.ui.confirm(frame = frame, label = "Initialise without SO PIN", about = "(" + about + ")", action = path + "/force-init",
        loss = row.loss() + " Both PINs are replaced.", type = row.name(), cli = row.cli("token force-init"), fields = serial, content = @`
      <p>The label and the grants stay. Another operator must approve this. Then complete it under Approvals, with the same PINs.</p>
      @template.ui.field(label = "New SO PIN", name = "soPin", type = "password", required = true, hint = minimum)
      @template.ui.field(label = "New user PIN", name = "userPin", type = "password", required = true)
    `)
    @template.ui.confirm(frame = frame, label = "Delete", about = about, action = path + "/blank", loss = row.lossByDeletion() + row.lossOfGrants(),
        type = row.name(), cli = row.cli("token delete"), fields = serial, content = @`
      <p>Another operator must approve this. ${row.token().policy().undoingInWords()}</p>
    `)
  `)
@endif
