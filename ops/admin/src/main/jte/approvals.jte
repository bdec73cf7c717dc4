@import com.fasterxml.jackson.databind.JsonNode
@import io.craton.hsm.core.admin.Permission
@import io.craton.hsm.ops.console.Format
@import io.craton.hsm.ops.console.Frame
@import java.util.Map
@param Frame frame
@param JsonNode approvals
!{boolean may = frame.may(Permission.APPROVE_REQUESTS);}
!{String self = frame.operator().id().toString();}
@template.layout(frame = frame, content = @`
<section aria-labelledby="requests">
  <h2 id="requests">Changes that need approval</h2>
  @if(!may)
    <p class="muted">To approve a request, you need the approver role and permission to make the change yourself.</p>
  @endif
  @if(approvals.isEmpty())
    <div class="empty"><h3>No requests</h3><p>Your own requests, and requests for changes that you are permitted to make, are listed here for two days.</p></div>
  @else
    <table class="stack">
      <thead><tr><th scope="col">Request</th><th scope="col">Requested by</th><th scope="col">Approved by</th><th scope="col">State</th><th scope="col"><span class="unseen">Actions</span></th></tr></thead>
      <tbody>
        @for(JsonNode approval : approvals)
          !{String id = approval.path("approval").asText();}
          <tr>
            <th scope="row">${approval.path("description").asText()} <small class="muted">${id}</small></th>
            <td data-label="Requested by">${approval.path("operator").asText()}, ${Format.ago(approval.path("askedAt").asText())}</td>
            <td data-label="Approved by">
              @if(approval.path("approvedBy").isEmpty())
                none
              @else
                <ul class="plain">
                  @for(JsonNode vote : approval.path("approvedBy"))
                    <li>${vote.path("operator").asText()}</li>
                  @endfor
                </ul>
              @endif
              <small class="muted">${approval.path("needed").asText()} required</small>
            </td>
            <td data-label="State"><span class="pill ${approval.path("open").asBoolean() ? "warn" : ""}">${approval.path("open").asBoolean() ? "open until " + Format.time(approval.path("until").asText()) : "closed"}</span> ${approval.path("words").asText()}</td>
            <td class="do">
              @if(may && approval.path("open").asBoolean())
                <div class="row">
                @if(!approval.path("operator").asText().equals(self))
                  @template.ask(frame = frame, action = "/approvals/" + id + "/approve", label = "Approve", about = "request " + id, question = "You approve exactly this request. The last approval may execute it immediately.", fields = Map.of())
                @endif
                @template.ask(frame = frame, action = "/approvals/" + id + "/deny", label = "Deny", about = "request " + id, question = "The request is closed, even if others have approved it.", fields = Map.of())
                </div>
              @endif
            </td>
          </tr>
        @endfor
      </tbody>
    </table>
  @endif
</section>
`)
