@import com.fasterxml.jackson.databind.JsonNode
@import io.craton.hsm.auth.Role
@import io.craton.hsm.core.admin.AdminOperation
@import io.craton.hsm.ops.console.page.Format
@import io.craton.hsm.ops.console.page.Frame
@import io.craton.hsm.ops.console.page.Listing
@import java.util.Map
@import java.util.stream.Collectors
@param Frame frame
@param Listing<JsonNode> list
@template.layout(frame = frame, content = @`
@template.operator-tabs(current = "/operators")
<p>You are <strong>${frame.operator().id().name()}</strong> (${frame.operator().id().provider()}), with the roles
  ${frame.operator().roles().stream().sorted().map(Role::label).collect(Collectors.joining(", "))}.</p>
@if(!frame.may(AdminOperation.OPERATOR_LIST))
  <p class="muted">Only security officers can list the other operators.</p>
@else
  @template.ui.filters(action = "/operators", active = !list.value("name").isEmpty(), content = @`@template.ui.field(label = "Name", name = "name", type = "search", value = list.value("name"))`)
  <table class="stack" aria-label="Operators">
    <thead><tr>@template.ui.th(list = list, column = "name", label = "Operator")<th scope="col">Signs in with</th><th scope="col">Roles</th><th scope="col">Signed in</th><th scope="col">Second factor</th><th scope="col"><span class="unseen">Actions</span></th></tr></thead>
    <tbody>
      @for(JsonNode operator : list.rows())
        !{String name = operator.path("name").asText();}
        !{Map<String, String> fields = Map.of("provider", operator.path("provider").asText(), "name", name);}
        !{int sessions = operator.path("sessions").size();}
        !{JsonNode latest = operator.path("sessions").valueStream().max(java.util.Comparator.comparing(each -> each.path("openedAt").asText())).orElse(operator.path("none"));}
        <tr>
          <th scope="row">${name}
            @if(operator.hasNonNull("lockedUntil"))
              <span class="pill bad">locked until @template.ui.time(frame = frame, at = operator.path("lockedUntil").asText())</span>
            @elseif(operator.path("failures").asInt() > 0)
              @template.ui.badge(text = "failed sign-ins: " + operator.path("failures").asText(), tone = "warn")
            @endif
          </th>
          <td data-label="Signs in with">${operator.path("provider").asText()}</td>
          <td data-label="Roles">${operator.path("roles").isEmpty() ? "none known" : Format.joined(operator.path("roles"))}</td>
          <td data-label="Signed in">
            @if(sessions == 0)
              no
            @else
              @template.ui.time(frame = frame, at = latest.path("openedAt").asText(), style = "ago") from ${latest.path("source").asText()}${sessions > 1 ? " (" + sessions + " sessions)" : ""}
            @endif
          </td>
          <td data-label="Second factor">
            @if(operator.path("secondFactor").asBoolean())
              enrolled
            @else
              none
            @endif
          </td>
          <td class="do">@template.ui.menu(about = name, content = @`
            @if(operator.path("failures").asInt() > 0)
              @template.ui.action(frame = frame, label = "Unlock", about = name, action = "/operators/unlock", fields = fields)
            @endif
            @if(sessions > 0)
              @template.ui.confirm(frame = frame, label = "End sessions", about = "of " + name, action = "/operators/end-sessions", loss = "All sessions of " + name + " end immediately on all nodes.", fields = fields)
            @endif
            @if(operator.path("secondFactor").asBoolean())
              @template.ui.confirm(frame = frame, label = "Reset second factor", about = "of " + name, action = "/operators/reset-second-factor", loss = "The operator's one-time codes stop working and their sessions end. Their password or certificate then suffices to enrol a new second factor, so verify who is asking.", fields = fields)
            @endif
          `)</td>
        </tr>
      @else
        <tr><td colspan="6">No matching operators</td></tr>
      @endfor
    </tbody>
  </table>
  @template.ui.pager(list = list)
  <p class="muted small">The holder of a certificate from a CA is listed after its first use. Members of a provider's groups are listed while they are signed in or have a second factor.</p>
@endif
`)
