@import io.craton.hsm.core.admin.AdminOperation
@import io.craton.hsm.ops.api.key.CertificateEntry
@import io.craton.hsm.ops.api.key.Certificates
@import io.craton.hsm.ops.api.key.KeyEntry
@import io.craton.hsm.ops.console.key.KeyFormat
@import io.craton.hsm.ops.console.key.ShownKey
@import io.craton.hsm.ops.console.page.Frame
@import java.util.Map
@param Frame frame
@param ShownKey shown
@param boolean loggedIn
!{KeyEntry key = shown.entry();}
!{var force = @`
  @if(shown.details().certificates().stream().anyMatch(it -> it.matchesKey() && !KeyFormat.hasExpired(it)))
    <p class="loss">This replaces the valid certificate of the key. Programs use the new one at once.</p>
    @template.ui.check(label = "Force the replacement", name = "force",
        hint = "even if it is no renewal, such as an expired certificate, or a self-signed one for one from a CA")
  @endif
`;}
<div class="columns">
  @if(shown.details().publicKey() != null)
    @template.ui.section(id = "public-key", title = "Public key", content = @`
      @template.ui.text(value = shown.details().publicKey(), what = "the public key", file = "public-key.pem")
      @template.ui.cli(command = "craton-admin key public-key" + shown.selection())
      @if(shown.details().openSshKey() != null)
        <details>
          <summary>For OpenSSH</summary>
          @template.ui.text(value = shown.details().openSshKey(), what = "the OpenSSH key", file = "key.pub")
          @template.ui.cli(command = "craton-admin key public-key" + shown.selection() + " --openssh")
        </details>
      @endif
    `)
  @endif
  @template.ui.section(id = "certificates", title = "Certificates", content = @`
    @if(shown.details().certificates().isEmpty())
      <p class="muted">The token has no certificate for this key.</p>
    @endif
    @for(CertificateEntry certificate : shown.details().certificates())
      !{String subject = certificate.subject();}
      <details open="${shown.details().certificates().size() == 1}">
        <summary>${subject}
          @if(!certificate.matchesKey())
            @template.ui.badge(text = "For another key", tone = "bad")
          @elseif(KeyFormat.hasExpired(certificate))
            @template.ui.badge(text = "Expired", tone = "warn")
          @endif
        </summary>
        <dl class="facts">
          @template.ui.fact(name = "Issuer", value = certificate.issuer())
          @template.ui.fact(name = "Valid", content = @`
            @template.ui.time(frame = frame, at = certificate.notBefore(), style = "date") to
            @template.ui.time(frame = frame, at = certificate.notAfter(), style = "date")
          `)
          @template.ui.fact(name = "Serial number", content = @`@template.ui.code(value = certificate.serial(), what = "the serial number")`)
        </dl>
        @template.ui.text(value = certificate.pem(), what = "certificate " + certificate.serial(), file = "certificate.pem")
        @if(loggedIn && key.keyType() != null && frame.may(AdminOperation.OBJECT_DESTROY))
          @template.ui.confirm(frame = frame, label = "Destroy certificate", about = subject,
              action = shown.forms() + "/certificates/" + certificate.object() + "/destroy",
              loss = "This removes the certificate with serial number " + certificate.serial() + " from the token."
                  + " The key stays, and the certificate is not revoked.",
              cli = "craton-admin key destroy" + shown.token() + " --handle " + certificate.object() + " --only " + certificate.object())
        @endif
      </details>
    @endfor
    @if(loggedIn && key.keyType() != null)
      <div class="row">
        @if(shown.maySign() && frame.may(AdminOperation.KEY_CSR))
          @template.ui.dialog(frame = frame, label = "Create CSR", title = "Create a certificate signing request", action = shown.forms() + "/csr",
              cli = "craton-admin key csr" + shown.selection() + " --subject NAME", content = @`
            @template.ui.field(label = "Subject", name = "subject", required = true, value = "CN=" + key.label().replaceAll("[^A-Za-z0-9 ._*-]", ""),
                hint = "For example CN=pay.example.com,O=Example,C=DE")
            @template.ui.field(label = "Alternative names (optional)", name = "names", type = "textarea",
                hint = "DNS names, IP addresses, email addresses or URIs, one per line. A TLS server needs its DNS names here.")
          `)
        @endif
        @if(shown.maySign() && frame.may(AdminOperation.KEY_SELF_SIGN))
          @template.ui.dialog(frame = frame, label = "Self-sign", title = "Issue a self-signed certificate", submit = "Issue",
              action = shown.forms() + "/self-sign", cli = "craton-admin key self-sign" + shown.selection() + " --subject NAME", content = @`
            @template.ui.field(label = "Subject", name = "subject", required = true, hint = "For example CN=pay.example.com,O=Example,C=DE")
            @template.ui.field(label = "Alternative names (optional)", name = "names", type = "textarea",
                hint = "DNS names, IP addresses, email addresses or URIs, one per line.")
            @template.ui.field(label = "Lifetime in days", name = "days", type = "number", value = "365", required = true)
            @template.ui.check(label = "Certificate of a root CA", name = "authority")
            ${force}
          `)
        @endif
        @template.ui.dialog(frame = frame, requires = AdminOperation.KEY_IMPORT, label = "Add certificate", action = shown.forms() + "/certificates",
            cli = "craton-admin key import" + shown.token() + " FILE", fields = Map.of("key", key.key()), content = @`
          @template.ui.field(label = "PEM", name = "pem", type = "pem", required = true, placeholder = "-----BEGIN CERTIFICATE-----",
              hint = "The certificate of this key. Certificates of its chain become objects of their own.")
          ${force}
        `)
      </div>
    @endif
  `)
</div>
