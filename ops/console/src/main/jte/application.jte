@import io.craton.hsm.core.admin.AdminOperation
@import io.craton.hsm.core.application.ApplicationInterface
@import io.craton.hsm.core.application.ClientProfile
@import io.craton.hsm.core.application.SecretKind
@import io.craton.hsm.formats.certificate.ApplicationCertificate
@import io.craton.hsm.ops.api.application.ApplicationEntry
@import io.craton.hsm.ops.console.ApplicationFormat
@import io.craton.hsm.ops.console.GrantChoices
@import io.craton.hsm.ops.console.page.Columns
@import io.craton.hsm.ops.console.page.Format
@import io.craton.hsm.ops.console.page.Frame
@import io.craton.hsm.ops.console.page.Listing
@import java.util.List
@import java.util.Map
@import java.util.stream.Stream
@param Frame frame
@param ApplicationEntry application
@param Listing<ApplicationEntry.Rule> grants
@param List<String> issuers
@param GrantChoices choices
!{String name = application.name();}
!{String path = ApplicationFormat.page(name);}
!{ClientProfile profile = ClientProfile.parse(application.profile());}
!{List<String> interfaces = application.interfaces();}
!{boolean revoked = application.state() == ApplicationEntry.State.REVOKED;}
!{List<ApplicationEntry.Rule> credentials = ApplicationFormat.withoutSecrets(application.credentials());}
!{List<ApplicationEntry.Rule> blocked = ApplicationFormat.withoutSecrets(application.blockedCredentials());}
!{ApplicationEntry.Limits limits = application.limits();}
@template.layout(frame = frame, lead = application.description(), actions = @`
@if(!revoked && !choices.tokens().isEmpty() && frame.may(AdminOperation.APPLICATION_GRANT))
  @template.ui.dialog(frame = frame, label = "Grant access", title = "Grant access to " + name, submit = "Grant", style = "primary", action = path + "/grant",
      cli = ApplicationFormat.command("grant", name) + " --token TOKEN --key LABEL", content = @`
    @template.grant-fields(choices = choices, owner = name)
  `)
@endif
@if(!revoked && frame.may(AdminOperation.APPLICATION_SET))
  @template.ui.dialog(frame = frame, label = "Edit", about = name, submit = "Save", action = path + "/settings",
      cli = ApplicationFormat.command("set", name) + " --signatures-per-second N", content = @`
    @template.ui.field(label = "Description", name = "description", value = application.description())
    <fieldset>
      <legend>Interfaces</legend>
      <input type="hidden" name="shownInterfaces" value="${String.join(",", interfaces)}">
      <div class="row">
        @for(ApplicationInterface each : ApplicationInterface.values())
          @template.ui.check(label = each.text(), name = "interfaces[]", value = each.text(), checked = interfaces.contains(each.text()))
        @endfor
      </div>
    </fieldset>
    @template.ui.select(label = "KMIP profile", name = "profile", value = profile.text(),
        options = Stream.of(ClientProfile.values()).flatMap(it -> Stream.of(it.text(), Format.capitalized(it.title()))).toList(),
        hint = "Adapts KMIP to a product. It changes no grant.")
    <input type="hidden" name="shownSelfRenewal" value="${String.valueOf(application.selfRenewal())}">
    @template.ui.select(label = "Self-renewal", name = "selfRenewal", value = String.valueOf(application.selfRenewal()),
        options = List.of("true", "Allowed", "false", "Forbidden"), hint = "Whether it may renew its own credentials.")
    <div class="fields">
      @template.ui.field(label = "Signatures per second", name = "signaturesPerSecond", type = "number",
          value = ApplicationFormat.limitField(limits.signaturesPerSecond()), placeholder = "No limit")
      @template.ui.field(label = "Other operations per second", name = "operationsPerSecond", type = "number",
          value = ApplicationFormat.limitField(limits.operationsPerSecond()), placeholder = "No limit")
    </div>
    <div class="fields">
      @template.ui.field(label = "Connections per node", name = "connections", type = "number", value = ApplicationFormat.limitField(limits.connections()),
          placeholder = "Default")
      @template.ui.field(label = "Sessions per node", name = "sessions", type = "number", value = ApplicationFormat.limitField(limits.sessions()),
          placeholder = "Default")
    </div>
    @template.ui.field(label = "Request memory per node (MiB)", name = "requestMegabytes", type = "number",
        value = ApplicationFormat.limitField(limits.requestMegabytes()), placeholder = "Default")
  `)
@endif
@if(!revoked && frame.may(AdminOperation.APPLICATION_REVOKE))
  @template.ui.confirm(frame = frame, label = "Revoke", about = name, action = path + "/revoke", cli = ApplicationFormat.command("revoke", name),
      loss = "All processes of " + name + " lose their sessions and session keys, and no node admits them again. "
          + (grants.total() == 0 ? "" : grants.total() == 1 ? "Its grant is removed. " : "Its " + grants.total() + " grants are removed. ")
          + "No key of a token is destroyed.")
@endif
@if(revoked && frame.may(AdminOperation.APPLICATION_DELETE))
  @template.ui.confirm(frame = frame, label = "Delete", about = name, action = path + "/delete", cli = ApplicationFormat.command("delete", name),
      loss = "The credentials of " + name + " are no longer blocked.")
@endif
`, content = @`
<dl class="facts">
  @template.ui.fact(name = "State", content = @`@template.application-state(application = application)`)
  @template.ui.fact(name = "Interfaces", value = String.join(", ", interfaces))
  @if(profile != ClientProfile.NONE)
    @template.ui.fact(name = "KMIP profile", value = profile.title())
  @endif
  @if(!application.selfRenewal())
    @template.ui.fact(name = "Self-renewal", value = "Forbidden")
  @endif
  @template.ui.fact(name = "Changed by", value = Format.operator(application.changedBy()))
  @template.ui.fact(name = "Changed", content = @`@template.ui.time(frame = frame, at = application.changedAt())`)
</dl>
@template.ui.section(id = "access", title = "Access", content = @`
  @if(grants.total() == 0)
    @template.ui.empty(title = "No access",
        text = revoked ? "To admit it again, register an application with this name." : "It sees no token until it is granted keys.")
  @else
    @template.ui.table(pages = grants, labelledBy = "access", columns = Columns.of("Grant").actions(), content = @`
      @for(ApplicationEntry.Rule grant : grants.rows())
        <tr>
          <th scope="row">${grant.words()}</th>
          <td class="do">
            @if(!revoked)
              @template.ui.confirm(frame = frame, requires = AdminOperation.APPLICATION_UNGRANT, label = "Remove", about = "this grant",
                  action = path + "/ungrant", fields = Map.of("grant", grant.text()), cli = ApplicationFormat.command("ungrant", name, "--grant", grant.text()),
                  loss = name + " loses this grant, also in its open sessions: " + grant.words() + ".")
            @endif
          </td>
        </tr>
      @endfor
    `)
    !{ApplicationEntry.GrantedKeys keys = application.keys() == null ? new ApplicationEntry.GrantedKeys(List.of(), false, List.of()) : application.keys();}
    <h3 id="matching">Matching keys</h3>
    <ul class="plain hits across" aria-labelledby="matching">
      @for(ApplicationEntry.GrantedKey key : keys.found())
        <li>
          @template.ui.icon(name = Frame.Section.OBJECTS.icon())
          @if(key.label().isEmpty())(no label)@else@template.key-link(frame = frame, slot = key.slot(), label = key.label(), text = key.label())@endif
          <span class="muted small">in ${key.token()}</span>
        </li>
      @endfor
    </ul>
    @if(!keys.complete())
      <p class="muted">There may be more: this list is limited, and omits keys that need a PIN.</p>
    @elseif(keys.found().isEmpty())
      <p class="muted">No key matches these grants yet.</p>
    @endif
    <p class="muted small">Through PKCS#11, private keys also need a PIN.</p>
  @endif
`)
@if(!revoked)
  @for(SecretKind kind : SecretKind.values())
    @template.application-secrets(frame = frame, name = name, kind = kind, entries = application.generated(kind))
  @endfor
@endif
<div class="columns">
@template.ui.section(id = "credentials", title = "Credentials", content = @`
  @if(credentials.isEmpty() && blocked.isEmpty())
    <p class="muted">No certificate, JWT or Unix user identifies this application.</p>
  @else
    @template.ui.table(labelledBy = "credentials", columns = Columns.of("Identified by").actions(), content = @`
      @for(ApplicationEntry.Rule credential : credentials.stream().limit(8).toList())
        <tr>
          <th scope="row">${Format.capitalized(credential.words())}</th>
          <td class="do">
            @if(!revoked)
              @template.ui.confirm(frame = frame, requires = AdminOperation.APPLICATION_SET, label = "Remove", about = credential.words(),
                  action = path + "/credentials/remove", fields = Map.of("credential", credential.text()),
                  cli = ApplicationFormat.command("set", name, "--remove-credential", credential.text()),
                  loss = "Processes with this credential lose their sessions, and no node admits them again.")
            @endif
          </td>
        </tr>
      @endfor
      @for(ApplicationEntry.Rule credential : blocked.stream().limit(4).toList())
        <tr><th scope="row">${Format.capitalized(credential.words())}</th><td class="do">@template.ui.badge(text = "blocked", tone = "bad")</td></tr>
      @endfor
    `)
  @endif
  @if(credentials.size() > 8 || blocked.size() > 4)
    <p class="muted small">There are more credentials. The command at the top of the page lists all of them.</p>
  @endif
  @if(!revoked && frame.may(AdminOperation.APPLICATION_SET))
    <div class="row">
      @template.ui.dialog(frame = frame, label = "Add credential", submit = "Add", action = path + "/credentials",
          cli = ApplicationFormat.command("set", name) + " --add-credential KIND:NAME", content = @`@template.credential-fields(issuers = issuers)`)
      @template.ui.dialog(frame = frame,
          label = credentials.stream().anyMatch(it -> it.text().matches("(certificate|cn|subject):.*")) ? "Renew certificate" : "Issue certificate",
          submit = "Issue", action = path + "/certificates", cli = ApplicationFormat.command("certificate", name, "--out", name), content = @`
        <p>The new certificate has all grants of ${name}. Earlier certificates stay valid.</p>
        @template.ui.field(label = "Days until expiry", name = "days", type = "number",
            value = String.valueOf(ApplicationCertificate.DEFAULT_DAYS), required = true)
        @if(ApplicationCertificate.needsPassword(profile))
          @template.ui.field(label = "Password of the PKCS#12 file", name = "password", type = "password")
        @endif
        @template.certificate-request-field()
      `)
    </div>
  @endif
`)
@if(!revoked)
  @template.ui.section(id = "limits", title = "Limits", content = @`
    <dl class="facts">
      @template.ui.fact(name = "Signatures", value = ApplicationFormat.perSecond(limits.signaturesPerSecond()))
      @template.ui.fact(name = "Other operations", value = ApplicationFormat.perSecond(limits.operationsPerSecond()))
      @template.ui.fact(name = "Connections", value = ApplicationFormat.perNode(limits.connections(), ""))
      @template.ui.fact(name = "Sessions", value = ApplicationFormat.perNode(limits.sessions(), ""))
      @template.ui.fact(name = "Request memory", value = ApplicationFormat.perNode(limits.requestMegabytes(), " MiB"))
    </dl>
  `)
@endif
</div>
@template.client-settings(settings = application.settings())
`)
