<%-- The API tokens or the access keys of an application. --%>
@import com.fasterxml.jackson.databind.JsonNode
@import io.craton.hsm.core.admin.AdminOperation
@import io.craton.hsm.core.application.Credential
@import io.craton.hsm.core.application.SecretKind
@import io.craton.hsm.ops.console.ApplicationLinks
@import io.craton.hsm.ops.console.page.Frame
@import java.util.Map
@param Frame frame
@param String name
@param SecretKind kind
@param JsonNode entries
@param boolean editable
!{String path = ApplicationLinks.page(name) + "/" + kind.command() + "s";}
<section aria-labelledby="${kind.command()}s">
  <h2 id="${kind.command()}s">${kind.title()}s</h2>
  @if(entries.isEmpty())
    <p class="muted">None. An ${kind.noun()} is for ${kind == SecretKind.ACCESS_KEY ? "AWS KMS clients and XKS" : "gRPC, REST, Vault and Azure clients"}.</p>
  @else
    <table class="stack" aria-labelledby="${kind.command()}s">
      <thead><tr><th scope="col">ID</th><th scope="col">State</th><th scope="col">Expires</th><th scope="col"><span class="unseen">Actions</span></th></tr></thead>
      <tbody>
        @for(JsonNode entry : entries)
          !{String id = entry.path("id").asText();}
          !{String state = entry.path("state").asText();}
          <tr>
            <th scope="row"><code>${id}</code></th>
            <td>@template.ui.badge(text = state, tone = state.equals("valid") ? "good" : state.equals("expiring") ? "warn" : "bad")</td>
            <td data-label="Expires">@template.ui.time(frame = frame, at = entry.path("expiresAt").asText())</td>
            <td class="do">@if(editable && frame.may(AdminOperation.APPLICATION_SET))@template.ui.confirm(frame = frame, label = "Revoke", about = kind.noun() + " " + id, action = path + "/revoke", fields = Map.of("id", id), cli = ApplicationLinks.command("credential revoke", name) + " " + id, loss = "No node accepts this " + kind.noun() + " any more, or any sign-ins made with it. The other credentials of " + name + " stay valid.")@endif</td>
          </tr>
        @endfor
      </tbody>
    </table>
  @endif
  @if(editable && frame.may(kind.creation()))
    @if(entries.valueStream().filter(it -> !it.path("state").asText().equals("expired")).count() >= Credential.Generated.MAX_VALID)
      <p class="muted small">An application can have ${Credential.Generated.MAX_VALID} valid ${kind.noun()}s. Revoke one to create another.</p>
    @else
      <div class="row">@template.ui.dialog(frame = frame, label = "Create " + kind.noun(), submit = "Create", action = path, cli = ApplicationLinks.creation(kind, name) + " --days N", content = @`
        <p>The ${kind.noun()} has all grants of ${name}. It is shown only once.</p>
        @template.ui.field(label = "Days until expiry", name = "days", type = "number", value = "90", required = true)
      `)</div>
    @endif
  @endif
</section>
