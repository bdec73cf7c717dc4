@import io.craton.hsm.core.admin.AdminOperation
@import io.craton.hsm.ops.api.operator.ProviderApi
@import io.craton.hsm.ops.console.page.Columns
@import io.craton.hsm.ops.console.page.Frame
@import java.util.List
@import java.util.Map
@import java.util.stream.Collectors
@param Frame frame
@param List<ProviderApi.Provider> providers
@template.layout(frame = frame, actions = @`
@if(frame.may(AdminOperation.PROVIDER_SET))
  @for(String type : List.of("ldap", "oidc"))
    @template.ui.dialog(frame = frame, label = type.equals("ldap") ? "Add LDAP directory" : "Add OpenID provider", submit = "Test and save",
        action = "/operators/providers/save", fields = Map.of("kind", type), cli = "craton-admin operator provider " + type + " --help", content = @`
      @template.ui.field(label = "Name", name = "provider", required = true, placeholder = "corp",
          hint = "Lower-case letters, digits and hyphens. Operators choose it when they sign in.")
      @template.operator-provider-fields(type = type, values = Map.of())
    `)
  @endfor
@endif
`, content = @`
@template.operator-tabs(current = "/operators/providers")
@template.ui.table(label = "Sign-in providers", columns = Columns.of("Provider", "Kind", "Settings").numeric("Groups with roles").actions(), content = @`
  @for(ProviderApi.Provider provider : providers)
    !{String name = provider.name();}
    !{String type = provider.type();}
    <tr>
      <th scope="row">${name}</th>
      <td>${provider.kind()}</td>
      <td>
        <details>
          <summary>@if(!provider.facts().isEmpty())${provider.facts().getFirst().name()}: ${provider.facts().getFirst().value()}@endif</summary>
          <ul class="plain small">
            @for(ProviderApi.Fact fact : provider.facts().stream().skip(1).toList())
              <li><span class="muted">${fact.name()}:</span> ${fact.value()}</li>
            @endfor
          </ul>
        </details>
      </td>
      <td class="num" data-label="Groups with roles">${type.equals("break-glass") ? "–" : String.valueOf(provider.groups().size())}</td>
      <td class="do">@template.ui.menu(about = name, content = @`
        @if(frame.may(AdminOperation.PROVIDER_TEST))
          @template.ui.action(frame = frame, label = "Test connection", about = "to " + name, action = "/providers/" + name + "/test")
          @if(type.equals("ldap"))
            @template.ui.dialog(frame = frame, label = "Test a user", about = "of " + name, submit = "Show groups and roles",
                action = "/providers/" + name + "/test", cli = "craton-admin operator provider test " + name + " --user NAME", content = @`
              @template.ui.field(label = "Sign-in name", name = "user", required = true)
            `)
          @endif
        @endif
        @if(type.equals("break-glass") && frame.may(AdminOperation.BREAK_GLASS_ROTATE))
          @template.ui.confirm(frame = frame, label = "Replace password", about = "of the break-glass account", action = "/operators/break-glass/rotate",
              cli = "craton-admin operator break-glass rotate",
              loss = "The current password stops working, and its sessions end. This also enables a disabled account.")
          @template.ui.confirm(frame = frame, label = "Disable", about = "the break-glass account", action = "/operators/break-glass/disable",
              cli = "craton-admin operator break-glass disable",
              loss = "Its password is deleted, and its sessions end. It can then no longer repair access if all operators are locked out.")
        @endif
        @if(frame.may(AdminOperation.PROVIDER_SET) && !provider.settings().isEmpty())
          @template.ui.dialog(frame = frame, label = "Change", about = name, submit = "Test and save", action = "/operators/providers/save",
              fields = Map.of("provider", name), cli = "craton-admin operator provider " + type + " " + name, content = @`
            <p>Unless you change only the secret, the operators of this provider must sign in again.</p>
            @template.operator-provider-fields(type = type,
                values = provider.settings().stream().collect(Collectors.toMap(ProviderApi.Fact::name, ProviderApi.Fact::value)))
          `)
          @template.ui.confirm(frame = frame, label = "Remove", about = name, action = "/operators/providers/remove",
              loss = "The settings, the secret and all role assignments of " + name + " are deleted. Its operators are signed out on all nodes.", type = name,
              fields = Map.of("provider", name), cli = "craton-admin operator provider remove " + name)
        @endif
      `)</td>
    </tr>
  @endfor
`)
`)
