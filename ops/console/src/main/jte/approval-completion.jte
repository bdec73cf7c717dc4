@import io.craton.hsm.ops.console.approval.ApprovedRequest
@import io.craton.hsm.ops.console.page.Frame
@param Frame frame
@param String id
@param String change
@param ApprovedRequest request
@template.ui.dialog(frame = frame, label = "Complete", about = "request " + id, action = "/approvals/" + id + "/complete", style = "primary", content = @`
  <p><strong>${change}</strong></p>
  @if(!request.inputs().isEmpty())
    <p>The cluster has not stored the following. Enter the same as in your request.</p>
  @endif
  @for(ApprovedRequest.Input input : request.inputs())
    @if(input.type().equals("file"))
      @template.ui.file(label = input.label(), name = input.name(), maxBytes = 32 * 1024)
    @else
      @template.ui.field(label = input.label(), name = input.name(), type = input.type(), required = true)
    @endif
  @endfor
  @if(request.needsOpenToken())
    @template.ui.field(label = "User PIN", name = "pin", type = "password", hint = "Only for an attended token that is no longer open.")
  @endif
`)
