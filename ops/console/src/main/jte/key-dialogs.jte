@import io.craton.hsm.core.admin.AdminOperation
@import io.craton.hsm.core.key.KeySpec
@import io.craton.hsm.core.object.TagNotation
@import io.craton.hsm.ops.console.key.KeyChoices
@import io.craton.hsm.ops.console.page.Frame
@import java.util.List
@import java.util.Map
@param Frame frame
@param String slot
@param String token
@template.ui.dialog(frame = frame, requires = AdminOperation.KEY_GENERATE, label = "Generate key", style = "primary", action = "/slots/" + slot + "/generate",
    cli = "craton-admin key generate" + token + " --type TYPE --label LABEL", content = @`
  <p class="muted">The token generates the key. Applications can use it, but cannot read its secret value.</p>
  @template.ui.field(label = "Label", name = "label", required = true, hint = "Applications find the key by its label.")
  @template.ui.select(label = "Type", name = "type", value = "ec", options = KeyChoices.types())
  @for(KeySpec.Family family : KeySpec.families())
    @if(family.sizes().size() > 1 || family.purposes().size() > 1)
      <div class="fields" data-when="type=${family.name()}">
        @if(family.sizes().size() > 1)
          @template.ui.select(label = KeyChoices.sizeLabel(family), name = KeyChoices.sizeField(family), options = KeyChoices.sizes(family),
              hint = family.type().isStateful() ? "The key cannot sign after a restore or recovery." : "")
        @endif
        @if(family.purposes().size() > 1)
          @template.ui.select(label = "Usage", name = "usage", options = KeyChoices.usages(family))
        @endif
      </div>
    @endif
  @endfor
  <div class="fields">
    @template.ui.field(label = "Valid from (optional)", name = "validFrom", type = "date", hint = "The first day of use, in UTC.")
    @template.ui.field(label = "Valid until (optional)", name = "validUntil", type = "date", hint = "The last day of use, in UTC.")
  </div>
  @template.ui.field(label = "Tags (optional)", name = "tags", hint = TagNotation.HINT)
  @template.ui.field(label = "ID (optional)", name = "id", pattern = "([0-9a-fA-F]{2})*", hint = "Hexadecimal. The key gets a random ID if you leave it empty.")
  @template.ui.check(label = "Extractable", name = "extractable", hint = "The key can be wrapped and transferred to other tokens.")
  @template.ui.select(label = "Mechanisms", name = "bound",
      options = java.util.List.of("", "Bound if the key only encrypts", "true", "Bound to its usage", "false", "All, also modes such as AES-CBC"),
      hint = "A bound key allows only the standard mechanisms of its usage, such as AES-GCM. You cannot change this later.")
`)
@if(frame.may(AdminOperation.KEY_IMPORT))
  @template.ui.dialog(frame = frame, label = "Import", title = "Import a key or certificate", action = "/slots/" + slot + "/import",
      cli = "craton-admin key import" + token + " --label LABEL FILE", content = @`
    @template.ui.select(label = "Source", name = "source", options = List.of("text", "PEM text", "file", "File (PKCS#12, JKS, DER, PEM)"))
    @template.ui.field(when = "source=text", label = "PEM", name = "pem", type = "pem", required = true, placeholder = "-----BEGIN PRIVATE KEY-----",
        hint = "A private key, a public key, or certificates.")
    <div class="fields" data-when="source=file">
      @template.ui.file(label = "File", name = "file", maxBytes = 32 * 1024)
      @template.ui.field(label = "Alias (optional)", name = "alias", placeholder = "all entries")
    </div>
    <div class="fields">
      @template.ui.field(label = "Label", name = "label", hint = "Required for a new key without an alias.")
      @template.ui.field(label = "Password", name = "password", type = "password", hint = "Only if the key or file has one.")
    </div>
    <div class="fields">
      @template.ui.select(label = "Usage", name = "usage",
          options = List.of("", "Default for the type", "sign", "Sign", "encrypt", "Decrypt", "wrap", "Unwrap keys", "derive", "Agree on keys"))
      @template.ui.field(label = "ID (optional)", name = "id", pattern = "([0-9a-fA-F]{2})*", placeholder = "random")
    </div>
    @template.ui.check(label = "Exportable", name = "exportable", hint = "(operators, and applications that may export, can read it)")
  `)
  @template.ui.dialog(frame = frame, label = "Store secret", action = "/slots/" + slot + "/import", fields = Map.of("secret", "true"),
      cli = "craton-admin secret put" + token + " NAME FILE", content = @`
    <p class="muted">Unlike a key, a secret can be read back, for example a password.</p>
    @template.ui.field(label = "Name of the secret", name = "label", required = true)
    @template.ui.file(label = "Value", name = "file", maxBytes = 32 * 1024)
  `)
@endif
