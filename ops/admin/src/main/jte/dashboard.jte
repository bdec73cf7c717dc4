@import io.craton.hsm.ops.console.Frame
@param Frame frame
@param String live
@template.layout(frame = frame, content = @`
<p class="stream" id="stream" hidden>Connection to this node lost. The data shown is out of date. Reconnecting…</p>
<div id="live">$unsafe{live}</div>
`)
