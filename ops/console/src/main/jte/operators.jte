@import io.craton.hsm.auth.Role
@import io.craton.hsm.core.admin.AdminOperation
@import io.craton.hsm.ops.api.operator.OperatorEntry
@import io.craton.hsm.ops.console.page.Format
@import io.craton.hsm.ops.console.page.Frame
@import io.craton.hsm.ops.console.page.Listing
@import java.util.Comparator
@import java.util.Map
@import java.util.stream.Collectors
@param Frame frame
@param Listing<OperatorEntry> list
@template.layout(frame = frame, content = @`
@template.operator-tabs(current = "/operators")
<p>You are <strong>${frame.operator().id().name()}</strong> (${frame.operator().id().provider()}), with the roles
  ${frame.operator().roles().stream().sorted().map(Role::label).collect(Collectors.joining(", "))}.</p>
@if(!frame.may(AdminOperation.OPERATOR_LIST))
  <p class="muted">Only security officers can list the other operators.</p>
@else
  @template.ui.filters(action = "/operators", active = !list.value("name").isEmpty(),
      content = @`@template.ui.field(label = "Name", name = "name", type = "search", value = list.value("name"))`)
  <table class="stack" aria-label="Operators">
    <thead><tr>
      @template.ui.th(list = list, column = "name", label = "Operator")<th scope="col">Signs in with</th><th scope="col">Roles</th>
      <th scope="col">Signed in</th><th scope="col">Second factor</th><th scope="col"><span class="unseen">Actions</span></th>
    </tr></thead>
    <tbody>
      @for(OperatorEntry operator : list.rows())
        !{String name = operator.name();}
        !{Map<String, String> fields = Map.of("provider", operator.provider(), "name", name);}
        !{int sessions = operator.sessions().size();}
        <tr>
          <th scope="row">${name}
            @if(operator.lockedUntil() != null)
              <span class="pill bad">locked until @template.ui.time(frame = frame, at = operator.lockedUntil())</span>
            @elseif(operator.failures() > 0)
              @template.ui.badge(text = "failed sign-ins: " + operator.failures(), tone = "warn")
            @endif
          </th>
          <td data-label="Signs in with">${operator.provider()}</td>
          <td data-label="Roles">${operator.roles().isEmpty() ? "none known" : Format.joined(operator.roles())}</td>
          <td data-label="Signed in">
            @if(sessions == 0)
              no
            @else
              !{var latest = operator.sessions().stream().max(Comparator.comparing(OperatorEntry.Session::openedAt)).orElseThrow();}
              @template.ui.time(frame = frame, at = latest.openedAt(), style = "ago") from
              ${latest.source()}${sessions > 1 ? " (" + sessions + " sessions)" : ""}
            @endif
          </td>
          <td data-label="Second factor">${operator.secondFactor() ? "enrolled" : "none"}</td>
          <td class="do">@template.ui.menu(about = name, content = @`
            @if(operator.failures() > 0)
              @template.ui.action(frame = frame, label = "Unlock", about = name, action = "/operators/unlock", fields = fields)
            @endif
            @if(sessions > 0)
              @template.ui.confirm(frame = frame, label = "End sessions", about = "of " + name, action = "/operators/end-sessions",
                  loss = "All sessions of " + name + " end immediately on all nodes.", fields = fields)
            @endif
            @if(operator.secondFactor())
              @template.ui.confirm(frame = frame, label = "Reset second factor", about = "of " + name, action = "/operators/reset-second-factor",
                  loss = "The operator's one-time codes stop working and their sessions end."
                      + " Their password or certificate then suffices to enrol a new second factor, so verify who is asking.", fields = fields)
            @endif
          `)</td>
        </tr>
      @else
        <tr><td colspan="6">No matching operators</td></tr>
      @endfor
    </tbody>
  </table>
  @template.ui.pager(list = list)
  <p class="muted small">The holder of a certificate from a CA is listed after its first use. Members of a provider's groups are listed while they are signed in
    or have a second factor.</p>
@endif
`)
