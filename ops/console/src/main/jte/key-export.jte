@import io.craton.hsm.core.admin.AdminOperation
@import io.craton.hsm.ops.api.key.ObjectView
@import io.craton.hsm.ops.console.key.ShownKey
@import io.craton.hsm.ops.console.page.Frame
@import java.util.List
@import java.util.Map
@param Frame frame
@param ShownKey shown
!{ObjectView main = shown.main();}
!{boolean isReadable = main.extractable() && !main.sensitive();}
!{boolean isSecret = "secret-key".equals(main.objectClass());}
!{var password = @`
  @template.ui.field(label = "Password of the file", name = "password", type = "password", required = true, pattern = ".{12,}",
      hint = "At least 12 characters.")
`;}
@if(frame.may(AdminOperation.KEY_EXPORT) && shown.isData())
  @template.ui.dialog(frame = frame, label = "Read value", title = "Read the secret", action = shown.forms() + "/export", fields = Map.of("format", "raw"),
      cli = "craton-admin secret get" + shown.selection(), content = @`
    <p class="muted">You get the value as a file that is not encrypted. The audit log records that you have read it.</p>
  `)
@elseif(frame.may(AdminOperation.KEY_EXPORT) && isReadable)
  @template.ui.dialog(frame = frame, label = "Export", title = "Export the key", action = shown.forms() + "/export",
      cli = "craton-admin key export" + shown.selection() + " --format pkcs12 --out FILE", content = @`
    <p class="muted">Anyone with the file and its password has the key. The HSM cannot suspend, limit or audit that copy.</p>
    @template.ui.select(label = "Format", name = "format",
        options = isSecret ? List.of("pkcs12", "PKCS#12 (Java keystore)")
            : List.of("pkcs12", "PKCS#12, also for Java", "pem", "PEM with certificates", "pkcs8", "PKCS#8 (DER)", "jks", "JKS (weak encryption)"))
    ${password}
  `)
@elseif(frame.may(AdminOperation.KEY_EXPORT) && !shown.details().certificates().isEmpty())
  @template.ui.dialog(frame = frame, label = "Export chain", title = "Export the certificate chain", action = shown.forms() + "/export",
      fields = Map.of("certificatesOnly", "true"), cli = "craton-admin key export" + shown.selection() + " --certificates-only --out FILE", content = @`
    <p class="muted">The file contains the newest certificate and its issuers, and no private key.</p>
    @template.ui.select(label = "Format", name = "format", options = List.of("pem", "PEM", "pkcs12", "PKCS#12, also for Java", "jks", "JKS"))
    <div data-when="format=pkcs12,jks">
      ${password}
    </div>
  `)
@endif
