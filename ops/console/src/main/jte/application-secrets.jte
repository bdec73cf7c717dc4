<%-- The API tokens or the access keys of an application. --%>
@import io.craton.hsm.core.admin.AdminOperation
@import io.craton.hsm.core.application.Credential
@import io.craton.hsm.core.application.SecretKind
@import io.craton.hsm.ops.api.application.ApplicationEntry
@import io.craton.hsm.ops.console.ApplicationFormat
@import io.craton.hsm.ops.console.page.Columns
@import io.craton.hsm.ops.console.page.Format
@import io.craton.hsm.ops.console.page.Frame
@import java.util.List
@import java.util.Map
@param Frame frame
@param String name
@param SecretKind kind
@param List<ApplicationEntry.GeneratedEntry> entries
!{String path = ApplicationFormat.page(name) + "/" + kind.command() + "s";}
<section aria-labelledby="${kind.command()}s">
  <h2 id="${kind.command()}s">${kind.title()}s</h2>
  @if(entries.isEmpty())
    <p class="muted">None. An ${kind.noun()} is for ${kind == SecretKind.ACCESS_KEY ? "AWS KMS clients and XKS" : "gRPC, REST, Vault and Azure clients"}.</p>
  @else
    @template.ui.table(labelledBy = kind.command() + "s", columns = Columns.of("ID", "State", "Expires").actions(), content = @`
      @for(ApplicationEntry.GeneratedEntry entry : entries)
        !{String id = entry.id();}
        <tr>
          <th scope="row"><code>${id}</code></th>
          <td>@template.ui.badge(text = entry.state().text(), tone = Format.tone(entry.state()))</td>
          <td data-label="Expires">@template.ui.time(frame = frame, at = entry.expiresAt())</td>
          <td class="do">@template.ui.confirm(frame = frame, requires = AdminOperation.APPLICATION_SET, label = "Revoke", about = kind.noun() + " " + id,
              action = path + "/revoke", fields = Map.of("id", id), cli = ApplicationFormat.command("credential revoke", name) + " " + id,
              loss = "No node accepts this " + kind.noun() + " any more, or any sign-ins made with it. The other credentials of " + name + " stay valid.")</td>
        </tr>
      @endfor
    `)
  @endif
  @if(frame.may(kind.creation()))
    @if(entries.stream().filter(it -> it.state() != ApplicationEntry.Validity.EXPIRED).count() >= Credential.Generated.MAX_VALID)
      <p class="muted small">An application can have ${Credential.Generated.MAX_VALID} valid ${kind.noun()}s. Revoke one to create another.</p>
    @else
      <div class="row">@template.ui.dialog(frame = frame, label = "Create " + kind.noun(), submit = "Create", action = path,
          cli = ApplicationFormat.creation(kind, name) + " --days N", content = @`
        <p>The ${kind.noun()} has all grants of ${name}. It is shown only once.</p>
        @template.ui.field(label = "Days until expiry", name = "days", type = "number", value = "90", required = true)
      `)</div>
    @endif
  @endif
</section>
