@import io.craton.hsm.core.admin.AdminOperation
@import io.craton.hsm.ops.api.application.JwtIssuerApi
@import io.craton.hsm.ops.console.ApplicationFormat
@import io.craton.hsm.ops.console.page.Columns
@import io.craton.hsm.ops.console.page.Format
@import io.craton.hsm.ops.console.page.Frame
@import io.craton.hsm.ops.console.page.Listing
@import java.util.List
@import java.util.Map
@param Frame frame
@param Listing<JwtIssuerApi.JwtIssuerEntry> list
@template.layout(frame = frame, lead = "Applications can sign in at the KMS listener with the JWTs of these issuers.", actions = @`
@template.ui.dialog(frame = frame, requires = AdminOperation.JWT_ISSUER_SET, label = "Add issuer", submit = "Save", style = "primary", action = "/jwt-issuers",
    cli = "craton-admin application jwt-issuer set NAME --issuer URL --audience TEXT", content = @`
  @template.ui.field(label = "Name", name = "name", required = true,
      hint = "Letters, digits, dots, hyphens and underscores. An issuer with the same name is replaced.")
  @template.jwt-issuer-fields(issuer = new JwtIssuerApi.JwtIssuerEntry("", "", "", "", "", "", "", List.of()))
`)
`, content = @`
@template.application-tabs(current = "/jwt-issuers")
@if(list.rows().isEmpty())
  @template.ui.empty(title = "No JWT issuers", text = "Add an OpenID provider, a Kubernetes cluster or a CI system. Then give an application a JWT credential.")
@else
  @template.ui.table(pages = list, label = "JWT issuers", columns = Columns.of("Name", "Issuer", "Audience", "Applications").actions(), content = @`
    @for(JwtIssuerApi.JwtIssuerEntry issuer : list.rows())
      !{String name = issuer.name();}
      !{List<String> users = issuer.applications();}
      <tr>
        <th scope="row">${name}</th>
        <td>${issuer.issuer()} <span class="sub wide-only">${Format.capitalized(issuer.keys())}</span></td>
        <td data-label="Audience">${issuer.audience()}</td>
        <td data-label="Applications">
          @if(users.isEmpty())None@else<a href="${ApplicationFormat.page(users.getFirst())}">${users.getFirst()}</a>@endif
          @if(users.size() > 1) <span class="sub">and ${users.size() - 1} more</span>@endif
        </td>
        <td class="do">@template.ui.menu(about = name, content = @`
          @template.ui.dialog(frame = frame, requires = AdminOperation.JWT_ISSUER_SET, label = "Change", about = name, submit = "Save", action = "/jwt-issuers",
              fields = Map.of("name", name), cli = ApplicationFormat.command("jwt-issuer set", name) + " --issuer URL --audience TEXT",
              content = @`@template.jwt-issuer-fields(issuer = issuer)`)
          @template.ui.confirm(frame = frame, requires = AdminOperation.JWT_ISSUER_REMOVE, label = "Remove", about = name,
              action = "/jwt-issuers/" + name + "/remove", cli = ApplicationFormat.command("jwt-issuer remove", name),
              loss = "No node accepts the JWTs of " + name + " any more, or the sign-ins made with them. "
                  + (users.isEmpty() ? "No application uses it." : users.size() == 1 ? "The application " + users.getFirst() + " uses it."
                  : users.size() + " applications use it."))
        `)</td>
      </tr>
    @endfor
  `)
@endif
`)
