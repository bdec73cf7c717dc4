@import com.fasterxml.jackson.databind.JsonNode
@import com.fasterxml.jackson.databind.node.MissingNode
@import io.craton.hsm.core.admin.AdminOperation
@import io.craton.hsm.ops.console.ApplicationLinks
@import io.craton.hsm.ops.console.page.Frame
@import io.craton.hsm.ops.console.page.Listing
@import java.util.Map
@param Frame frame
@param Listing<JsonNode> list
@template.layout(frame = frame, lead = "Applications can sign in at the KMS listener with the JWTs of these issuers.", actions = @`
@if(frame.may(AdminOperation.JWT_ISSUER_SET))
  @template.ui.dialog(frame = frame, label = "Add issuer", submit = "Save", style = "primary", action = "/jwt-issuers", cli = "craton-admin application jwt-issuer set NAME --issuer URL --audience TEXT", content = @`
    @template.ui.field(label = "Name", name = "name", required = true, hint = "Letters, digits, dots, hyphens and underscores. An issuer with the same name is replaced.")
    @template.jwt-issuer-fields(issuer = MissingNode.getInstance())
  `)
@endif
`, content = @`
@template.application-tabs(current = "/jwt-issuers")
@if(list.rows().isEmpty())
  @template.ui.empty(title = "No JWT issuers", text = "Add an OpenID provider, a Kubernetes cluster or a CI system. Then give an application a JWT credential.")
@else
  <table class="stack" aria-label="JWT issuers">
    <thead><tr><th scope="col">Name</th><th scope="col">Issuer</th><th scope="col">Audience</th><th scope="col">Applications</th><th scope="col"><span class="unseen">Actions</span></th></tr></thead>
    <tbody>
      @for(JsonNode issuer : list.rows())
        !{String name = issuer.path("name").asText();}
        !{JsonNode users = issuer.path("applications");}
        <tr>
          <th scope="row">${name}</th>
          <td>${issuer.path("issuer").asText()} <span class="sub wide-only">${ApplicationLinks.capitalised(issuer.path("keys").asText())}</span></td>
          <td data-label="Audience">${issuer.path("audience").asText()}</td>
          <td data-label="Applications">@if(users.isEmpty())None@else<a href="${ApplicationLinks.page(users.path(0).asText())}">${users.path(0).asText()}</a>@endif@if(users.size() > 1) <span class="sub">and ${users.size() - 1} more</span>@endif</td>
          <td class="do">@template.ui.menu(about = name, content = @`
            @if(frame.may(AdminOperation.JWT_ISSUER_SET))
              @template.ui.dialog(frame = frame, label = "Change", about = name, submit = "Save", action = "/jwt-issuers", fields = Map.of("name", name), cli = ApplicationLinks.command("jwt-issuer set", name) + " --issuer URL --audience TEXT", content = @`@template.jwt-issuer-fields(issuer = issuer)`)
            @endif
            @if(frame.may(AdminOperation.JWT_ISSUER_REMOVE))
              @template.ui.confirm(frame = frame, label = "Remove", about = name, action = "/jwt-issuers/" + name + "/remove", cli = ApplicationLinks.command("jwt-issuer remove", name), loss = "No node accepts the JWTs of " + name + " any more, or the sign-ins made with them. " + (users.isEmpty() ? "No application uses it." : users.size() == 1 ? "The application " + users.path(0).asText() + " uses it." : users.size() + " applications use it."))
            @endif
          `)</td>
        </tr>
      @endfor
    </tbody>
  </table>
  @template.ui.pager(list = list)
@endif
`)
