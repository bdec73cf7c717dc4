@import io.craton.hsm.auth.Role
@import io.craton.hsm.core.admin.AdminOperation
@import io.craton.hsm.ops.api.operator.ProviderApi
@import io.craton.hsm.ops.api.operator.RoleApi
@import io.craton.hsm.ops.console.page.Columns
@import io.craton.hsm.ops.console.page.Format
@import io.craton.hsm.ops.console.page.Frame
@import io.craton.hsm.ops.console.page.Listing
@import java.util.List
@import java.util.Map
@param Frame frame
@param List<ProviderApi.Provider> providers
@param Listing<RoleApi.Assignment> list
!{List<String> names = Format.options(providers.stream().filter(it -> !it.type().equals("break-glass")).map(ProviderApi.Provider::name));}
@template.layout(frame = frame, actions = @`
@template.ui.dialog(frame = frame, requires = AdminOperation.ROLE_GRANT, label = "Grant roles", style = "primary", submit = "Grant",
    action = "/operators/roles/grant", cli = "craton-admin operator grant ROLE --provider PROVIDER --group GROUP", content = @`
  <div class="fields">
    @template.ui.select(label = "Provider", name = "provider", options = names)
    @template.ui.select(label = "To", name = "type", options = List.of("group", "A group", "operator", "One operator"))
  </div>
  @template.ui.field(label = "Name", name = "assignee", required = true,
      hint = "Exactly as the provider writes it. A group is a DN for LDAP, a value of the groups claim for OpenID Connect, and ou=NAME for certificates.")
  <fieldset>
    <legend>Roles</legend>
    @for(Role role : Role.values())
      @template.ui.check(label = role.label(), name = "roles[]", value = role.label())
    @endfor
  </fieldset>
  @template.ui.field(label = "Only in token", name = "tokens[]", hint = "The label of a token. Leave it empty for the whole cluster.")
`)
`, content = @`
@template.operator-tabs(current = "/operators/roles")
@if(list.rows().isEmpty())
  @template.ui.empty(title = "No one has a role", text = "Only the break-glass account can sign in.")
@else
  @template.ui.table(pages = list, label = "Role assignments", columns = Columns.of("Group or operator", "Provider", "Roles", "Tokens").actions(), content = @`
    @for(RoleApi.Assignment entry : list.rows())
      !{String type = entry.group() != null ? "group" : "operator";}
      !{String name = entry.group() != null ? entry.group() : entry.name();}
      !{List<String> tokens = entry.tokens() == null ? List.of() : entry.tokens();}
      <tr>
        <th scope="row">${name} <small class="muted">${type}</small></th>
        <td data-label="Provider">${entry.provider()}</td>
        <td data-label="Roles">${Format.joined(entry.roles())}</td>
        <td data-label="Tokens">${entry.tokens() != null ? Format.joined(entry.tokens()) : "Whole cluster"}</td>
        <td class="do">@template.ui.menu(about = name, content = @`
          @template.ui.confirm(frame = frame, requires = AdminOperation.ROLE_REVOKE, label = "Revoke roles", about = "from " + name,
              action = "/operators/roles/revoke",
              loss = "The selected roles end at once on all nodes, also in open sessions. Roles from other groups are not affected.",
              fields = Map.of("provider", entry.provider(), "type", type, "assignee", name, "limited", tokens.isEmpty() ? "" : "true"), content = @`
            @for(String token : tokens)
              @template.ui.check(label = "In token " + token, name = "tokens[]", value = token, checked = true)
            @endfor
            <fieldset>
              <legend>Roles to revoke</legend>
              @for(String role : entry.roles())
                @template.ui.check(label = role, name = "roles[]", value = role, checked = entry.roles().size() == 1)
              @endfor
            </fieldset>
          `)
        `)</td>
      </tr>
    @endfor
  `)
@endif
<p class="muted small">An operator has their own roles and those of all their groups. No one can grant roles to themselves.</p>
`)
