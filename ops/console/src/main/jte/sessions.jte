@import io.craton.hsm.core.Printable
@import io.craton.hsm.core.admin.AdminOperation
@import io.craton.hsm.ops.api.application.SessionApi
@import io.craton.hsm.ops.console.page.Format
@import io.craton.hsm.ops.console.page.Frame
@import io.craton.hsm.ops.console.page.ListUrls
@import io.craton.hsm.ops.console.page.Listing
@import java.util.List
@import java.util.Map
@param Frame frame
@param List<String> tokens
@param String slot
@param String token
@param boolean truncated
@param Listing<SessionApi.ClientProcess> processes
@template.layout(frame = frame, lead = "The processes that have sessions with a token.", content = @`
@template.ui.tabs(label = "Tokens", tabs = tokens, current = "/sessions?slot=" + slot)
@if(processes.rows().isEmpty())
  @template.ui.empty(title = "No open sessions", text = "An application appears here when it opens a session.")
@else
  <table class="stack">
    <thead><tr>
      @template.ui.th(list = processes, column = "name", label = "Application")<th scope="col">From</th><th scope="col">Login</th>
      <th scope="col">Connected to</th><th scope="col">Sessions</th><th scope="col" class="wide-only">Process</th>
      <th scope="col"><span class="unseen">Actions</span></th>
    </tr></thead>
    <tbody>
      @for(SessionApi.ClientProcess process : processes.rows())
        !{String id = process.application();}
        !{String name = Printable.of(Format.or(process.name(), "unknown"));}
        !{int sessions = process.sessions();}
        <tr>
          <th scope="row"><bdi>${name}</bdi></th>
          <td data-label="From">${Printable.of(Format.or(process.source(), "unknown"))}</td>
          <td data-label="Login">${Format.words(Format.or(process.login(), "not logged in"))}</td>
          <td data-label="Connected to">${process.nodes().isEmpty() ? "not connected" : Format.joined(process.nodes())}</td>
          <td data-label="Sessions">
            <a href="${ListUrls.with("/sessions", Map.of("slot", slot), "process", id)}">${sessions} open<span class="unseen"> of ${name}</span></a>
          </td>
          <td data-label="Process" class="wide-only">
            @template.ui.code(value = id, what = "process ID", shown = "…" + id.substring(Math.max(0, id.length() - 8)))
          </td>
          <td class="do">@template.ui.menu(about = name, content = @`
            @template.ui.confirm(frame = frame, requires = AdminOperation.APPLICATION_EVICT, label = "Evict", about = name,
                action = "/slots/" + slot + "/applications/" + id + "/evict",
                loss = "This closes " + (sessions == 1 ? "the session" : "all " + sessions + " sessions")
                    + " of this process, destroys its session objects and logs it out. It can connect again unless you revoke the application.",
                cli = "craton-admin session evict" + token + " " + id)
          `)</td>
        </tr>
      @endfor
    </tbody>
  </table>
  @template.ui.pager(list = processes)
  @if(truncated)
    <p class="muted">Only the first 1 000 processes are shown. The command line lists all of them.</p>
  @endif
@endif
`)
