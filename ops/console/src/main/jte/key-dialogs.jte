@import io.craton.hsm.core.admin.AdminOperation
@import io.craton.hsm.ops.console.page.Frame
@import java.util.List
@param Frame frame
@param String slot
@param String token
@if(frame.may(AdminOperation.KEY_GENERATE))
  @template.ui.dialog(frame = frame, label = "Generate key", style = "primary", action = "/slots/" + slot + "/generate", cli = "craton-admin key generate" + token + " --type TYPE --label LABEL", content = @`
    <p class="muted">The key is generated in the HSM and can never be exported.</p>
    @template.ui.field(label = "Label", name = "label", required = true, hint = "Applications find the key by its label.")
    @template.ui.select(label = "Type", name = "type", options = List.of("ec", "EC key pair", "rsa", "RSA key pair", "ed25519", "Ed25519 key pair", "hss", "HSS key pair (stateful)", "xmss", "XMSS key pair (stateful)", "aes", "AES key", "generic-secret", "HMAC key"))
    <div class="fields" data-when="type=ec">
      @template.ui.select(label = "Curve", name = "curve", options = List.of("P-256", "P-256", "P-384", "P-384", "P-521", "P-521", "secp256k1", "secp256k1", "brainpoolP256r1", "brainpoolP256r1", "brainpoolP384r1", "brainpoolP384r1", "brainpoolP512r1", "brainpoolP512r1"))
      @template.ui.select(label = "Usage", name = "usage", options = List.of("sign", "Sign", "derive", "Agree on keys (ECDH)"))
    </div>
    <div class="fields" data-when="type=rsa">
      @template.ui.select(label = "Size", name = "bits", value = "3072", options = List.of("2048", "2048 bits", "3072", "3072 bits", "4096", "4096 bits"))
      @template.ui.select(label = "Usage", name = "usage", options = List.of("sign", "Sign", "encrypt", "Decrypt", "wrap", "Unwrap keys", "sign,encrypt", "Sign and decrypt"))
    </div>
    <div class="fields" data-when="type=hss">
      @template.ui.select(label = "Signatures", name = "parameters", hint = "The key cannot sign after a restore or recovery.", options = List.of("H10/W4+H10/W4", "1,048,576 (H10/W4+H10/W4)", "H15/W4", "32,768 (LMS, H15/W4)", "H10/W8", "1,024 (LMS, H10/W8)"))
    </div>
    <div class="fields" data-when="type=xmss">
      @template.ui.select(label = "Signatures", name = "parameters", hint = "The key cannot sign after a restore or recovery.", options = List.of("XMSS-SHA2_10_256", "1,024 (XMSS-SHA2_10_256)", "XMSSMT-SHA2_20/2_256", "1,048,576 (XMSSMT-SHA2_20/2_256)"))
    </div>
    <div class="fields" data-when="type=aes">
      @template.ui.select(label = "Size", name = "bits", options = List.of("256", "256 bits", "192", "192 bits", "128", "128 bits"))
      @template.ui.select(label = "Usage", name = "usage", options = List.of("encrypt", "Encrypt and decrypt", "wrap", "Wrap and unwrap keys", "sign", "Compute MACs", "derive", "Derive keys"))
    </div>
    @template.ui.field(label = "ID (optional)", name = "id", pattern = "([0-9a-fA-F]{2})*", hint = "Hexadecimal. A key pair gets a random ID if you leave it empty.")
    @template.ui.check(label = "Extractable", name = "extractable", hint = "The key can be wrapped and transferred to other tokens.")
  `)
@endif
@if(frame.may(AdminOperation.KEY_IMPORT))
  @template.ui.dialog(frame = frame, label = "Import", title = "Import a key or certificate", action = "/slots/" + slot + "/import", cli = "craton-admin key import" + token + " --label LABEL FILE", content = @`
    @template.ui.select(label = "Source", name = "source", options = List.of("text", "PEM text", "file", "File (PKCS#12, JKS, DER, PEM)"))
    <div data-when="source=text">
      @template.ui.field(label = "PEM", name = "pem", type = "pem", required = true, placeholder = "-----BEGIN PRIVATE KEY-----", hint = "A private key, a public key, or certificates.")
    </div>
    <div class="fields" data-when="source=file">
      @template.ui.file(label = "File", name = "file", maxBytes = 32 * 1024)
      @template.ui.field(label = "Alias (optional)", name = "alias", placeholder = "all entries")
    </div>
    <div class="fields">
      @template.ui.field(label = "Label", name = "label", hint = "Required for a new key without an alias.")
      @template.ui.field(label = "Password", name = "password", type = "password", hint = "Only if the key or file has one.")
    </div>
    <div class="fields">
      @template.ui.select(label = "Usage", name = "usage", options = List.of("", "Default for the type", "sign", "Sign", "encrypt", "Decrypt", "wrap", "Unwrap keys", "derive", "Agree on keys"))
      @template.ui.field(label = "ID (optional)", name = "id", pattern = "([0-9a-fA-F]{2})*", placeholder = "random")
    </div>
    @template.ui.check(label = "Exportable", name = "exportable", hint = "(every user of the token can read the key)")
  `)
@endif
