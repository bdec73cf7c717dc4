@import com.fasterxml.jackson.databind.JsonNode
@import io.craton.hsm.core.admin.AdminOperation
@import io.craton.hsm.ops.console.page.Frame
@import io.craton.hsm.ops.console.key.KeyFormat
@import java.util.Map
@param Frame frame
@param JsonNode details
@param boolean loggedIn
@param String path
@param String selection
!{JsonNode key = details.path("key");}
<div class="columns">
  @if(details.has("publicKey"))
    <section aria-labelledby="public-key">
      <h2 id="public-key">Public key</h2>
      @template.ui.text(value = details.path("publicKey").asText(), what = "the public key", file = "public-key.pem")
      @template.ui.cli(command = "craton-admin key public-key" + selection)
      @if(details.has("openSshKey"))
        <details>
          <summary>For OpenSSH</summary>
          @template.ui.text(value = details.path("openSshKey").asText(), what = "the OpenSSH key", file = "key.pub")
          @template.ui.cli(command = "craton-admin key public-key" + selection + " --openssh")
        </details>
      @endif
    </section>
  @endif
  <section aria-labelledby="certificates">
    <h2 id="certificates">Certificates</h2>
    @if(details.path("certificates").isEmpty())
      <p class="muted">The token has no certificate for this key.</p>
    @endif
    @for(JsonNode certificate : details.path("certificates"))
      !{String subject = certificate.path("subject").asText();}
      <details open="${details.path("certificates").size() == 1}">
        <summary>${subject}
          @if(!certificate.path("matchesKey").asBoolean())
            @template.ui.badge(text = "For another key", tone = "bad")
          @elseif(KeyFormat.hasExpired(certificate))
            @template.ui.badge(text = "Expired", tone = "warn")
          @endif
        </summary>
        <dl class="facts">
          @template.ui.fact(name = "Issuer", value = certificate.path("issuer").asText())
          @template.ui.fact(name = "Valid", content = @`@template.ui.time(frame = frame, at = certificate.path("notBefore").asText(), style = "date") to @template.ui.time(frame = frame, at = certificate.path("notAfter").asText(), style = "date")`)
          @template.ui.fact(name = "Serial number", content = @`@template.ui.code(value = certificate.path("serial").asText(), what = "the serial number")`)
        </dl>
        @template.ui.text(value = certificate.path("pem").asText(), what = "certificate " + certificate.path("serial").asText(), file = "certificate.pem")
        @if(loggedIn && key.has("keyType") && frame.may(AdminOperation.OBJECT_DESTROY))
          @template.ui.confirm(frame = frame, label = "Destroy certificate", about = subject, action = path + "/certificates/" + certificate.path("object").asText() + "/destroy", loss = "This removes the certificate with serial number " + certificate.path("serial").asText() + " from the token. The key stays, and the certificate is not revoked.", cli = "craton-admin object destroy --slot " + details.path("slot").asText() + " " + certificate.path("object").asText())
        @endif
      </details>
    @endfor
    @if(loggedIn && key.has("keyType"))
      <div class="row">
        @if(KeyFormat.maySign(details) && frame.may(AdminOperation.KEY_CSR))
          @template.ui.dialog(frame = frame, label = "Create CSR", title = "Create a certificate signing request", action = path + "/csr", cli = "craton-admin key csr" + selection + " --subject NAME", content = @`
            @template.ui.field(label = "Subject", name = "subject", required = true, value = "CN=" + key.path("label").asText().replaceAll("[^A-Za-z0-9 ._*-]", ""), hint = "For example CN=pay.example.com,O=Example,C=DE")
            @template.ui.field(label = "Alternative names (optional)", name = "names", type = "textarea", hint = "DNS names, IP addresses, email addresses or URIs, one per line. A TLS server needs its DNS names here.")
          `)
        @endif
        @if(KeyFormat.maySign(details) && frame.may(AdminOperation.KEY_SELF_SIGN))
          @template.ui.dialog(frame = frame, label = "Self-sign", title = "Issue a self-signed certificate", submit = "Issue", action = path + "/self-sign", cli = "craton-admin key self-sign" + selection + " --subject NAME", content = @`
            @template.ui.field(label = "Subject", name = "subject", required = true, hint = "For example CN=pay.example.com,O=Example,C=DE")
            @template.ui.field(label = "Alternative names (optional)", name = "names", type = "textarea", hint = "DNS names, IP addresses, email addresses or URIs, one per line.")
            @template.ui.field(label = "Lifetime in days", name = "days", type = "number", value = "365", required = true)
            @template.ui.check(label = "Certificate of a root CA", name = "authority")
          `)
        @endif
        @if(frame.may(AdminOperation.KEY_IMPORT))
          @template.ui.dialog(frame = frame, label = "Add certificate", action = path + "/certificates", cli = "craton-admin key import --slot " + details.path("slot").asText() + " FILE", fields = Map.of("key", key.path("key").asText()), content = @`
            @template.ui.field(label = "PEM", name = "pem", type = "pem", required = true, placeholder = "-----BEGIN CERTIFICATE-----", hint = "The certificate of this key. Certificates of its chain become objects of their own.")
          `)
        @endif
      </div>
    @endif
  </section>
</div>
