@import io.craton.hsm.ops.console.page.Frame
@param Frame frame
@template.layout(frame = frame, content = @`
<p>Your roles are limited to your team's tokens. You see only these <a href="/slots">tokens</a>, with their keys,
  <a href="/applications">applications</a> and <a href="/approvals">approvals</a>.</p>
`)
