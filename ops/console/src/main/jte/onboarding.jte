<%-- The dialog that onboards an application. --%>
@import io.craton.hsm.formats.certificate.ApplicationCertificate
@import io.craton.hsm.ops.api.application.ClientKind
@import io.craton.hsm.ops.console.ApplicationFormat
@import io.craton.hsm.ops.console.GrantChoices
@import io.craton.hsm.ops.console.page.Frame
@import java.util.List
@import java.util.stream.Stream
@param Frame frame
@param List<String> issuers
@param GrantChoices choices
@template.ui.dialog(frame = frame, label = "Onboard application", submit = "Onboard", style = "primary", action = "/applications",
    cli = "craton-admin application onboard NAME --for CLIENT --token TOKEN --key LABEL --out DIRECTORY", content = @`
  <div class="fields">
    @template.ui.field(label = "Name", name = "application", required = true)
    @template.ui.select(label = "Client", name = "client",
        options = ClientKind.ALL.stream().flatMap(it -> Stream.of(it.text(), (it.isKmip() ? "KMIP: " : "") + it.title())).toList())
  </div>
  @template.grant-fields(choices = choices, isNew = true)
  @template.credential-fields(issuers = issuers, isNew = true)
  <div data-when="${ApplicationFormat.forClients(it -> ApplicationCertificate.needsPassword(it.profile()))}">
    @template.ui.field(label = "Password of the PKCS#12 file", name = "password", type = "password")
  </div>
  <div data-when="${ApplicationFormat.forClients(it -> it.api().isPkcs11())}">
    @template.ui.check(label = "Give it its own PIN", name = "ownPin", hint = "otherwise it needs the user PIN")
  </div>
  <div class="fields" data-when="ownPin=true">
    @template.ui.field(label = "User PIN of the token", name = "userPin", type = "password")
    @template.ui.field(label = "PIN of the application", name = "newPin", type = "password")
  </div>
  <details>
    <summary>More options</summary>
    @template.ui.field(label = "Description", name = "description")
    <div data-when="kind=new">
      @template.ui.field(label = "Days until expiry", name = "days", type = "number", placeholder = "365 for a certificate, otherwise 90")
      <div data-when="${ApplicationFormat.forClients(ClientKind::getsCertificate)}">@template.certificate-request-field()</div>
    </div>
  </details>
`)
