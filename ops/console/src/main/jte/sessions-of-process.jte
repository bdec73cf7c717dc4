@import io.craton.hsm.core.Printable
@import io.craton.hsm.core.admin.AdminOperation
@import io.craton.hsm.ops.api.application.SessionApi
@import io.craton.hsm.ops.console.page.Columns
@import io.craton.hsm.ops.console.page.Format
@import io.craton.hsm.ops.console.page.Frame
@import io.craton.hsm.ops.console.page.ListUrls
@import java.util.Map
@param Frame frame
@param String slot
@param String token
@param String process
@param SessionApi.Sessions sessions
@param int size
!{Map<String, String> query = Map.of("slot", slot, "process", process, "size", Integer.toString(size));}
@template.layout(frame = frame,
    actions = @`<a class="button quiet" href="${ListUrls.with("/sessions", Map.of(), "slot", slot)}">All processes</a>`, content = @`
@if(sessions.sessions().isEmpty())
  @template.ui.empty(title = "This process has no open sessions")
@else
  @template.ui.table(columns = Columns.of("Session", "Application", "From", "Access", "Last service").actions(), content = @`
    @for(SessionApi.Session session : sessions.sessions())
      !{String handle = session.session();}
      <tr>
        <th scope="row"><code>${handle}</code></th>
        <td data-label="Application"><bdi>${Printable.of(Format.or(session.name(), "unknown"))}</bdi></td>
        <td data-label="From">${Printable.of(Format.or(session.source(), "unknown"))}</td>
        <td data-label="Access">${session.readWrite() ? "read-write" : "read-only"}</td>
        <td data-label="Last service">${session.fipsApproved() != null ? (session.fipsApproved() ? "FIPS approved" : "not approved") : "no indicator"}</td>
        <td class="do">
          @template.ui.confirm(frame = frame, requires = AdminOperation.SESSION_CLOSE, label = "Close", about = "session " + handle,
              action = "/slots/" + slot + "/sessions/" + handle + "/close", loss = "This destroys the session's objects and ends its running operations.",
              cli = "craton-admin session close" + token + " " + handle)
        </td>
      </tr>
    @endfor
  `)
  @template.ui.pager(path = "/sessions", query = query, size = size, next = sessions.next() != null ? ListUrls.of("/sessions", query, sessions.next()) : "")
@endif
`)
