<%-- The API tokens of an application. --%>
@import com.fasterxml.jackson.databind.JsonNode
@import io.craton.hsm.core.admin.AdminOperation
@import io.craton.hsm.core.application.Credential
@import io.craton.hsm.ops.console.ApplicationLinks
@import io.craton.hsm.ops.console.page.Frame
@import java.util.Map
@param Frame frame
@param String name
@param JsonNode tokens
@param boolean editable
!{String path = ApplicationLinks.page(name) + "/api-tokens";}
<section aria-labelledby="api-tokens">
  <h2 id="api-tokens">API tokens</h2>
  @if(tokens.isEmpty())
    <p class="muted">None. An API token is for gRPC, REST and Vault clients.</p>
  @else
    <table class="stack" aria-labelledby="api-tokens">
      <thead><tr><th scope="col">ID</th><th scope="col">State</th><th scope="col">Expires</th><th scope="col"><span class="unseen">Actions</span></th></tr></thead>
      <tbody>
        @for(JsonNode token : tokens)
          !{String id = token.path("id").asText();}
          !{String state = token.path("state").asText();}
          <tr>
            <th scope="row"><code>${id}</code></th>
            <td>@template.ui.badge(text = state, tone = state.equals("valid") ? "good" : state.equals("expiring") ? "warn" : "bad")</td>
            <td data-label="Expires">@template.ui.time(frame = frame, at = token.path("expiresAt").asText())</td>
            <td class="do">@if(editable && frame.may(AdminOperation.APPLICATION_SET))@template.ui.confirm(frame = frame, label = "Revoke", about = "API token " + id, action = path + "/revoke", fields = Map.of("id", id), cli = ApplicationLinks.command("api-token revoke", name) + " " + id, loss = "No node accepts this API token any more, or the sign-ins made with it. The other credentials of " + name + " stay valid.")@endif</td>
          </tr>
        @endfor
      </tbody>
    </table>
  @endif
  @if(editable && frame.may(AdminOperation.API_TOKEN_CREATE))
    @if(tokens.valueStream().filter(it -> !it.path("state").asText().equals("expired")).count() >= Credential.ApiToken.MAX_VALID)
      <p class="muted small">An application can have ${Credential.ApiToken.MAX_VALID} valid API tokens. Revoke one to create another.</p>
    @else
      <div class="row">@template.ui.dialog(frame = frame, label = "Create API token", submit = "Create", action = path, cli = ApplicationLinks.command("api-token create", name) + " --days N", content = @`
        <p>The API token has all grants of ${name}. It is shown only once.</p>
        @template.ui.field(label = "Days until expiry", name = "days", type = "number", value = "90", required = true)
      `)</div>
    @endif
  @endif
</section>
