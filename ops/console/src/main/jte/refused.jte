@import io.craton.hsm.ops.console.page.Frame
@param Frame frame
@param String title
@param String detail
@param String request
@template.layout(frame = frame, content = @`
<section class="empty">
  <h2>${title}</h2>
  <p>${detail}</p>
  @if(!request.isEmpty())
    <p class="muted small">Request ID: ${request}. Search the node's log for this ID to find details.</p>
  @endif
  <p><a class="button quiet" href="/">Back to the home page</a></p>
</section>
`)
