@import com.fasterxml.jackson.databind.JsonNode
@import io.craton.hsm.auth.Role
@import io.craton.hsm.core.admin.AdminOperation
@import io.craton.hsm.ops.console.page.Format
@import io.craton.hsm.ops.console.page.Frame
@import io.craton.hsm.ops.console.page.Listing
@import java.util.List
@import java.util.Map
@import java.util.stream.Stream
@param Frame frame
@param JsonNode providers
@param Listing<JsonNode> list
!{List<String> names = providers.valueStream().filter(each -> !each.path("type").asText().equals("break-glass")).flatMap(each -> Stream.of(each.path("name").asText(), each.path("name").asText())).toList();}
@template.layout(frame = frame, actions = @`
@if(frame.may(AdminOperation.ROLE_GRANT))
  @template.ui.dialog(frame = frame, label = "Grant roles", style = "primary", submit = "Grant", action = "/operators/roles/grant", cli = "craton-admin operator grant ROLE --provider PROVIDER --group GROUP", content = @`
    <div class="fields">
      @template.ui.select(label = "Provider", name = "provider", options = names)
      @template.ui.select(label = "To", name = "type", options = List.of("group", "A group", "operator", "One operator"))
    </div>
    @template.ui.field(label = "Name", name = "assignee", required = true, hint = "Exactly as the provider writes it. A group is a DN for LDAP, a value of the groups claim for OpenID Connect, and ou=NAME for certificates.")
    <fieldset>
      <legend>Roles</legend>
      @for(Role role : Role.values())
        @template.ui.check(label = role.label(), name = "roles[]", value = role.label())
      @endfor
    </fieldset>
    @template.ui.field(label = "Only in token", name = "tokens", hint = "The label of a token. Leave it empty for the whole cluster.")
  `)
@endif
`, content = @`
@template.operator-tabs(current = "/operators/roles")
@if(list.rows().isEmpty())
  @template.ui.empty(title = "No one has a role", text = "Only the break-glass account can sign in.")
@else
  <table class="stack" aria-label="Role assignments">
    <thead><tr><th scope="col">Group or operator</th><th scope="col">Provider</th><th scope="col">Roles</th><th scope="col">Tokens</th><th scope="col"><span class="unseen">Actions</span></th></tr></thead>
    <tbody>
      @for(JsonNode entry : list.rows())
        !{String type = entry.has("group") ? "group" : "operator";}
        !{String name = entry.path(entry.has("group") ? "group" : "name").asText();}
        <tr>
          <th scope="row">${name} <small class="muted">${type}</small></th>
          <td data-label="Provider">${entry.path("provider").asText()}</td>
          <td data-label="Roles">${Format.joined(entry.path("roles"))}</td>
          <td data-label="Tokens">${entry.has("tokens") ? Format.joined(entry.path("tokens")) : "Whole cluster"}</td>
          <td class="do">@template.ui.menu(about = name, content = @`
            @if(frame.may(AdminOperation.ROLE_REVOKE))
              @template.ui.confirm(frame = frame, label = "Revoke roles", about = "from " + name, action = "/operators/roles/revoke", loss = "The selected roles end at once on all nodes, also in open sessions. Roles from other groups are not affected.", fields = Map.of("provider", entry.path("provider").asText(), "type", type, "assignee", name), content = @`
                @for(JsonNode token : entry.path("tokens"))
                  @template.ui.check(label = "In token " + token.asText(), name = "tokens[]", value = token.asText(), checked = true)
                @endfor
                <fieldset>
                  <legend>Roles to revoke</legend>
                  @for(JsonNode role : entry.path("roles"))
                    @template.ui.check(label = role.asText(), name = "roles[]", value = role.asText(), checked = entry.path("roles").size() == 1)
                  @endfor
                </fieldset>
              `)
            @endif
          `)</td>
        </tr>
      @endfor
    </tbody>
  </table>
  @template.ui.pager(list = list)
@endif
<p class="muted small">An operator has their own roles and those of all their groups. No one can grant roles to themselves.</p>
`)
