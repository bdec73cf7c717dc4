@import com.fasterxml.jackson.databind.JsonNode
@import io.craton.hsm.core.Printable
@import io.craton.hsm.core.admin.AdminOperation
@import io.craton.hsm.ops.console.page.Frame
@import io.craton.hsm.ops.console.page.Query
@import java.util.Map
@param Frame frame
@param String slot
@param String token
@param String process
@param JsonNode sessions
@param int size
!{Map<String, String> query = Map.of("slot", slot, "process", process, "size", Integer.toString(size));}
@template.layout(frame = frame, actions = @`<a class="button quiet" href="${Query.with("/sessions", Map.of(), "slot", slot)}">All processes</a>`, content = @`
@if(sessions.path("sessions").isEmpty())
  @template.ui.empty(title = "This process has no open sessions")
@else
  <table class="stack">
    <thead><tr><th scope="col">Session</th><th scope="col">Application</th><th scope="col">From</th><th scope="col">Access</th><th scope="col">Last service</th><th scope="col"><span class="unseen">Actions</span></th></tr></thead>
    <tbody>
      @for(JsonNode session : sessions.path("sessions"))
        !{String handle = session.path("session").asText();}
        <tr>
          <th scope="row"><code>${handle}</code></th>
          <td data-label="Application"><bdi>${Printable.of(session.path("name").asText("unknown"))}</bdi></td>
          <td data-label="From">${Printable.of(session.path("source").asText("unknown"))}</td>
          <td data-label="Access">${session.path("readWrite").asBoolean() ? "read-write" : "read-only"}</td>
          <td data-label="Last service">${session.has("fipsApproved") ? (session.path("fipsApproved").asBoolean() ? "FIPS approved" : "not approved") : "no indicator"}</td>
          <td class="do">
            @if(frame.may(AdminOperation.SESSION_CLOSE))
              @template.ui.confirm(frame = frame, label = "Close", about = "session " + handle, action = "/slots/" + slot + "/sessions/" + handle + "/close", loss = "This destroys the session's objects and ends its running operations.", cli = "craton-admin session close" + token + " " + handle)
            @endif
          </td>
        </tr>
      @endfor
    </tbody>
  </table>
  @template.ui.pager(path = "/sessions", query = query, size = size, next = sessions.hasNonNull("next") ? Query.of("/sessions", query, sessions.path("next").asText()) : "")
@endif
`)
