@import io.craton.hsm.core.admin.AdminOperation
@import io.craton.hsm.ops.api.operator.ApprovalEntry
@import io.craton.hsm.ops.console.approval.ApprovedRequest
@import io.craton.hsm.ops.console.page.Format
@import io.craton.hsm.ops.console.page.Frame
@import io.craton.hsm.ops.console.page.Listing
@import java.util.List
@param Frame frame
@param Listing<ApprovalEntry> approvals
@param Boolean closed
@param List<String> approvable
@template.layout(frame = frame,
    lead = frame.may(AdminOperation.APPROVAL_APPROVE) ? "" : "To approve a request, you need the role approver and the permission to make the change yourself.",
    content = @`
@template.ui.tabs(label = "Requests", tabs = List.of("/approvals", "Open", "/approvals?show=closed", "Closed"),
    current = closed ? "/approvals?show=closed" : "/approvals")
@if(approvals.rows().isEmpty())
  @template.ui.empty(title = closed ? "No closed requests" : "No open requests",
      text = "Your own requests, and those for changes that you are permitted to make, are listed for two days.")
@else
  <table class="stack">
    <thead><tr>
      <th scope="col">Change</th><th scope="col">Requested by</th><th scope="col">Approved by</th><th scope="col">${closed ? "Result" : "Expires"}</th>
      @if(!closed)<th scope="col"><span class="unseen">Actions</span></th>@endif
    </tr></thead>
    <tbody>
      @for(ApprovalEntry approval : approvals.rows())
        !{String id = approval.approval();}
        !{String change = approval.description();}
        !{ApprovalEntry.State state = approval.state();}
        !{boolean isUnfinished = state == ApprovalEntry.State.PENDING || state == ApprovalEntry.State.APPROVED;}
        !{ApprovedRequest due = ApprovedRequest.of(approval, frame.operator()).orElse(null);}
        !{List<String> approvers = approval.approvedBy().stream().map(vote -> Format.operator(vote.operator())).toList();}
        <tr>
          !{String progress = due == null || approval.failure() != null ? approval.words() : "Approved. Complete it to make the change.";}
          <th scope="row">${change} <span class="sub">${progress} Request ${id}.</span>
            @if(approval.access() != null)
              <details><summary>Details</summary>@template.approval-access(access = approval.access())</details>
            @endif
          </th>
          <td data-label="Requested by">
            ${Format.operator(approval.operator())} <span class="sub">@template.ui.time(frame = frame, at = approval.askedAt())</span>
          </td>
          <td data-label="Approved by">
            ${approvers.isEmpty() ? "nobody" : Format.joined(approvers)} <span class="sub">${approvers.size()} of ${approval.needed()}</span>
          </td>
          @if(closed)
            <td>@template.ui.badge(text = isUnfinished ? "expired" : state.text(), tone = Format.tone(state))</td>
          @else
            <td data-label="Expires">@template.ui.time(frame = frame, at = approval.until())</td>
            <td class="do">
              <div class="row">
                @if(due != null)
                  @template.approval-completion(frame = frame, id = id, change = change, request = due)
                @endif
                @if(frame.may(AdminOperation.APPROVAL_APPROVE))
                  @if(approvable.contains(id))
                    @template.ui.dialog(frame = frame, label = "Approve", about = "request " + id, action = "/approvals/" + id + "/approve", style = "primary",
                        cli = "craton-admin approval approve " + id, content = @`
                      <p><strong>${change}</strong></p>
                      <p>Requested by ${Format.operator(approval.operator())}.
                        ${approvers.size() + 1 < approval.needed() ? "More approvals are needed after yours."
                              : "Yours is the last approval that this change needs."}</p>
                      @if(approval.access() == null)
                        <details><summary>API request</summary><code class="details">${approval.request()}</code></details>
                      @else
                        @template.approval-access(access = approval.access())
                      @endif
                    `)
                  @endif
                  @template.ui.dialog(frame = frame, label = state == ApprovalEntry.State.ACTIVE ? "End" : "Deny",
                      about = "request " + id, action = "/approvals/" + id + "/deny",
                      cli = "craton-admin approval deny " + id, content = @`
                    <p><strong>${change}</strong></p>
                    <p>${state == ApprovalEntry.State.ACTIVE ? "The application loses this right at once."
                        : "The request is closed, even if others have approved it."}</p>
                  `)
                @endif
              </div>
            </td>
          @endif
        </tr>
      @endfor
    </tbody>
  </table>
  @template.ui.pager(list = approvals)
@endif
`)
