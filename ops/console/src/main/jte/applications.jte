@import io.craton.hsm.core.admin.AdminOperation
@import io.craton.hsm.ops.api.application.ApplicationEntry
@import io.craton.hsm.ops.console.ApplicationFormat
@import io.craton.hsm.ops.console.GrantChoices
@import io.craton.hsm.ops.console.page.Frame
@import io.craton.hsm.ops.console.page.Listing
@import java.util.List
@param Frame frame
@param Listing<ApplicationEntry> list
@param List<String> issuers
@param GrantChoices choices
!{boolean filtered = !list.value("name").isEmpty() || !list.value("key").isEmpty();}
@template.layout(frame = frame, lead = "Who may use which keys. Changes take effect on all nodes at once.", actions = @`
@if(frame.may(AdminOperation.APPLICATION_CREATE))
  @template.onboarding(frame = frame, issuers = issuers, choices = choices)
@endif
`, content = @`
@template.application-tabs(current = "/applications")
@template.ui.filters(action = "/applications", active = filtered, content = @`
  @template.ui.field(label = "Application", name = "name", type = "search", value = list.value("name"))
  @template.ui.field(label = "May access the key", name = "key", type = "search", value = list.value("key"), placeholder = "Label of a key")
`)
@if(list.rows().isEmpty())
  @template.ui.empty(title = filtered ? "No application matches" : "No application is registered",
      text = filtered ? "" : "Onboard an application to give it keys, a credential and its settings.")
@else
  !{boolean mayRevoke = frame.may(AdminOperation.APPLICATION_REVOKE);}
  <table class="stack" aria-label="Applications">
    <thead><tr>
      @template.ui.th(list = list, column = "name", label = "Application")<th scope="col">State</th><th scope="col" class="wide-only">Interfaces</th>
      <th scope="col" class="wide-only">Identified by</th><th scope="col">Access</th>
      @template.ui.th(list = list, column = "changed", label = "Changed", style = "wide-only")
    </tr></thead>
    <tbody>
      @for(ApplicationEntry application : list.rows())
        !{String name = application.name();}
        !{List<ApplicationEntry.Rule> credentials = application.credentials();}
        !{List<ApplicationEntry.Rule> grants = application.grants();}
        <tr>
          <th scope="row">
            @if(mayRevoke)@template.ui.pick(id = name, name = name)@endif
            <a href="${ApplicationFormat.page(name)}">${name}</a>
            @if(!application.description().isEmpty())<span class="sub wide-only">${application.description()}</span>@endif
          </th>
          <td>@template.application-state(application = application)</td>
          <td class="wide-only">${String.join(", ", application.interfaces())}</td>
          <td class="details wide-only">
            ${credentials.isEmpty() ? "–" : ApplicationFormat.brief(credentials.getFirst())}
            @if(credentials.size() > 1)<span class="sub">and ${credentials.size() - 1} more</span>@endif
          </td>
          <td class="details">
            ${grants.isEmpty() ? "None" : grants.getFirst().words()}
            @if(grants.size() > 1)<span class="sub">and ${grants.size() - 1} more</span>@endif
          </td>
          <td class="wide-only">@template.ui.time(frame = frame, at = application.changedAt(), style = "ago")</td>
        </tr>
      @endfor
    </tbody>
  </table>
  @if(mayRevoke)
    @template.ui.bulk(content = @`
      @template.ui.confirm(frame = frame, label = "Revoke", about = "the selected applications", action = "/selected-applications/revoke", type = "revoke",
          loss = "Their processes lose their sessions and session keys, and no node admits them again. Their grants are removed."
              + " No key of a token is destroyed.")
    `)
  @endif
  @template.ui.pager(list = list)
@endif
`)
