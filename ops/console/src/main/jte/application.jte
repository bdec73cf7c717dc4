@import com.fasterxml.jackson.databind.JsonNode
@import io.craton.hsm.core.admin.AdminOperation
@import io.craton.hsm.core.application.ApplicationInterface
@import io.craton.hsm.core.application.ClientProfile
@import io.craton.hsm.core.application.Credential
@import io.craton.hsm.core.application.SecretKind
@import io.craton.hsm.formats.certificate.ApplicationCertificate
@import io.craton.hsm.ops.console.ApplicationLinks
@import io.craton.hsm.ops.console.GrantChoices
@import io.craton.hsm.ops.console.page.Format
@import io.craton.hsm.ops.console.page.Frame
@import io.craton.hsm.ops.console.page.Listing
@import java.net.URLEncoder
@import java.nio.charset.StandardCharsets
@import java.util.List
@import java.util.Map
@import java.util.function.BinaryOperator
@import java.util.function.Function
@import java.util.function.UnaryOperator
@import java.util.stream.Stream
@param Frame frame
@param JsonNode application
@param Listing<JsonNode> grants
@param List<String> issuers
@param GrantChoices choices
!{String name = application.path("name").asText();}
!{String path = ApplicationLinks.page(name);}
!{ClientProfile profile = ClientProfile.parse(application.path("profile").asText("none"));}
!{List<String> interfaces = ApplicationLinks.interfaces(application);}
!{boolean revoked = application.path("state").asText().equals("revoked");}
!{boolean editable = !revoked;}
!{Function<String, List<JsonNode>> exceptGenerated = field -> application.path(field).valueStream().filter(it -> !(Credential.decode(it.path("text").asText()) instanceof Credential.Generated)).toList();}
!{List<JsonNode> credentials = exceptGenerated.apply("credentials");}
!{List<JsonNode> blocked = exceptGenerated.apply("blockedCredentials");}
!{UnaryOperator<String> value = limit -> application.path("limits").path(limit).asInt() == 0 ? "" : application.path("limits").path(limit).asText();}
!{BinaryOperator<String> shown = (limit, unit) -> !value.apply(limit).isEmpty() ? Format.count(application.path("limits").path(limit).asLong()) + unit : limit.endsWith("Second") ? "No limit" : "Default of the node";}
@template.layout(frame = frame, lead = application.path("description").asText(), actions = @`
@if(editable && !choices.tokens().isEmpty() && frame.may(AdminOperation.APPLICATION_GRANT))
  @template.ui.dialog(frame = frame, label = "Grant access", title = "Grant access to " + name, submit = "Grant", style = "primary", action = path + "/grant", cli = ApplicationLinks.command("grant", name) + " --token TOKEN --key LABEL", content = @`
    @template.grant-fields(choices = choices, owner = name)
  `)
@endif
@if(editable && frame.may(AdminOperation.APPLICATION_SET))
  @template.ui.dialog(frame = frame, label = "Edit", about = name, submit = "Save", action = path + "/settings", cli = ApplicationLinks.command("set", name) + " --signatures-per-second N", content = @`
    @template.ui.field(label = "Description", name = "description", value = application.path("description").asText())
    <fieldset>
      <legend>Interfaces</legend>
      <input type="hidden" name="shownInterfaces" value="${String.join(",", interfaces)}">
      <div class="row">
        @for(ApplicationInterface each : ApplicationInterface.values())
          @template.ui.check(label = each.text(), name = "interfaces[]", value = each.text(), checked = interfaces.contains(each.text()))
        @endfor
      </div>
    </fieldset>
    @template.ui.select(label = "KMIP profile", name = "profile", value = profile.text(), options = Stream.of(ClientProfile.values()).flatMap(it -> Stream.of(it.text(), ApplicationLinks.capitalised(it.title()))).toList(), hint = "Adapts KMIP to a product. It changes no grant.")
    <div class="fields">
      @template.ui.field(label = "Signatures per second", name = "signaturesPerSecond", type = "number", value = value.apply("signaturesPerSecond"), placeholder = "No limit")
      @template.ui.field(label = "Other operations per second", name = "operationsPerSecond", type = "number", value = value.apply("operationsPerSecond"), placeholder = "No limit")
    </div>
    <div class="fields">
      @template.ui.field(label = "Connections per node", name = "connections", type = "number", value = value.apply("connections"), placeholder = "Default")
      @template.ui.field(label = "Sessions per node", name = "sessions", type = "number", value = value.apply("sessions"), placeholder = "Default")
    </div>
    @template.ui.field(label = "Request memory per node (MiB)", name = "requestMegabytes", type = "number", value = value.apply("requestMegabytes"), placeholder = "Default")
  `)
@endif
@if(editable && frame.may(AdminOperation.APPLICATION_REVOKE))
  @template.ui.confirm(frame = frame, label = "Revoke", about = name, action = path + "/revoke", cli = ApplicationLinks.command("revoke", name), loss = "All processes of " + name + " lose their sessions and session keys, and no node admits them again. " + (grants.total() == 0 ? "" : grants.total() == 1 ? "Its grant is removed. " : "Its " + grants.total() + " grants are removed. ") + "No key of a token is destroyed.")
@endif
@if(revoked && frame.may(AdminOperation.APPLICATION_DELETE))
  @template.ui.confirm(frame = frame, label = "Delete", about = name, action = path + "/delete", cli = ApplicationLinks.command("delete", name), loss = "The credentials of " + name + " are no longer blocked.")
@endif
`, content = @`
<dl class="facts">
  @template.ui.fact(name = "State", content = @`@template.applicationState(application = application)`)
  @template.ui.fact(name = "Interfaces", value = String.join(", ", interfaces))
  @if(profile != ClientProfile.NONE)
    @template.ui.fact(name = "KMIP profile", value = profile.title())
  @endif
  @template.ui.fact(name = "Changed by", value = Format.operator(application.path("changedBy").asText()))
  @template.ui.fact(name = "Changed", content = @`@template.ui.time(frame = frame, at = application.path("changedAt").asText(), none = "–")`)
</dl>
<section aria-labelledby="access">
  <h2 id="access">Access</h2>
  @if(grants.total() == 0)
    @template.ui.empty(title = "No access", text = revoked ? "To admit it again, register an application with this name." : "It sees no token until it is granted keys.")
  @else
    <table class="stack" aria-labelledby="access">
      <thead><tr><th scope="col">Grant</th><th scope="col"><span class="unseen">Actions</span></th></tr></thead>
      <tbody>
        @for(JsonNode grant : grants.rows())
          <tr>
            <th scope="row">${grant.path("words").asText()}</th>
            <td class="do">@if(editable && frame.may(AdminOperation.APPLICATION_UNGRANT))@template.ui.confirm(frame = frame, label = "Remove", about = "this grant", action = path + "/ungrant", fields = Map.of("grant", grant.path("text").asText()), cli = ApplicationLinks.command("ungrant", name, "--grant", grant.path("text").asText()), loss = name + " loses this grant, also in its open sessions: " + grant.path("words").asText() + ".")@endif</td>
          </tr>
        @endfor
      </tbody>
    </table>
    @template.ui.pager(list = grants)
    !{JsonNode keys = application.path("keys");}
    <h3 id="matching">Matching keys</h3>
    <ul class="plain hits across" aria-labelledby="matching">
      @for(JsonNode key : keys.path("found"))
        !{String label = key.path("label").asText();}
        <li>@template.ui.icon(name = Frame.Section.OBJECTS.icon())@if(frame.may(Frame.Section.OBJECTS) && !label.isEmpty())<a href="/slots/${key.path("slot").asInt()}/keys?label=${URLEncoder.encode(label, StandardCharsets.UTF_8)}">${label}</a>@else${label.isEmpty() ? "(no label)" : label}@endif <span class="muted small">in ${key.path("token").asText()}</span></li>
      @endfor
    </ul>
    @if(!keys.path("complete").asBoolean())
      <p class="muted">There may be more: this list is limited, and omits keys that need a PIN.</p>
    @elseif(keys.path("found").isEmpty())
      <p class="muted">No key matches these grants yet.</p>
    @endif
    <p class="muted small">Through PKCS#11, private keys also need a PIN.</p>
  @endif
</section>
@if(!revoked)
  @for(SecretKind kind : SecretKind.values())
    @template.application-secrets(frame = frame, name = name, kind = kind, entries = application.path(kind.field()), editable = editable)
  @endfor
@endif
<div class="columns">
<section aria-labelledby="credentials">
  <h2 id="credentials">Credentials</h2>
  @if(credentials.isEmpty() && blocked.isEmpty())
    <p class="muted">No certificate, JWT or Unix user identifies this application.</p>
  @else
    <table class="stack" aria-labelledby="credentials">
      <thead><tr><th scope="col">Identified by</th><th scope="col"><span class="unseen">Actions</span></th></tr></thead>
      <tbody>
        @for(JsonNode credential : credentials.stream().limit(8).toList())
          <tr>
            <th scope="row">${ApplicationLinks.capitalised(credential.path("words").asText())}</th>
            <td class="do">@if(editable && frame.may(AdminOperation.APPLICATION_SET))@template.ui.confirm(frame = frame, label = "Remove", about = credential.path("words").asText(), action = path + "/credentials/remove", fields = Map.of("credential", credential.path("text").asText()), cli = ApplicationLinks.command("set", name, "--remove-credential", credential.path("text").asText()), loss = "Processes with this credential lose their sessions, and no node admits them again.")@endif</td>
          </tr>
        @endfor
        @for(JsonNode credential : blocked.stream().limit(4).toList())
          <tr><th scope="row">${ApplicationLinks.capitalised(credential.path("words").asText())}</th><td class="do">@template.ui.badge(text = "blocked", tone = "bad")</td></tr>
        @endfor
      </tbody>
    </table>
  @endif
  @if(credentials.size() > 8 || blocked.size() > 4)
    <p class="muted small">There are more credentials. The command at the top of the page lists all of them.</p>
  @endif
  @if(editable && frame.may(AdminOperation.APPLICATION_SET))
    <div class="row">@template.ui.dialog(frame = frame, label = "Add credential", submit = "Add", action = path + "/credentials", cli = ApplicationLinks.command("set", name) + " --add-credential KIND:NAME", content = @`@template.credentialFields(issuers = issuers)`)
      @template.ui.dialog(frame = frame, label = credentials.stream().anyMatch(it -> it.path("text").asText().matches("(certificate|cn|subject):.*")) ? "Renew certificate" : "Issue certificate", submit = "Issue", action = path + "/certificates", cli = ApplicationLinks.command("certificate", name, "--out", name), content = @`
        <p>The new certificate has all grants of ${name}. Earlier certificates stay valid.</p>
        @template.ui.field(label = "Days until expiry", name = "days", type = "number", value = String.valueOf(ApplicationCertificate.DEFAULT_DAYS), required = true)
        @if(ApplicationCertificate.needsPassword(profile))
          @template.ui.field(label = "Password of the PKCS#12 file", name = "password", type = "password")
        @endif
        @template.certificate-request-field()
      `)</div>
  @endif
</section>
@if(!revoked)
  <section aria-labelledby="limits">
    <h2 id="limits">Limits</h2>
    <dl class="facts">
      @template.ui.fact(name = "Signatures", value = shown.apply("signaturesPerSecond", " per second"))
      @template.ui.fact(name = "Other operations", value = shown.apply("operationsPerSecond", " per second"))
      @template.ui.fact(name = "Connections", value = shown.apply("connections", " per node"))
      @template.ui.fact(name = "Sessions", value = shown.apply("sessions", " per node"))
      @template.ui.fact(name = "Request memory", value = shown.apply("requestMegabytes", " MiB per node"))
    </dl>
  </section>
@endif
</div>
@template.client-settings(settings = application.path("settings"))
`)
